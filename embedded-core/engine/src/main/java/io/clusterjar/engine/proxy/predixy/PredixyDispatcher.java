package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.UpstreamRequest;
import io.clusterjar.engine.proxy.predixy.Authority.Permissions;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.Kind;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Authorises requests, executes them locally or forwards them to a server, and routes the replies back. */
final class PredixyDispatcher {
    private static final int MAX_REDIRECTS = 3;
    private static final byte[] ASKING = RespWriter.request("asking");

    final PredixyConfig config;
    final ServerPool pool;
    private final PredixyLocalCommands localCommands;
    private final Set<PredixyClient> clients = new LinkedHashSet<>();

    PredixyDispatcher(PredixyConfig config, ServerPool pool) {
        this.config = config;
        this.pool = pool;
        localCommands = new PredixyLocalCommands(this);
        pool.loading.onEnd(() -> clients().forEach(PredixyClient::resume));
    }

    long nowNs() {
        return pool.ports.clock().monotonicNs();
    }

    PredixyClient accept(Stream stream) {
        PredixyClient client = new PredixyClient(this, stream);
        clients.add(client);
        pool.stats.accepted++;
        return client;
    }

    void removeClient(PredixyClient client) {
        clients.remove(client);
    }

    List<PredixyClient> clients() {
        return new ArrayList<>(clients);
    }

    PredixyLocalCommands localCommands() {
        return localCommands;
    }

    void dispatch(ProxyRequest request) {
        pool.stats.requests++;
        PredixyClient client = request.client;
        Permissions permissions = client.permissions;
        if (request.command.kind() == Kind.AUTH) {
            replyLocally(request, authenticate(request));
        } else if (permissions == null
                || !permissions.allows(request.command, request.bytes, request.keyOffset, request.keyLength)) {
            replyLocally(request, "-ERR auth permission deny");
            if (request.command.kind() == Kind.EXEC && client.session.isInTransaction()) {
                client.closeAfterReplies();
            }
        } else if (client.session.isInTransaction()) {
            if (request.command.kind() == Kind.SELECT || request.command.kind() == Kind.SUBSCRIBE) {
                replyLocally(request, "-ERR forbid command \"" + request.command.name() + "\" in transaction");
                client.closeAfterReplies();
            } else {
                forward(request);
            }
        } else if (!localCommands.handle(request)) {
            forward(request);
        }
    }

    private String authenticate(ProxyRequest request) {
        if (!config.authority.hasPasswords()) {
            return "-ERR Client sent AUTH, but no password is set";
        }
        Permissions granted = config.authority.byPassword(Bytes.latin1(request.key()));
        request.client.permissions = granted == null ? config.authority.withoutPassword() : granted;
        return granted == null ? "-ERR invalid password" : "+OK";
    }

    private void forward(ProxyRequest request) {
        PoolConnection connection = request.client.session.connection();
        if (connection == null) {
            PoolServer server = pool.serverFor(request.command, request.bytes, request.keyOffset, request.keyLength);
            if (server == null) {
                replyLocally(request, "-ERR no server avaliable");
                return;
            }
            connection = connectionTo(server, request);
        }
        send(request, connection);
    }

    private static @Nullable PoolConnection connectionTo(PoolServer server, ProxyRequest request) {
        int database = request.client.session.database;
        return request.command.isPrivate() ? server.acquire(database) : server.sharedConnection(database);
    }

    /** Sends a request, or replies with an error if the connection is null. */
    void send(ProxyRequest request, @Nullable PoolConnection connection) {
        if (connection == null) {
            replyLocally(request, "-ERR no server connection avaliable");
            return;
        }
        request.connection = connection;
        connection.server.pending += connection.isPrivate ? 0 : 1;
        request.client.session.onSent(request, connection);
        connection.send(request, request.bytes);
    }

    /** Replies locally with {@code line} plus CRLF. */
    void replyLocally(ProxyRequest request, String line) {
        byte[] reply = Bytes.latin1(line + "\r\n");
        onReply(request, reply, 0, reply.length);
    }

    void onReply(ProxyRequest request, byte[] buffer, int offset, int length) {
        pool.stats.responses++;
        PoolConnection connection = request.connection;
        request.connection = null;
        if (connection != null) {
            connection.server.responses++;
            connection.server.pending -= connection.isPrivate ? 0 : 1;
        }
        if (request.client.isClosed()) {
            return;
        }
        if (connection != null
                && pool.isCluster()
                && !(connection.isPrivate && request.client.session.isSubscribed()) // a subscriber keeps its server
                && buffer[offset] == '-'
                && followRedirect(request, buffer, offset, length)) {
            return;
        }
        if (connection != null && request.scannedGroup >= 0 && buffer[offset] == '*') {
            byte[] scanned = localCommands.rewriteScanReply(request.scannedGroup, buffer, offset, length);
            request.client.complete(request, scanned, 0, scanned.length);
        } else {
            request.client.complete(request, buffer, offset, length);
        }
        if (!localCommands.monitors.isEmpty()) {
            localCommands.recordLatency(
                    request, connection == null ? null : connection.server, (nowNs() - request.createdNs) / 1000);
        }
        if (connection != null) { // a local reply does not change the session state
            request.client.session.onReply(request, buffer, offset, length);
        }
    }

    /**
     * Follows {@code MOVED} and {@code ASK}. Returns false if the client must get the error: after too many
     * redirects, for a server that no refresh has found, and for a blocking command.
     */
    private boolean followRedirect(ProxyRequest request, byte[] buffer, int offset, int length) {
        boolean moved = Bytes.startsWith(buffer, offset, length, "-MOVED ");
        if (!moved && !Bytes.startsWith(buffer, offset, length, "-ASK ") || ++request.redirects > MAX_REDIRECTS) {
            return false;
        }
        if (request.command.kind() == Kind.BLOCK) {
            return false;
        }
        String[] tokens = Bytes.text(buffer, offset, length - 2).split(" ");
        PoolServer server = tokens.length < 3 ? null : serverAt(tokens[2]);
        PoolConnection connection = server == null ? null : connectionTo(server, request);
        if (connection == null) {
            return false;
        }
        if (!moved) {
            connection.send(new AskingRequest(), ASKING);
        }
        send(request, connection);
        return true;
    }

    /** Returns null for an unknown or invalid address. A script can return an error that only resembles a redirect. */
    private @Nullable PoolServer serverAt(String address) {
        try {
            return pool.find(PredixyConfig.address(null, address));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    /** An {@code ASKING} request, whose reply is discarded. */
    private static final class AskingRequest extends UpstreamRequest {
        @Override
        public void onReply(byte[] buffer, int offset, int length) {}

        @Override
        public void onDisconnect(DisconnectReason reason) {}
    }
}
