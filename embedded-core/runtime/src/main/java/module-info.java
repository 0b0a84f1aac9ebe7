/**
 * Implements the engine's ports with event loops, TCP, TLS and files, or with a virtual network in virtual time. This
 * module has no public API.
 */
@SuppressWarnings("module") // Qualified exports name modules that are built later.
module io.clusterjar.runtime {
    requires io.clusterjar.engine;
    requires org.jctools.core;
    requires static org.jspecify;

    uses io.clusterjar.engine.port.disk.BlobStoreProvider;

    exports io.clusterjar.runtime to
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.server;
    exports io.clusterjar.runtime.disk to
            io.clusterjar.core,
            io.clusterjar.server;
    exports io.clusterjar.runtime.os to
            io.clusterjar.cli,
            io.clusterjar.core,
            io.clusterjar.edge,
            io.clusterjar.server;
    exports io.clusterjar.runtime.simthread to
            io.clusterjar.core,
            io.clusterjar.edge;
    exports io.clusterjar.runtime.tls to
            io.clusterjar.cli,
            io.clusterjar.core,
            io.clusterjar.edge;
    exports io.clusterjar.runtime.virtualnet to
            io.clusterjar.core,
            io.clusterjar.edge;
}
