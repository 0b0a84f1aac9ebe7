package io.clusterjar.edge;

import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.MachineEndpoint;
import io.clusterjar.edge.internal.monitor.HttpPort;
import io.clusterjar.engine.port.net.Address;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How an operator reaches a machine: by a signal, over HTTP and over the Redis port. Not thread-safe. */
final class OperatorOptions {
    private boolean shutdownHook = true;
    private @Nullable Address http;

    void shutdownHook(boolean enabled) {
        shutdownHook = enabled;
    }

    void http(String host, int port) {
        Upstream checked = Upstream.at(host, port);
        http = new Address(checked.host(), checked.port());
    }

    /** Starts a machine. Its HTTP port opens first, and reports it as ready only once all parts have started. */
    EdgeRedis start(String name, @Nullable ClusterSettings cluster, Supplier<EdgeRedis> launcher) {
        HttpPort port = http == null ? null : HttpPort.open(name, http);
        EdgeRedis edge = null;
        try {
            edge = launcher.get();
            serveRequests(edge, cluster);
            if (port != null) {
                port.attach(edge.machine().monitor());
            }
            return edge;
        } catch (RuntimeException | Error e) {
            if (edge != null) {
                edge.machine().closeAfter(e);
            }
            if (port != null) {
                port.close();
            }
            throw e;
        }
    }

    /** Adds the shutdown hook to a machine whose nodes have just started, unless the application has turned it off. */
    Machine hook(Machine machine) {
        if (shutdownHook) {
            machine.addShutdownHook();
        }
        return machine;
    }

    private static void serveRequests(EdgeRedis edge, @Nullable ClusterSettings cluster) {
        MachineEndpoint.start(
                edge.machine(),
                cluster == null ? List.of() : cluster.peers(),
                cluster == null ? 1 : cluster.machines(),
                edge.machine().settings().outboxLimits() == null
                        ? null
                        : edge.outbox().service()::add);
    }
}
