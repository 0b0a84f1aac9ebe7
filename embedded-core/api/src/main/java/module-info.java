/**
 * An embedded Redis for tests, with fault injection and deterministic simulation.
 *
 * <p>Start with {@link io.clusterjar}. Packages that are not exported to all modules are internal and can change in any
 * version.
 */
@SuppressWarnings("module") // qualified exports name modules that are built later
module io.clusterjar.core {
    requires io.clusterjar.engine;
    requires io.clusterjar.runtime;
    requires static transitive org.jspecify;

    exports io.clusterjar;
    exports io.clusterjar.check;
    exports io.clusterjar.simulation;
    exports io.clusterjar.simulation.client;
    exports io.clusterjar.simulation.plan;
    exports io.clusterjar.access to
            io.clusterjar.control,
            io.clusterjar.edge,
            io.clusterjar.junit5,
            io.clusterjar.spring;
    exports io.clusterjar.access.simulation to
            io.clusterjar.junit5;
    exports io.clusterjar.internal.deployment to
            io.clusterjar.control,
            io.clusterjar.edge,
            io.clusterjar.junit5,
            io.clusterjar.spring;
    exports io.clusterjar.internal.timeline to
            io.clusterjar.control,
            io.clusterjar.edge;
    exports io.clusterjar.internal.client to
            io.clusterjar.control,
            io.clusterjar.edge;
    exports io.clusterjar.internal.fault.spec to
            io.clusterjar.cli,
            io.clusterjar.control;
    exports io.clusterjar.internal.managed to
            io.clusterjar.control;
    exports io.clusterjar.internal.data to
            io.clusterjar.edge;
    exports io.clusterjar.internal.launch to
            io.clusterjar.edge;
    exports io.clusterjar.internal.process to
            io.clusterjar.edge;
    exports io.clusterjar.internal.reshard to
            io.clusterjar.edge;
    exports io.clusterjar.internal.settings to
            io.clusterjar.edge;
    exports io.clusterjar.internal.report to
            io.clusterjar.junit5;
    exports io.clusterjar.frameworks.recovery to
            io.clusterjar.junit5,
            io.clusterjar.spring;
    exports io.clusterjar.frameworks to
            io.clusterjar.edge,
            io.clusterjar.junit4,
            io.clusterjar.junit5,
            io.clusterjar.spring;
}
