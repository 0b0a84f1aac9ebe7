package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.CallListener;
import io.clusterjar.engine.core.CallListeners;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Connections;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Dispatcher;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.UsedMemory;
import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Client-side caching, like Redis' {@code tracking.c}. In the default mode, a client gets one invalidation when a key
 * that it has read changes. In broadcast mode, it gets all changes under its prefixes once per iteration. Databases are
 * not distinguished.
 */
public final class Tracking implements KeyListener, CallListener, UsedMemory.ClientState {
    private static final String CHANNEL = "__redis__:invalidate";
    /** The radix tree nodes of a tracked key or prefix in Redis, without the name. */
    private static final int ENTRY_BYTES = 56;
    /** The radix tree nodes of one client ID. */
    private static final int ITEM_BYTES = 24;

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final Connections connections;
    private final Dispatcher dispatcher;
    private final CallListeners callListeners;
    private final KeyEvents.ListenerHandle registration;
    private final KeyFinder keys = new KeyFinder();
    /** The IDs of the clients that have read each key, oldest key first. */
    private final SequencedMap<String, Set<Long>> readers = new LinkedHashMap<>();

    private final Map<String, Prefix> prefixes = new TreeMap<>();
    private final Map<Long, Connection> clients = new LinkedHashMap<>();
    private long items;
    private long keyBytes;
    private long prefixBytes;

    /** The clients of one prefix and the keys changed in this iteration, each with its writer or null. */
    private static final class Prefix {
        final Set<Connection> clients = new LinkedHashSet<>();
        final Map<String, @Nullable Connection> changed = new TreeMap<>();
    }

    public Tracking(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            Connections connections,
            CallListeners callListeners,
            Dispatcher dispatcher) {
        this.env = env;
        this.execution = execution;
        this.connections = connections;
        this.dispatcher = dispatcher;
        registration = dataset.keyEvents().add(this);
        this.callListeners = callListeners;
        callListeners.addInactive(this);
    }

    // ---- enabling and disabling

    static TrackingState of(Connection client) {
        return client.attach(TrackingState.class, TrackingState::new);
    }

    void enable(Connection client, TrackingState requested) {
        TrackingState state = of(client);
        if (!state.on) {
            state.on = true;
            clients.put(client.id(), client);
            callListeners.activate(this);
            registration.setEnabled(true);
            if (!state.hasCloseListener) {
                state.hasCloseListener = true;
                client.onClosed(() -> disable(client));
            }
        }
        state.broadcast = requested.broadcast;
        state.optIn = requested.optIn;
        state.optOut = requested.optOut;
        state.noLoop = requested.noLoop;
        state.redirect = requested.redirect;
        state.brokenRedirect = false;
        if (requested.broadcast) {
            if (requested.prefixes.isEmpty()) {
                requested.prefixes.add("");
            }
            for (String prefix : requested.prefixes) {
                prefixBytes += state.prefixes.add(prefix) ? prefixBytes(prefix) : 0;
                prefixBytes += prefixes.containsKey(prefix) ? 0 : prefixBytes(prefix);
                prefixes.computeIfAbsent(prefix, _ -> new Prefix()).clients.add(client);
            }
        }
    }

    /** Disables tracking. The client's table entries are removed lazily, when their keys change. */
    void disable(Connection client) {
        TrackingState state = of(client);
        if (!state.on) {
            return;
        }
        for (String name : state.prefixes) {
            prefixBytes -= prefixBytes(name);
            Prefix prefix = prefixes.get(name);
            if (prefix != null) {
                prefix.clients.remove(client);
                if (prefix.clients.isEmpty()) {
                    prefixes.remove(name);
                    prefixBytes -= prefixBytes(name);
                }
            }
        }
        state.reset();
        client.session().setCaching(false);
        clients.remove(client.id());
        updateRegistration();
    }

    /** Key events are needed while there are tracking clients or tracked keys. */
    private void updateRegistration() {
        registration.setEnabled(!clients.isEmpty() || !readers.isEmpty());
    }

    /** Rejects prefixes that overlap each other or the client's existing ones. */
    void checkPrefixes(Connection client, List<String> requested) {
        for (int i = 0; i < requested.size(); i++) {
            for (String old : of(client).prefixes) {
                checkOverlap(requested.get(i), old, "an existing");
            }
            for (int j = i + 1; j < requested.size(); j++) {
                checkOverlap(requested.get(i), requested.get(j), "another provided");
            }
        }
    }

    private static void checkOverlap(String a, String b, String which) {
        if (a.startsWith(b) || b.startsWith(a)) {
            throw new CommandError("ERR Prefix '" + a + "' overlaps with " + which + " prefix '" + b
                    + "'. Prefixes for a single client must not overlap.");
        }
    }

    // ---- statistics

    public int clientCount() {
        return clients.size();
    }

    public int keyCount() {
        return readers.size();
    }

    /** Returns the number of tracked pairs of key and client. */
    public long itemCount() {
        return items;
    }

    public int prefixCount() {
        return prefixes.size();
    }

    @Override
    public long redisBytes() {
        return keyBytes + (long) readers.size() * ENTRY_BYTES + items * ITEM_BYTES + prefixBytes;
    }

    /** Returns the size of one copy. Redis has one in each client and one in the server's table. */
    private static long prefixBytes(String prefix) {
        return (long) prefix.length() + ENTRY_BYTES;
    }

    // ---- events

    @Override
    public void onCompleted(Connection client, Command command, Args args, long spentNs) {
        trackIfRead(client, command, args);
    }

    /** Tracks the keys of a blocked command, so the client gets the invalidation before its reply. */
    @Override
    public void onBlocked(Connection client, Command command, Args args) {
        trackIfRead(client, command, args);
    }

    private void trackIfRead(Connection client, Command command, Args args) {
        TrackingState state = clients.isEmpty() ? null : client.attached(TrackingState.class);
        if (state != null && command.has(CommandFlag.READONLY) && command.trait() != CommandTrait.SCRIPT) {
            trackKeys(client, state, command, args);
        }
    }

    /** Does nothing, because the keys were tracked when the command blocked. */
    @Override
    public void onUnblocked(Connection client, Command command, Args args, long spentNs) {}

    private void trackKeys(Connection client, TrackingState state, Command command, Args args) {
        boolean caching = client.session().caching();
        if (!state.on || state.broadcast || (state.optIn && !caching) || (state.optOut && caching)) {
            return;
        }
        int count = keys.findEffective(command.spec(), args);
        for (int i = 0; i < count; i++) {
            if ((keys.flags(i) & KeyFlag.NOT_KEY) == 0) {
                String key = args.text(keys.argIndex(i));
                Set<Long> ids = readers.computeIfAbsent(key, _ -> new LinkedHashSet<>(2));
                keyBytes += ids.isEmpty() ? key.length() : 0;
                items += ids.add(client.id()) ? 1 : 0;
            }
        }
    }

    @Override
    public void onChanged(Database db, byte[] key) {
        changed(Bytes.text(key), dispatcher.directClient());
    }

    @Override
    public void onExpiredOrEvicted(Database db, byte[] key) {
        changed(Bytes.text(key), null);
    }

    /**
     * As in Redis, {@code NOLOOP} suppresses only a broadcast client's own writes. For other clients it suppresses
     * every change made while their command runs.
     */
    private void changed(String name, @Nullable Connection writer) {
        for (Map.Entry<String, Prefix> entry : prefixes.entrySet()) {
            if (name.startsWith(entry.getKey())) {
                entry.getValue().changed.put(name, writer);
            }
        }
        invalidate(name, execution.running());
    }

    private void invalidate(String key, @Nullable Connection writer) {
        Set<Long> ids = readers.remove(key);
        if (ids == null) {
            return;
        }
        items -= ids.size();
        keyBytes -= key.length();
        updateRegistration();
        for (long id : ids) {
            Connection client = clients.get(id);
            if (client != null) {
                TrackingState state = of(client);
                if (!state.broadcast && !(state.noLoop && isSameClient(writer, client))) {
                    send(client, state, List.of(key));
                }
            }
        }
    }

    @Override
    public void beforeFlush() {
        for (Connection client : clients.values()) {
            send(client, of(client), null);
        }
        readers.clear(); // for all databases, even if only one was flushed
        items = 0;
        keyBytes = 0;
        updateRegistration();
    }

    @Override
    public void endIteration() {
        if (!readers.isEmpty()) {
            long limit = env.config().number(ConfigKey.TRACKING_TABLE_MAX_KEYS);
            while (limit > 0 && readers.size() > limit) {
                invalidate(readers.firstEntry().getKey(), null);
            }
        }
        for (Prefix prefix : prefixes.values()) {
            if (!prefix.changed.isEmpty()) {
                broadcast(prefix);
            }
        }
    }

    private static boolean isSameClient(@Nullable Connection writer, Connection client) {
        return writer == client;
    }

    private void broadcast(Prefix prefix) {
        Map<String, @Nullable Connection> changed = new LinkedHashMap<>(prefix.changed);
        prefix.changed.clear();
        for (Connection client : new ArrayList<>(prefix.clients)) {
            TrackingState state = of(client);
            List<String> invalidated = new ArrayList<>(changed.size());
            for (Map.Entry<String, @Nullable Connection> entry : changed.entrySet()) {
                if (!(state.noLoop && isSameClient(entry.getValue(), client))) {
                    invalidated.add(entry.getKey());
                }
            }
            if (!invalidated.isEmpty()) {
                send(client, state, invalidated);
            }
        }
    }

    /** Sends an invalidation to the client or its redirect target. Null invalidates all keys. */
    private void send(Connection client, TrackingState state, @Nullable List<String> changed) {
        Connection target = client;
        if (state.redirect != 0) {
            Connection redirect = connections.byId(state.redirect);
            if (redirect == null) {
                state.brokenRedirect = true;
                if (client.protocolVersion() == 3) {
                    RespWriter out = client.pushOut();
                    out.push(2);
                    out.bulk("tracking-redir-broken");
                    out.integer(state.redirect);
                }
                return;
            }
            target = redirect;
        }
        if (target.protocolVersion() == 3) {
            RespWriter out = target.pushOut();
            out.push(2);
            out.bulk("invalidate");
            payload(out, changed, client);
        } else if (state.redirect != 0 && target.subscriptions() > 0) {
            RespWriter out = target.pushOut();
            out.push(3);
            out.bulk("message");
            out.bulk(CHANNEL);
            payload(out, changed, client);
        }
    }

    private static void payload(RespWriter out, @Nullable List<String> changed, Connection tracked) {
        if (changed == null) {
            // Redis encodes the null for the tracking client's protocol, not the receiver's.
            out.raw(tracked.protocolVersion() == 3 ? "_\r\n" : "$-1\r\n");
            return;
        }
        out.array(changed.size());
        for (String key : changed) {
            out.bulk(key);
        }
    }
}
