package io.clusterjar.engine.cluster;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.InProcessCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.persistence.rdb.DumpWriter;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.StringValue;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code MIGRATE} without blocking the node's thread. The client is blocked until the target replies. Writes are
 * paused meanwhile, as they effectively are in Redis, so that none falls between copying a key and deleting it.
 * Connections to targets are cached for ten seconds.
 */
public final class KeyMigrator {
    static final int SOCKET_LIMIT = 64;
    static final long SOCKET_TTL_MS = 10_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final String NO_CONNECTION = "IOERR error or timeout connecting to the client";
    private static final String READING = "IOERR error or timeout reading to target instance";
    private static final String WRITING = "IOERR error or timeout writing to target instance";

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final BlockedClients blockedClients;
    private final InProcessCalls inProcessCalls;
    private final Net net;
    private final Timers timers;
    private final Clock clock;
    private final SequencedMap<String, MigrationSocket> sockets = new LinkedHashMap<>();
    private @Nullable Migration running;
    private @Nullable MigrationSocket activeSocket;
    private Timers.@Nullable Timer deadline;
    /** When the wait for the target began: after its last reply, or after this node's own work, which does not count. */
    private long waitStartNs;
    /** Retained while any connection is cached. */
    private @Nullable DumpWriter payload;

    private boolean decoderLoaded;
    private boolean sweeping;
    private final List<Runnable> idleActions = new ArrayList<>();

    public KeyMigrator(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            BlockedClients blockedClients,
            InProcessCalls inProcessCalls,
            Net net) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.blockedClients = blockedClients;
        this.inProcessCalls = inProcessCalls;
        this.net = net;
        this.timers = env.timers();
        this.clock = env.steadyClock();
    }

    /** Returns how many connections to targets are cached. */
    int socketCount() {
        return sockets.size();
    }

    /** Starts a migration. The caller must block the client. */
    void start(Migration.Options options, EngineCall call) {
        if (running != null) { // possible if becoming a replica ended the write pause
            abandon();
        }
        Migration migration = new Migration(
                options,
                call.connection(),
                dataset,
                execution,
                blockedClients,
                inProcessCalls,
                call.db().index());
        running = migration;
        execution.pauses().begin(Pauses.Purpose.MIGRATE, Long.MAX_VALUE, Pauses.Mode.WRITE);
        timers.after(0, () -> execute(migration)); // the client is blocked only after the command returns
    }

    /** Runs {@code action} now, or when the current migration ends. */
    void whenIdle(Runnable action) {
        if (running == null) {
            action.run();
        } else {
            idleActions.add(action);
        }
    }

    private void execute(Migration migration) {
        if (running != migration) {
            return;
        }
        closeIdleSockets();
        if (!decoderLoaded && timers.processor().isRealTime()) {
            loadDecoder();
        }
        MigrationSocket socket = sockets.get(migration.options.target());
        startTimeout(migration);
        if (socket == null) {
            connect(migration);
        } else {
            activeSocket = socket;
            send(migration, socket);
        }
    }

    /** Decodes a payload, so that a target in this JVM does not spend the timeout on loading classes. */
    private void loadDecoder() {
        byte[] sample = DumpPayload.encode(env.config().profile().fallbackRdbDialect(), StringValue.of(0));
        DumpPayload.decode(sample, EncodingLimits.of(env.config()));
        decoderLoaded = true;
    }

    private void connect(Migration migration) {
        Listener target;
        try {
            Address at = new Address(migration.options.host(), Integer.parseInt(migration.options.port()));
            boolean tls = env.config().flag(ConfigKey.TLS_CLUSTER);
            target = tls ? Listener.ofTlsClients(at) : Listener.ofClients(at);
        } catch (IllegalArgumentException _) {
            finish(migration, NO_CONNECTION);
            return;
        }
        if (sockets.size() >= SOCKET_LIMIT) {
            drop(sockets.firstEntry().getValue());
        }
        MigrationSocket socket = new MigrationSocket(this, migration.options, net, target);
        activeSocket = socket;
        sockets.put(socket.target, socket);
        waitStartNs = clock.runningNs();
    }

    private void send(Migration migration, MigrationSocket socket) {
        boolean select = socket.database != migration.options.database();
        socket.lastUsedMs = clock.nowMs();
        DumpWriter writer = payload == null ? new DumpWriter(env.config().profile()) : payload;
        payload = writer;
        writer.compress(env.config().flag(ConfigKey.RDBCOMPRESSION));
        try {
            socket.send(
                    migration, writer, select, env.clusterEnabled(), env.clock().nowMs());
        } catch (UncheckedIOException _) { // too large, and nothing was sent; Redis would also reject it
            drop(socket);
            finish(migration, WRITING);
            return;
        } finally {
            writer.clear();
        }
        waitStartNs = clock.runningNs();
        if (migration.isComplete()) {
            finish(migration, null);
        }
    }

    // ---- socket events

    void onOpen(MigrationSocket socket) {
        Migration migration = running;
        if (migration != null && activeSocket == socket) {
            startTimeout(migration);
            send(migration, socket);
        }
    }

    void onReply(MigrationSocket socket, RespValue reply) {
        Migration migration = running;
        if (migration == null || activeSocket != socket) {
            drop(socket); // an unsolicited reply: the connection is out of sync
            return;
        }
        waitStartNs = clock.runningNs();
        if (migration.onReply(reply)) {
            socket.database = migration.failed() ? -1 : migration.options.database();
            finish(migration, null);
        }
    }

    void onClose(MigrationSocket socket, CloseCause cause) {
        drop(socket);
        Migration migration = running;
        if (migration == null || activeSocket != socket) {
            return;
        }
        if (!socket.opened) { // Redis notices a refused connection only when it writes
            finish(migration, cause == CloseCause.TIMED_OUT ? NO_CONNECTION : WRITING);
        } else if (migration.canRetry && migration.isRetryable()) {
            migration.canRetry = false;
            connect(migration);
        } else {
            finish(migration, READING);
        }
    }

    private void onTimeout() {
        Migration migration = running;
        MigrationSocket socket = activeSocket;
        if (migration == null) {
            return;
        }
        String failure =
                socket == null || !socket.opened ? NO_CONNECTION : socket.queuedBytes() > 0 ? WRITING : READING;
        if (socket != null) {
            drop(socket);
        }
        finish(migration, failure);
    }

    // ---- completion and timeouts

    private void finish(Migration migration, @Nullable String failure) {
        cancelTimeout();
        running = null;
        activeSocket = null;
        migration.finish(failure);
        execution.pauses().end(Pauses.Purpose.MIGRATE);
        scheduleSweep();
        List<Runnable> next = List.copyOf(idleActions);
        idleActions.clear();
        next.forEach(Runnable::run);
    }

    /** Abandons the migration. Data already sent may still reach the target. */
    private void abandon() {
        if (activeSocket != null) {
            drop(activeSocket);
        }
        cancelTimeout();
        running = null;
        activeSocket = null;
    }

    /** Restarts the timeout. */
    private void startTimeout(Migration migration) {
        cancelTimeout();
        waitStartNs = clock.runningNs();
        deadline = timers.after(migration.options.timeoutMs(), () -> checkTimeout(migration, false));
    }

    /**
     * Checks the timeout. Replies arrive in bulk, so they update {@code waitStartNs} instead of resetting the timer.
     *
     * @param polled true if the event loop has read its input since the timeout elapsed
     */
    private void checkTimeout(Migration migration, boolean polled) {
        long idleMs = (clock.runningNs() - waitStartNs) / NANOS_PER_MILLI;
        long remainingMs = migration.options.timeoutMs() - idleMs;
        if (remainingMs > 0) {
            deadline = timers.after(remainingMs, () -> checkTimeout(migration, false));
        } else if (!polled && timers.processor().isRealTime()) { // the reply may have arrived while the loop was busy
            deadline = timers.after(0, () -> checkTimeout(migration, true));
        } else {
            onTimeout();
        }
    }

    private void cancelTimeout() {
        Timers.cancel(deadline);
        deadline = null;
    }

    private void drop(MigrationSocket socket) {
        sockets.remove(socket.target, socket);
        socket.close();
    }

    private void scheduleSweep() {
        if (sockets.isEmpty()) {
            payload = null;
        } else if (!sweeping) {
            sweeping = true;
            timers.after(SOCKET_TTL_MS, () -> {
                sweeping = false;
                closeIdleSockets();
                scheduleSweep();
            });
        }
    }

    private void closeIdleSockets() {
        long nowMs = clock.nowMs();
        for (Iterator<MigrationSocket> at = sockets.values().iterator(); at.hasNext(); ) {
            MigrationSocket socket = at.next();
            if (socket != activeSocket && nowMs - socket.lastUsedMs >= SOCKET_TTL_MS) {
                at.remove();
                socket.close();
            }
        }
    }

    /** Resets all connections and fails the current migration, when the node is reset. */
    void reset() {
        idleActions.clear();
        sockets.values().forEach(MigrationSocket::abort);
        sockets.clear();
        if (running != null) {
            finish(running, READING);
        }
    }

    boolean isRunning() {
        return running != null;
    }

    void close() {
        cancelTimeout();
        for (MigrationSocket socket : sockets.values()) {
            socket.close();
        }
        sockets.clear();
        idleActions.clear();
        running = null;
        activeSocket = null;
    }
}
