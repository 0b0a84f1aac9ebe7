package io.clusterjar.engine.core;

import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.profile.AdminFeature;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The open connections of one node, by ID. Confined to the node's thread. */
public final class Connections {
    private final Map<Long, Connection> byId = new LinkedHashMap<>();
    private final NodeEnvironment env;
    private long nextId = 1;
    private long disconnectedClients;

    Connections(NodeEnvironment env) {
        this.env = env;
    }

    /** Returns all connections in ID order. */
    public Collection<Connection> all() {
        return Collections.unmodifiableCollection(byId.values());
    }

    public @Nullable Connection byId(long id) {
        return byId.get(id);
    }

    int count() {
        return byId.size();
    }

    /** Creates and registers a connection that {@code owner} serves. */
    Connection open(Clients owner, Stream stream, Caller.Kind kind) {
        Connection client = new Connection(owner, stream, nextId++, kind, env.steadyMs());
        applyBulkLimit(client);
        client.parser.strictLineEnds(env.config().profile().has(AdminFeature.STRICT_LINE_ENDS));
        client.parser.joinsQuotes(env.config().profile().has(AdminFeature.JOINED_QUOTES));
        if (env.settings().keepAliveSeconds > 0) {
            stream.keepAlive(env.settings().keepAliveSeconds);
        }
        byId.put(client.id(), client);
        return client;
    }

    void remove(Connection client) {
        if (byId.remove(client.id()) != null && isDisconnectedClient(client)) {
            disconnectedClients++;
        }
    }

    private static boolean isDisconnectedClient(Connection client) {
        Command last = client.lastCommand();
        return client.kind() == Caller.Kind.CLIENT
                && !client.isPeerClosed()
                && !client.session().isSentinel()
                && (last == null || !last.name().equals("quit"));
    }

    /** Returns the number of client connections that the node has closed without a request by their client. */
    public long disconnectedClients() {
        return disconnectedClients;
    }

    void onSettingsChanged() {
        for (Connection client : byId.values()) {
            applyBulkLimit(client);
        }
    }

    /** The master is exempt from {@code proto-max-bulk-len}. */
    private void applyBulkLimit(Connection client) {
        client.parser.bulkLimit(client.kind() == Caller.Kind.MASTER ? Long.MAX_VALUE : env.settings().bulkLimitBytes);
    }
}
