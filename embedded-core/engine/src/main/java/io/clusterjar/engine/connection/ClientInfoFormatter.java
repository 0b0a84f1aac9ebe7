package io.clusterjar.engine.connection;

import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.ClientMemory;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Session;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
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
        ServerProfile profile = client.profile();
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
        if (profile.has(AdminFeature.CLIENT_CAPABILITIES)) {
            line.append(" capa=").append(capabilities(client));
        }
        line.append(" db=").append(session.database());
        line.append(" sub=").append(subscriptions == null ? 0 : subscriptions.channelCount());
        line.append(" psub=").append(subscriptions == null ? 0 : subscriptions.patternCount());
        line.append(" ssub=").append(subscriptions == null ? 0 : subscriptions.shardChannelCount());
        line.append(" multi=")
                .append(session.inTransaction() ? session.transaction().queue().size() : -1);
        if (profile.has(AdminFeature.WATCH_COUNTS)) {
            line.append(" watch=").append(session.transaction().watchedKeyCount());
        }
        line.append(" qbuf=").append(used);
        line.append(" qbuf-free=").append(freeBytes(client, used, nowMs));
        line.append(" argv-mem=").append(client.argsBytes());
        line.append(" multi-mem=").append(multiBytes);
        line.append(" rbs=").append(client.out().buffer().length);
        line.append(" rbp=").append(replies);
        line.append(" obl=").append(replies);
        line.append(" oll=").append(queued > 0 ? 1 : 0);
        line.append(" omem=").append(queued);
        if (profile.has(AdminFeature.THREAD_INFO)) {
            line.append(" omem-shared=0 omem-unshared=").append(queued); // reply buffers are never shared
        }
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
        if (profile.has(AdminFeature.THREAD_INFO)) {
            line.append(" io-thread=0");
        }
        if (profile.has(AdminFeature.CLIENT_TRAFFIC)) {
            line.append(" tot-net-in=").append(client.receivedBytes());
            line.append(" tot-net-out=").append(client.sentBytes());
            line.append(" tot-cmds=").append(client.completedCommands());
        }
        return line;
    }

    static String capabilities(Connection client) {
        return client.session().followsRedirects() ? "r" : "";
    }

    static String flags(Connection client, TrackingState tracking) {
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
        add(letters, 'I', session.isImportSource());
        return letters.length() == 0 ? "N" : letters.toString();
    }

    private static void add(StringBuilder letters, char letter, boolean set) {
        if (set) {
            letters.append(letter);
        }
    }
}
