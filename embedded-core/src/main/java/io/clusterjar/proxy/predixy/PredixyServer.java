package io.clusterjar.proxy.predixy;

import io.clusterjar.client.LocalStream;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.node.NodePorts;
import io.clusterjar.node.Resident;

/** A predixy instance in a deployment. Runs on the node's thread. */
public final class PredixyServer implements Resident {
    private static final long IDLE_CHECK_MS = 1000;

    private final NodePorts ports;
    private final ServerPool pool;
    private final Desk desk;
    private final Net.Listener door;
    private boolean ended;

    /**
     * Binds the listener.
     *
     * @throws java.io.UncheckedIOException if the port is in use
     */
    public PredixyServer(NodePorts ports, PredixyConfig config) {
        this.ports = ports;
        pool = ServerPool.of(config, ports, new ProxyStats());
        desk = new Desk(config, pool);
        door = ports.net().listen(Door.ofClients(config.bind), desk::accept);
    }

    @Override
    public Address address() {
        return door.address();
    }

    public String info() {
        return desk.own().info();
    }

    @Override
    public void start() {
        pool.start();
        checkIdleClients();
    }

    /** Disconnects clients that have been idle for longer than {@code ClientTimeout}, if it is set. */
    private void checkIdleClients() {
        long timeoutNs = desk.own().config().clientTimeoutNs();
        if (timeoutNs > 0) {
            long sinceNs = desk.nowNs() - timeoutNs;
            desk.clients().stream()
                    .filter(client -> client.isIdleSince(sinceNs))
                    .forEach(ProxyClient::end);
        }
        if (!ended) {
            ports.timers().after(IDLE_CHECK_MS, this::checkIdleClients);
        }
    }

    @Override
    public void endTurn() {}

    @Override
    public void prepareToEnd() {}

    @Override
    public void close() {
        ended = true;
        door.close();
        desk.clients().forEach(ProxyClient::end);
        pool.close();
    }

    /** Clears failures and refreshes the topology. Statistics and client connections are kept. */
    @Override
    public void beginAnew(ServerConfig first) {
        pool.beginAnew();
    }

    @Override
    public LocalStream connectLocally() {
        return new LocalStream(address(), desk::accept);
    }
}
