package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.Upstream;
import io.clusterjar.engine.proxy.UpstreamRequest;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import java.util.function.Consumer;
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

    private boolean hasOpened;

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
            sendOwn(_ -> {}, "auth", server.password);
        }
        if (pool.isCluster()) {
            sendOwn(_ -> {}, "readonly");
        }
        if (database != 0) {
            sendOwn(this::onSelected, "select", Integer.toString(database));
        }
        ping();
    }

    /** Marks the server as alive if it replies, even with an error. Clients then get its errors. */
    void ping() {
        sendOwn(_ -> server.markAlive(), "ping");
    }

    /** Prevents requests from running in another database. After {@code NOAUTH}, the server refuses them too. */
    private void onSelected(String reply) {
        if (!reply.startsWith("+OK") && !reply.startsWith("-NOAUTH")) {
            disconnect();
        }
    }

    /** Sends a command of the proxy itself. */
    private void sendOwn(Consumer<String> onReply, String... args) {
        byte[] request =
                RespWriter.request(Arrays.stream(args).map(Bytes::latin1).toArray(byte[][]::new));
        link.send(new OwnRequest(onReply), request, 0, request.length);
    }

    private static final class OwnRequest extends UpstreamRequest {
        private final Consumer<String> callback;

        OwnRequest(Consumer<String> callback) {
            this.callback = callback;
        }

        @Override
        public void onReply(byte[] buffer, int offset, int length) {
            callback.accept(Bytes.text(buffer, offset, length));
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

    boolean isIdle() {
        return link.pendingCount() == 0;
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
    public void onOpen(Upstream opened) {
        hasOpened = true;
    }

    @Override
    public boolean timesOutWhileConnecting() {
        return false;
    }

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
        boolean isReplyTimeout = hasOpened && reason == DisconnectReason.TIMED_OUT;
        server.onConnectionClosed(this, !closedByProxy && !isReplyTimeout && reason != DisconnectReason.PROTOCOL_ERROR);
        PredixyClient owner = client;
        if (owner != null) {
            owner.closeAfterReplies();
        }
    }
}
