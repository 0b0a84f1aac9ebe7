/** An embedded Redis with production defaults. Start with {@link io.clusterjar.edge}. */
module io.clusterjar.edge {
    requires transitive io.clusterjar.core;
}
