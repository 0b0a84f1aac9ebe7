/** An embedded Redis with production defaults. Start with {@link io.clusterjar.edge}. */
// Micrometer is an automatic module, and the qualified export names modules that are built later.
@SuppressWarnings({"requires-automatic", "module"})
module io.clusterjar.edge {
    requires transitive io.clusterjar.core;
    requires io.clusterjar.engine;
    requires io.clusterjar.runtime;
    requires java.management;
    requires static micrometer.core;

    exports io.clusterjar.edge;
    exports io.clusterjar.edge.internal.options to
            io.clusterjar.cli,
            io.clusterjar.spring;
}
