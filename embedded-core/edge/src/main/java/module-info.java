/** An embedded Redis with production defaults. Start with {@link io.clusterjar.edge}. */
@SuppressWarnings("requires-automatic") // Micrometer is an automatic module
module io.clusterjar.edge {
    requires transitive io.clusterjar.core;
    requires io.clusterjar.engine;
    requires io.clusterjar.runtime;
    requires java.management;
    requires static micrometer.core;

    exports io.clusterjar.edge;
}
