/** An embedded Redis with production defaults. Start with {@link io.clusterjar.edge}. */
// Micrometer is an automatic module, and the qualified exports name modules that are built later.
@SuppressWarnings({"requires-automatic", "module"})
module io.clusterjar.edge {
    requires transitive io.clusterjar.core;
    requires io.clusterjar.engine;
    requires io.clusterjar.runtime;
    requires java.management;
    requires static java.logging;
    requires static micrometer.core;

    exports io.clusterjar.edge;
    exports io.clusterjar.edge.internal.options to
            io.clusterjar.cli,
            io.clusterjar.spring;
    exports io.clusterjar.edge.internal.remote to
            io.clusterjar.cli;
    exports io.clusterjar.edge.internal.machine to
            io.clusterjar.cli;
}
