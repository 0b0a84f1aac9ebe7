/** An embedded Redis with production defaults. Start with {@link io.clusterjar.edge}. */
module io.clusterjar.edge {
    requires transitive io.clusterjar.core;
    requires io.clusterjar.engine;
    requires io.clusterjar.runtime;

    exports io.clusterjar.edge;
}
