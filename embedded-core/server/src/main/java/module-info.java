/** Runs a node or sentinel as a process, like {@code redis-server}. See {@link io.clusterjar.server.Main}. */
@SuppressWarnings("module") // the tool is built later
module io.clusterjar.server {
    requires io.clusterjar.engine;
    requires io.clusterjar.runtime;
    requires java.logging;
    requires jdk.management;
    requires jdk.unsupported; // sun.misc.Signal
    requires static org.jspecify;

    exports io.clusterjar.server to
            io.clusterjar.cli,
            java.logging; // creates NodeLogs
}
