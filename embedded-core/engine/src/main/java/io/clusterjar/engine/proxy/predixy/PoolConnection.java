package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.Upstream;
import io.clusterjar.engine.proxy.UpstreamRequest;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A server connection for one database. It is either shared by all clients, or dedicated to one client during a
 * transaction, subscription or blocking command.
 */
final class PoolConnection implements Upstream.Owner {
    final PoolServer server;
    final int database;
    final boolean isPrivate;
    private final ServerPool pool;
    private final Upstream link;
    private @Nullable PredixyClient client;
    /** True if the proxy closed the connection, which does not count as a server failure. */
    private boolean closedByProxy;

    PoolConnection(ServerPool pool, PoolServer server, int database, boolean isPrivate) {
        this.pool = pool;
        this.server = server;
        this.database = database;
        this.isPrivate = isPrivate;
        link = new Upstream(
                pool.ports,
                handler -> pool.ports.net().connect(Listener.ofClients(server.address), handler),
                this,
                isPrivate ? 0 : pool.config.servers.serverTimeoutUs / 1000,
                !isPrivate);
        if (pool.config.servers.keepAliveSeconds > 0) {
            link.stream().keepAlive(pool.config.servers.keepAliveSeconds);
        }
        if (!server.password.isEmpty()) {
            sendHandshake("+OK", "auth", server.password);
        }
        if (pool.isCluster()) {
            sendHandshake("+OK", "readonly");
        }
        if (database != 0) {
            sendHandshake("+OK", "select", Integer.toString(database));
        }
        sendHandshake("+PONG", "ping");
    }

    private void sendHandshake(String expected, String... args) {
        byte[] request =
                RespWriter.request(Arrays.stream(args).map(Bytes::latin1).toArray(byte[][]::new));
        link.send(new Handshake(expected), request, 0, request.length);
    }

    /** A handshake command. An unexpected reply closes the connection. */
    private final class Handshake extends UpstreamRequest {
        private final String expected;

        Handshake(String expected) {
            this.expected = expected;
        }

        @Override
        public void onReply(byte[] buffer, int offset, int length) {
            if (!Bytes.startsWith(buffer, offset, length, expected)) {
                disconnect();
            } else if (expected.equals("+PONG")) {
                server.markHealthy();
            }
        }

        @Override
        public void onDisconnect(DisconnectReason reason) {}
    }

    void send(UpstreamRequest pending, byte[] request) {
        server.requests++;
        server.sentBytes += request.length;
        pool.stats.sentToServers += request.length;
        link.send(pending, request, 0, request.length);
    }

    void assign(@Nullable PredixyClient to) {
        client = to;
    }

    boolean isClosed() {
        return link.isClosed();
    }

    /** Closes the connection and fails its pending requests. */
    void disconnect() {
        closedByProxy = true;
        link.fail(DisconnectReason.RESET);
    }

    /** Like {@link #disconnect}, but also discards data in flight. Used when the deployment is reset. */
    void abort() {
        closedByProxy = true;
        link.abort();
    }

    void close() {
        link.close();
    }

    @Override
    public void onOpen(Upstream opened) {}

    @Override
    public void onBytes(Upstream from, int count) {
        server.receivedBytes += count;
        pool.stats.receivedFromServers += count;
    }

    /** Consumes Pub/Sub messages, which have no request. */
    @Override
    public boolean intercept(Upstream from, byte[] buffer, int offset, int length) {
        PredixyClient subscriber = client;
        if (subscriber == null || !subscriber.session.isSubscribed()) {
            return false;
        }
        boolean isMessage = Bytes.startsWith(buffer, offset, length, "*3\r\n$7\r\nmessage\r\n")
                || Bytes.startsWith(buffer, offset, length, "*4\r\n$8\r\npmessage\r\n");
        if (!isMessage && link.pendingCount() > 0) {
            return false;
        }
        subscriber.push(buffer, offset, length);
        if (!isMessage) {
            subscriber.session.onUnsubscribed(buffer, offset, length);
        }
        return true;
    }

    @Override
    public void onDisconnect(Upstream closed, DisconnectReason reason) {
        server.onConnectionClosed(
                this,
                !closedByProxy && reason != DisconnectReason.TIMED_OUT && reason != DisconnectReason.PROTOCOL_ERROR);
        PredixyClient owner = client;
        // A client in a blocking command gets an error and stays connected.
        if (owner != null && (owner.session.isInTransaction() || owner.session.isSubscribed())) {
            owner.closeAfterReplies();
        }
    }
}
