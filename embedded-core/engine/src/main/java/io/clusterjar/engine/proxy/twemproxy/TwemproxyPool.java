package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.Upstream;
import io.clusterjar.engine.proxy.UpstreamRequest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A running twemproxy pool: its listener, clients, servers and key routing. */
final class TwemproxyPool {
    private static final long NANOS_PER_MILLI = 1_000_000;

    final PoolConfig config;
    final NodePorts ports;
    final List<Backend> servers = new ArrayList<>();
    private final Set<TwemproxyClient> clients = new LinkedHashSet<>();
    private final Net.Binding listener;
    private final KeyRouter router;
    /** The earliest end of an ejection, or 0 if no server is ejected. */
    private long nextRetryNs;

    long clientEofCount;
    long clientErrors;
    long ejections;
    long forwardErrors;
    long totalConnections;

    TwemproxyPool(NodePorts ports, PoolConfig config) {
        this.ports = ports;
        this.config = config;
        router = new KeyRouter(config, ports.random());
        for (BackendConfig server : config.servers) {
            servers.add(new Backend(this, server, servers.size()));
        }
        listener = ports.net().listen(Listener.ofClients(config.listen), this::accept);
    }

    Net.Binding listener() {
        return listener;
    }

    void start() {
        if (config.preconnect) {
            servers.forEach(Backend::connect);
        }
    }

    StreamHandler accept(Stream stream) {
        TwemproxyClient client = new TwemproxyClient(this, stream);
        clients.add(client);
        totalConnections++;
        if (config.tcpKeepAlive) {
            stream.keepAlive(0);
        }
        return client;
    }

    /** Restores all ejected servers. */
    void reset() {
        servers.forEach(Backend::reset);
        rebuildRing();
    }

    void removeClient(TwemproxyClient client) {
        clients.remove(client);
    }

    int clientCount() {
        return clients.size();
    }

    void close() {
        listener.close();
        servers.forEach(Backend::close);
        new ArrayList<>(clients).forEach(TwemproxyClient::closeNow);
    }

    int size() {
        return servers.size();
    }

    /** Returns the index of a key's server. Ejected servers are skipped unless all are ejected. */
    int serverOf(byte[] buffer, int offset, int length) {
        return router.serverOf(buffer, offset, length);
    }

    /** Returns true if all servers are ejected, and no ejection has expired. */
    boolean allEjected() {
        return router.isEmpty() && !hasExpiredEjection();
    }

    private boolean hasExpiredEjection() {
        return nextRetryNs != 0 && ports.clock().monotonicNs() > nextRetryNs;
    }

    /** Sends a request to a key's server. Only this ends an ejection, so a split before it uses the old ring. */
    void forward(
            UpstreamRequest pending,
            byte[] keyBuffer,
            int keyOffset,
            int keyLength,
            byte[] buffer,
            int offset,
            int length) {
        if (hasExpiredEjection()) {
            rebuildRing();
        }
        if (router.isEmpty()) {
            pending.onDisconnect(DisconnectReason.REFUSED);
            return;
        }
        servers.get(serverOf(keyBuffer, keyOffset, keyLength)).send(pending, buffer, offset, length);
    }

    /** Rebuilds the ring without the ejected servers. */
    private void rebuildRing() {
        long nowNs = ports.clock().monotonicNs();
        nextRetryNs = 0;
        for (Backend server : servers) {
            if (server.isEjected(nowNs)) {
                long retryNs = server.ejectedUntilNs();
                nextRetryNs = nextRetryNs == 0 ? retryNs : Math.min(nextRetryNs, retryNs);
            }
        }
        router.rebuild(index -> !servers.get(index).isEjected(nowNs));
    }

    long ejectionEndNs() {
        return ports.clock().monotonicNs() + config.serverRetryTimeoutMs * NANOS_PER_MILLI;
    }

    void onEjected() {
        ejections++;
        rebuildRing();
    }

    Upstream connect(Backend server) {
        totalConnections++;
        Upstream link = new Upstream(
                ports,
                handler -> ports.net().connect(Listener.ofClients(server.config.address()), handler),
                server,
                config.timeoutMs);
        if (config.tcpKeepAlive) {
            link.stream().keepAlive(0);
        }
        if (config.redisDb > 0) {
            sendHandshake(link, "SELECT", Integer.toString(config.redisDb));
        }
        if (!config.redisAuth.isEmpty()) {
            sendHandshake(link, "AUTH", config.redisAuth);
        }
        return link;
    }

    private static void sendHandshake(Upstream link, String command, String argument) {
        byte[] request = RespWriter.request(command, argument);
        link.send(new Handshake(), request, 0, request.length);
    }

    /** A handshake command. Its reply is discarded: after a failure, the client sees the errors of later commands. */
    static final class Handshake extends UpstreamRequest {
        @Override
        public void onReply(byte[] buffer, int offset, int length) {}

        @Override
        public void onDisconnect(DisconnectReason reason) {}
    }
}
