package io.clusterjar.engine.connection;

import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.ClientMemory;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Session;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.pubsub.Subscriptions;

/** The formatter for one line of {@code CLIENT LIST}. */
public final class ClientInfoFormatter {
    /** Offset from client IDs to simulated file descriptors, leaving room for standard streams and listeners. */
    private static final int FIRST_DESCRIPTOR = 7;

    /** The size of Redis' query buffer until the client has been idle for more than two seconds. */
    private static final int QUERY_BUFFER_BYTES = 20_474;

    private static final long IDLE_MS = 3000;

    private ClientInfoFormatter() {}

    /** Returns the value that Redis would report. A node allocates a query buffer only for incomplete requests. */
    private static int freeBytes(Connection client, int used, long nowMs) {
        int allocated = nowMs - client.lastActiveMs() < IDLE_MS ? QUERY_BUFFER_BYTES : 0;
        return Math.max(0, Math.max(allocated, client.queryBufferCapacity()) - used);
    }

    /** Formats a client at the given wall time. */
    public static String format(Connection client, long nowMs) {
        return append(new StringBuilder(320), client, nowMs).toString();
    }

    static StringBuilder append(StringBuilder line, Connection client, long nowMs) {
        Stream stream = client.stream();
        Session session = client.session();
        TrackingState tracking = Tracking.of(client);
        Subscriptions subscriptions = Subscriptions.of(client);
        Command command = client.lastCommand();
        int used = client.queryBufferBytes();
        long multiBytes = session.transaction().queuedBytes();
        long queued = stream == null ? 0 : stream.queuedBytes();
        long replies = client.outputBytes() - queued;
        line.append("id=").append(client.id());
        line.append(" addr=").append(client.remoteAddress());
        line.append(" laddr=").append(client.localAddress());
        line.append(" fd=").append(client.id() + FIRST_DESCRIPTOR);
        line.append(" name=").append(session.name());
        line.append(" age=").append((nowMs - client.createdMs()) / 1000);
        line.append(" idle=").append((nowMs - client.lastActiveMs()) / 1000);
        line.append(" flags=").append(flags(client, tracking));
        line.append(" db=").append(session.database());
        line.append(" sub=").append(subscriptions == null ? 0 : subscriptions.channelCount());
        line.append(" psub=").append(subscriptions == null ? 0 : subscriptions.patternCount());
        line.append(" ssub=").append(subscriptions == null ? 0 : subscriptions.shardChannelCount());
        line.append(" multi=")
                .append(session.inTransaction() ? session.transaction().queue().size() : -1);
        line.append(" qbuf=").append(used);
        line.append(" qbuf-free=").append(freeBytes(client, used, nowMs));
        line.append(" argv-mem=").append(client.argsBytes());
        line.append(" multi-mem=").append(multiBytes);
        line.append(" rbs=").append(client.out().buffer().length);
        line.append(" rbp=").append(replies);
        line.append(" obl=").append(replies);
        line.append(" oll=").append(queued > 0 ? 1 : 0);
        line.append(" omem=").append(queued);
        line.append(" tot-mem=").append(ClientMemory.total(client, nowMs));
        line.append(" events=").append(queued > 0 ? "rw" : "r");
        line.append(" cmd=").append(command == null ? "NULL" : command.name());
        line.append(" user=")
                .append(
                        client.kind() == Caller.Kind.MASTER
                                ? "(superuser)"
                                : session.user().name());
        line.append(" redir=").append(tracking.on ? tracking.redirect : -1);
        line.append(" resp=").append(client.protocolVersion());
        line.append(" lib-name=").append(ClientLibrary.nameOf(client));
        line.append(" lib-ver=").append(ClientLibrary.versionOf(client));
        return line;
    }

    private static String flags(Connection client, TrackingState tracking) {
        Session session = client.session();
        StringBuilder letters = new StringBuilder(4);
        add(letters, 'S', client.kind() == Caller.Kind.REPLICA);
        add(letters, 'M', client.kind() == Caller.Kind.MASTER);
        add(letters, 'O', client.isMonitor());
        add(letters, 'P', client.subscriptions() > 0);
        add(letters, 'x', session.inTransaction());
        add(letters, 'b', client.isBlocked());
        letters.append(tracking.flags());
        add(letters, 'd', session.transaction().isDirtyWatch());
        add(letters, 'c', client.isClosing());
        add(letters, 'u', client.wasUnblocked());
        Stream stream = client.stream();
        add(letters, 'U', stream != null && stream.remote().isUnixSocket());
        add(letters, 'r', session.readOnly());
        add(letters, 'e', session.noEvict());
        add(letters, 'T', session.noTouch());
        return letters.length() == 0 ? "N" : letters.toString();
    }

    private static void add(StringBuilder letters, char letter, boolean set) {
        if (set) {
            letters.append(letter);
        }
    }
}
