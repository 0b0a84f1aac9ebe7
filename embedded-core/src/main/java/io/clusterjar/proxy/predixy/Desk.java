package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import io.clusterjar.net.Stream;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.Pending;
import io.clusterjar.proxy.predixy.Authority.Right;
import io.clusterjar.proxy.predixy.ProxyCommand.Deed;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Authorises requests, executes them locally or forwards them to a server, and routes the replies back. */
final class Desk {
    private static final int MAX_REDIRECTS = 3;
    private static final byte[] ASKING = RespWriter.request("asking");

    final PredixyConfig config;
    final ServerPool pool;
    private final OwnCommands own;
    private final Set<ProxyClient> clients = new LinkedHashSet<>();

    Desk(PredixyConfig config, ServerPool pool) {
        this.config = config;
        this.pool = pool;
        own = new OwnCommands(this);
    }

    long nowNs() {
        return pool.ports.clock().monotonicNs();
    }

    ProxyClient accept(Stream stream) {
        ProxyClient client = new ProxyClient(this, stream);
        clients.add(client);
        pool.stats.accepted++;
        return client;
    }

    void left(ProxyClient client) {
        clients.remove(client);
    }

    List<ProxyClient> clients() {
        return new ArrayList<>(clients);
    }

    OwnCommands own() {
        return own;
    }


    void deliver(Ask ask) {
        pool.stats.requests++;
        ProxyClient client = ask.client;
        Right right = client.right;
        if (ask.command.deed() == Deed.AUTH) {
            answer(ask, login(ask));
        } else if (right == null) {
            answer(ask, "-NOAUTH Authentication required.");
        } else if (!right.allows(ask.command, ask.request, ask.keyOffset, ask.keyLength)) {
            answer(ask, "-ERR auth permission deny");
        } else if (client.session.isInTransaction()) {
            if (ask.command.deed() == Deed.SELECT || ask.command.deed() == Deed.SUBSCRIBE) {
                answer(ask, "-ERR forbid command \"" + ask.command.name() + "\" in transaction");
                client.leaveAfterReplies();
            } else {
                sendOn(ask);
            }
        } else if (!own.answers(ask)) {
            sendOn(ask);
        }
    }

    private String login(Ask ask) {
        if (!config.authority.hasPasswords()) {
            return "-ERR Client sent AUTH, but no password is set";
        }
        Right opened = config.authority.byPassword(Bytes.latin1(ask.key()));
        ask.client.right = opened == null ? config.authority.withoutPassword() : opened;
        return opened == null ? "-ERR invalid password" : "+OK";
    }

    private void sendOn(Ask ask) {
        Line line = ask.client.session.line();
        if (line == null) {
            PoolServer server = pool.serverFor(ask.command, ask.request, ask.keyOffset, ask.keyLength);
            if (server == null) {
                answer(ask, "-ERR no server avaliable");
                return;
            }
            line = lineTo(server, ask);
        }
        send(ask, line);
    }

    private static @Nullable Line lineTo(PoolServer server, Ask ask) {
        int database = ask.client.session.database;
        return ask.command.isPrivate() ? server.reserve(database) : server.share(database);
    }

    /** Sends a request, or replies with an error if the connection is null. */
    void send(Ask ask, @Nullable Line line) {
        if (line == null) {
            answer(ask, "-ERR no server connection avaliable");
            return;
        }
        ask.line = line;
        line.server.pending += line.isPrivate ? 0 : 1;
        ask.client.session.sent(ask, line);
        line.send(ask, ask.request);
    }


    /** Replies locally with {@code line} plus CRLF. */
    void answer(Ask ask, String line) {
        byte[] reply = Bytes.latin1(line + "\r\n");
        replied(ask, reply, 0, reply.length);
    }

    void replied(Ask ask, byte[] buffer, int offset, int length) {
        pool.stats.responses++;
        Line line = ask.line;
        ask.line = null;
        if (line != null) {
            line.server.responses++;
            line.server.pending -= line.isPrivate ? 0 : 1;
        }
        if (ask.client.isGone()) {
            return;
        }
        if (line != null && pool.isCluster() && buffer[offset] == '-' && redirected(ask, buffer, offset, length)) {
            return;
        }
        if (line != null && ask.scannedGroup >= 0 && buffer[offset] == '*') {
            byte[] scanned = own.scanned(ask.scannedGroup, buffer, offset, length);
            ask.client.answer(ask, scanned, 0, scanned.length);
        } else {
            ask.client.answer(ask, buffer, offset, length);
        }
        if (!own.monitors.isEmpty()) {
            own.note(ask, line == null ? null : line.server, (nowNs() - ask.createdNs) / 1000);
        }
        if (line != null) { // a local reply does not change the session state
            ask.client.session.replied(ask, buffer, offset, length);
        }
    }

    /**
     * Follows {@code MOVED} and {@code ASK}. Returns false if the client must get the error, as after too many
     * redirects.
     */
    private boolean redirected(Ask ask, byte[] buffer, int offset, int length) {
        boolean moved = Bytes.startsWith(buffer, offset, length, "-MOVED ");
        if (!moved && !Bytes.startsWith(buffer, offset, length, "-ASK ") || ++ask.redirects > MAX_REDIRECTS) {
            return false;
        }
        if (ask.command.isPrivate() && ask.client.session.listens()) {
            return false; // switching servers would drop the client's subscriptions
        }
        String[] words = Bytes.text(buffer, offset, length - 2).split(" ");
        PoolServer server = words.length < 3 ? null : serverAt(words[2]);
        Line line = server == null ? null : lineTo(server, ask);
        if (line == null) {
            return false;
        }
        if (moved) {
            pool.refreshSoon();
        } else {
            line.send(new Unheard(), ASKING);
        }
        send(ask, line);
        return true;
    }

    /** Returns null for an invalid address. A script can return an error that only resembles a redirect. */
    private @Nullable PoolServer serverAt(String place) {
        try {
            return pool.findOrAdd(PredixyConfig.address(null, place), false, "");
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** An {@code ASKING} request, whose reply is discarded. */
    private static final class Unheard extends Pending {
        @Override
        public void onReply(byte[] buffer, int offset, int length) {}

        @Override
        public void onLost(Loss loss) {}
    }
}
