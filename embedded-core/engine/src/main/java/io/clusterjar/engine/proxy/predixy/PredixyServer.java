package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import org.jspecify.annotations.Nullable;

/** A predixy instance in a deployment. Runs on the node's thread. */
public final class PredixyServer implements ServerInstance {
    private static final long IDLE_CHECK_MS = 1000;

    private final NodePorts ports;
    private final ServerPool pool;
    private final PredixyDispatcher dispatcher;
    private final Net.Binding listener;
    private boolean closed;

    /**
     * Binds the listener.
     *
     * @throws java.io.UncheckedIOException if the port is in use
     */
    public PredixyServer(NodePorts ports, PredixyConfig config) {
        this.ports = ports;
        pool = ServerPool.of(config, ports, new PredixyStats());
        dispatcher = new PredixyDispatcher(config, pool);
        listener = ports.net().listen(Listener.ofClients(config.bind), dispatcher::accept);
        ports.timers().allowSkipping(new PredixySkipping(dispatcher));
    }

    @Override
    public Address address() {
        return listener.address();
    }

    public String info() {
        return dispatcher.localCommands().info();
    }

    /**
     * Reports a node that has joined the cluster. Only a cluster pool with a short {@code RefreshInterval} adds it.
     *
     * @param address the address that the node announces
     * @param masterId null for a master
     */
    public void onNodeAdded(String id, Address address, @Nullable String masterId) {
        if (pool instanceof ClusterPool cluster) {
            cluster.onNodeAdded(id, address, masterId);
        }
    }

    @Override
    public void start() {
        pool.start();
        checkIdleClients();
    }

    /** Disconnects clients that have been idle for longer than {@code ClientTimeout}, if it is set. */
    private void checkIdleClients() {
        long timeoutNs = dispatcher.localCommands().config().clientTimeoutNs();
        if (timeoutNs > 0) {
            long sinceNs = dispatcher.nowNs() - timeoutNs;
            dispatcher.clients().stream()
                    .filter(client -> client.isIdleSince(sinceNs))
                    .forEach(PredixyClient::closeNow);
        }
        if (!closed) {
            ports.timers().heartbeat().after(IDLE_CHECK_MS, this::checkIdleClients);
        }
    }

    @Override
    public void endIteration() {}

    @Override
    public void prepareShutdown() {}

    @Override
    public void close() {
        closed = true;
        listener.close();
        dispatcher.clients().forEach(PredixyClient::closeNow);
        pool.close();
    }

    /** Clears failures and refreshes the topology. Statistics and client connections are kept. */
    @Override
    public void reset(ServerConfig initialConfig) {
        pool.reset();
    }

    @Override
    public InProcessStream connectLocally() {
        return new InProcessStream(address(), dispatcher::accept);
    }
}
