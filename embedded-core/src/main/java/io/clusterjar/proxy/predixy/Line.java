package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import io.clusterjar.net.Door;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.Pending;
import io.clusterjar.proxy.Upstream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A server connection for one database. It is either shared by all clients, or dedicated to one client during a
 * transaction, subscription or blocking command.
 */
final class Line implements Upstream.Owner {
    final PoolServer server;
    final int database;
    final boolean isPrivate;
    private final ServerPool pool;
    private final Upstream link;
    private @Nullable ProxyClient client;
    /** True if the proxy closed the connection, which does not count as a server failure. */
    private boolean givenUp;

    Line(ServerPool pool, PoolServer server, int database, boolean isPrivate) {
        this.pool = pool;
        this.server = server;
        this.database = database;
        this.isPrivate = isPrivate;
        link = new Upstream(
                pool.ports,
                handler -> pool.ports.net().connect(Door.ofClients(server.address), handler),
                this,
                isPrivate ? 0 : pool.config.servers.serverTimeoutUs / 1000);
        if (pool.config.servers.keepAliveSeconds > 0) {
            link.stream().keepAlive(pool.config.servers.keepAliveSeconds);
        }
        if (!server.password.isEmpty()) {
            greet("+OK", "auth", server.password);
        }
        if (pool.isCluster()) {
            greet("+OK", "readonly");
        }
        if (database != 0) {
            greet("+OK", "select", Integer.toString(database));
        }
        greet("+PONG", "ping");
    }

    private void greet(String wanted, String... words) {
        byte[] request =
                RespWriter.request(Arrays.stream(words).map(Bytes::latin1).toArray(byte[][]::new));
        link.send(new Greeting(wanted), request, 0, request.length);
    }

    /** A handshake command. An unexpected reply closes the connection. */
    private final class Greeting extends Pending {
        private final String wanted;

        Greeting(String wanted) {
            this.wanted = wanted;
        }

        @Override
        public void onReply(byte[] buffer, int offset, int length) {
            if (!Bytes.startsWith(buffer, offset, length, wanted)) {
                giveUp();
            } else if (wanted.equals("+PONG")) {
                server.alive();
            }
        }

        @Override
        public void onLost(Loss loss) {}
    }

    void send(Pending pending, byte[] request) {
        server.requests++;
        server.sentBytes += request.length;
        pool.stats.sentToServers += request.length;
        link.send(pending, request, 0, request.length);
    }

    /** Returns the client that the connection is dedicated to, or null. */
    @Nullable
    ProxyClient client() {
        return client;
    }

    void lend(@Nullable ProxyClient to) {
        client = to;
    }

    boolean hasEnded() {
        return link.hasEnded();
    }

    /** Closes the connection and fails its pending requests. */
    void giveUp() {
        givenUp = true;
        link.end(Loss.RESET);
    }

    /** Like {@link #giveUp}, but also discards data in flight. Used when the deployment is reset. */
    void abort() {
        givenUp = true;
        link.abort();
    }

    void close() {
        link.close();
    }

    @Override
    public void onOpen(Upstream made) {}

    @Override
    public void onBytes(Upstream from, int count) {
        server.receivedBytes += count;
        pool.stats.receivedFromServers += count;
    }

    /** Consumes Pub/Sub messages, which have no request. */
    @Override
    public boolean takes(Upstream from, byte[] buffer, int offset, int length) {
        ProxyClient listener = client;
        if (listener == null || !listener.session.listens()) {
            return false;
        }
        boolean isMessage = Bytes.startsWith(buffer, offset, length, "*3\r\n$7\r\nmessage\r\n")
                || Bytes.startsWith(buffer, offset, length, "*4\r\n$8\r\npmessage\r\n");
        if (!isMessage && link.owed() > 0) {
            return false;
        }
        listener.push(buffer, offset, length);
        if (!isMessage) {
            listener.session.unsubscribed(buffer, offset, length);
        }
        return true;
    }

    @Override
    public void onEnd(Upstream ended, Loss loss) {
        server.ended(this, !givenUp && loss != Loss.TIMED_OUT && loss != Loss.NONSENSE);
        ProxyClient owner = client;
        // A client in a blocking command gets an error and stays connected.
        if (owner != null && (owner.session.isInTransaction() || owner.session.listens())) {
            owner.leaveAfterReplies();
        }
    }
}
