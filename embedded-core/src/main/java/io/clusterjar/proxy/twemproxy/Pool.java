package io.clusterjar.proxy.twemproxy;

import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.node.NodePorts;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.Pending;
import io.clusterjar.proxy.Upstream;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A running twemproxy pool: its listener, clients, servers and key routing. */
final class Pool {
    private static final long NANOS_PER_MILLI = 1_000_000;

    final PoolConfig config;
    final NodePorts ports;
    final List<Backend> servers = new ArrayList<>();
    private final Set<PoolClient> clients = new LinkedHashSet<>();
    private final Net.Listener door;
    private final Layout layout;
    /** The earliest end of an ejection, or 0 if no server is ejected. */
    private long nextReturnNs;

    long clientEnds;
    long clientErrors;
    long ejections;
    long forwardErrors;
    long connectionsMade;

    Pool(NodePorts ports, PoolConfig config) {
        this.ports = ports;
        this.config = config;
        layout = new Layout(config, ports.random());
        for (BackendConfig server : config.servers) {
            servers.add(new Backend(this, server, servers.size()));
        }
        door = ports.net().listen(Door.ofClients(config.listen), this::accept);
    }

    Net.Listener door() {
        return door;
    }

    void start() {
        if (config.preconnect) {
            servers.forEach(Backend::connect);
        }
    }

    StreamHandler accept(Stream stream) {
        PoolClient client = new PoolClient(this, stream);
        clients.add(client);
        connectionsMade++;
        if (config.tcpKeepAlive) {
            stream.keepAlive(0);
        }
        return client;
    }

    /** Restores all ejected servers. */
    void beginAnew() {
        servers.forEach(Backend::beginAnew);
        layOut();
    }

    void left(PoolClient client) {
        clients.remove(client);
    }

    int clientCount() {
        return clients.size();
    }

    void close() {
        door.close();
        servers.forEach(Backend::close);
        new ArrayList<>(clients).forEach(PoolClient::end);
    }


    int size() {
        return servers.size();
    }

    /** Returns the index of a key's server. Ejected servers are skipped unless all are ejected. */
    int serverOf(byte[] buffer, int offset, int length) {
        return layout.serverOf(buffer, offset, length);
    }

    /** Restores servers whose ejection has expired, then returns true if all are still ejected. */
    boolean isEmpty() {
        if (nextReturnNs != 0 && ports.clock().monotonicNs() > nextReturnNs) {
            layOut();
        }
        return layout.isEmpty();
    }

    void forward(
            Pending pending, byte[] keyBuffer, int keyOffset, int keyLength, byte[] buffer, int offset, int length) {
        if (isEmpty()) {
            pending.onLost(Loss.REFUSED);
            return;
        }
        servers.get(serverOf(keyBuffer, keyOffset, keyLength)).send(pending, buffer, offset, length);
    }

    /** Rebuilds the ring without the ejected servers. */
    private void layOut() {
        long nowNs = ports.clock().monotonicNs();
        nextReturnNs = 0;
        for (Backend server : servers) {
            if (server.isEjected(nowNs)) {
                long returnNs = server.ejectedUntilNs();
                nextReturnNs = nextReturnNs == 0 ? returnNs : Math.min(nextReturnNs, returnNs);
            }
        }
        layout.lay(index -> !servers.get(index).isEjected(nowNs));
    }

    long ejectionEndNs() {
        return ports.clock().monotonicNs() + config.serverRetryTimeoutMs * NANOS_PER_MILLI;
    }

    void ejected() {
        ejections++;
        layOut();
    }


    Upstream connect(Backend server) {
        connectionsMade++;
        Upstream link = new Upstream(
                ports,
                handler -> ports.net().connect(Door.ofClients(server.config.address()), handler),
                server,
                config.timeoutMs);
        if (config.tcpKeepAlive) {
            link.stream().keepAlive(0);
        }
        if (config.redisDb > 0) {
            greet(link, "SELECT", Integer.toString(config.redisDb));
        }
        if (!config.redisAuth.isEmpty()) {
            greet(link, "AUTH", config.redisAuth);
        }
        return link;
    }

    private static void greet(Upstream link, String command, String word) {
        byte[] request = RespWriter.request(command, word);
        link.send(new Unheard(), request, 0, request.length);
    }

    /** A handshake command. Its reply is discarded: after a failure, the client sees the errors of later commands. */
    static final class Unheard extends Pending {
        @Override
        public void onReply(byte[] buffer, int offset, int length) {}

        @Override
        public void onLost(Loss loss) {}
    }
}
