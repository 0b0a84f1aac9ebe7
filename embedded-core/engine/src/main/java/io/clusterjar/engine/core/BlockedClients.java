package io.clusterjar.engine.core;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.intercept.RequestRule;
import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.notification.KeyName;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ValueType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The blocked clients of one node, like Redis' {@code blocked.c}. Clients blocked on keys are served in FIFO order by
 * retrying their command once a key has the right type. Other clients wait until they are resumed. All deadlines share
 * one timer.
 *
 * <p>A client whose retry blocks again moves to the end of the queue. Retries therefore happen only when they would in
 * Redis: a key is added, a stream gets an entry, or a consumer group is deleted.
 */
public final class BlockedClients implements KeyListener {
    static final String ROLE_CHANGED =
            "UNBLOCKED force unblock from blocking operation, instance state changed " + "(master -> replica?)";
    static final String BY_COMMAND = "UNBLOCKED client unblocked via CLIENT UNBLOCK";

    /** Polling interval for timeouts that are deferred by a suspended command. */
    private static final long SUSPENDED_POLL_MS = 10;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final Expiry expiry;
    private final Dispatcher dispatcher;
    private final Clients clients;
    private final KeyEvents.ListenerHandle registration;
    private final Map<KeyName, LinkedHashSet<Connection>> queues = new HashMap<>(); // never iterated
    private final LinkedHashMap<Long, BlockingState> blocked = new LinkedHashMap<>();
    private final TreeSet<BlockingState> deadlines = new TreeSet<>(new BlockingState.ByDeadline());
    private LinkedHashSet<KeyName> ready = new LinkedHashSet<>();
    private Timers.@Nullable Timer timer;
    private long timerAtMs;
    private long nextSequence;
    private boolean serving;
    private boolean held;
    private long readersOfDeletedKeys;
    /** The sequence number at the first disruption since the last cleanup. A start counts as one. */
    long firstLateSequence;
    /** The deadline of the command being retried. It is kept if the command blocks again. */
    private long retryDeadlineMs;

    private boolean retrying;
    /** Number of clients that must be unblocked when a key is deleted. */
    private int noKeyClients;

    BlockedClients(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            Expiry expiry,
            Dispatcher dispatcher,
            Clients clients) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.expiry = expiry;
        this.dispatcher = dispatcher;
        this.clients = clients;
        registration = dataset.keyEvents().addFirst(this);
    }

    // ---- blocking

    void blockForKeys(
            Connection client,
            Command command,
            Args args,
            int first,
            int last,
            ValueType type,
            long timeoutMs,
            boolean unblockOnNoKey) {
        BlockingState state = new BlockingState(BlockingState.Cause.KEYS, client, deadline(timeoutMs), nextSequence++);
        state.command = command;
        state.args = args;
        state.type = type;
        state.unblockOnNoKey = unblockOnNoKey;
        LinkedHashSet<KeyName> names = new LinkedHashSet<>();
        for (int index = first; index <= last; index++) {
            names.add(new KeyName(client.session.database(), args.copy(index)));
        }
        state.keys = names.toArray(new KeyName[0]);
        block(state);
    }

    private long deadline(long timeoutMs) {
        if (retrying) {
            return retryDeadlineMs;
        }
        return timeoutMs == 0 ? BlockingState.NO_DEADLINE : saturated(env.monotonicMs(), timeoutMs);
    }

    private static long saturated(long nowMs, long timeoutMs) {
        return timeoutMs > Long.MAX_VALUE - 1 - nowMs ? BlockingState.NO_DEADLINE : nowMs + timeoutMs;
    }

    void park(Connection client, long timeoutMs, @Nullable Runnable onTimeout, @Nullable Runnable onEnd) {
        long deadline = timeoutMs == 0 ? BlockingState.NO_DEADLINE : saturated(env.monotonicMs(), timeoutMs);
        BlockingState state = new BlockingState(BlockingState.Cause.PARKED, client, deadline, nextSequence++);
        state.onTimeout = onTimeout;
        state.onEnd = onEnd;
        block(state);
    }

    /** Postpones a request until a pause ends. {@code unread} is true if Redis would read the request only then. */
    void postpone(Connection client, Command command, Args args, boolean unread) {
        onDisruption();
        blockForRetry(BlockingState.Cause.PAUSE, client, command, args, unread);
    }

    /** Postpones a request until {@link #onReplyMemoryAvailable}. */
    void awaitReplyMemory(Connection client, Command command, Args args) {
        blockForRetry(BlockingState.Cause.REPLY_MEMORY, client, command, args, false);
    }

    /** Postpones a request that has changed nothing until {@link #onModuleReady}. Requires a call that may block. */
    public CallOutcome awaitModule(EngineCall call) {
        blockForRetry(
                BlockingState.Cause.MODULE,
                call.connection(),
                call.command(),
                call.args().detach(),
                false);
        return Outcomes.WAITING;
    }

    private void blockForRetry(
            BlockingState.Cause cause, Connection client, Command command, Args args, boolean unread) {
        BlockingState state = new BlockingState(cause, client, BlockingState.NO_DEADLINE, nextSequence++);
        state.command = command;
        state.args = args;
        state.unread = unread;
        block(state);
    }

    /** Delays a request because of the given rules. */
    void delay(Connection client, @Nullable Command command, Args args, List<RequestRule> delays, long durationMs) {
        BlockingState state = new BlockingState(
                BlockingState.Cause.DELAY, client, saturated(env.monotonicMs(), durationMs), nextSequence++);
        state.command = command;
        state.args = args.detach();
        state.delays = delays;
        block(state);
    }

    /** Retries a client that is blocked on keys after a delay, unless it times out first. */
    void retryAfter(Connection client, long delayMs) {
        BlockingState state = client.blocking;
        long atMs = saturated(env.monotonicMs(), delayMs);
        if (state != null && atMs < state.deadlineMs) {
            shortenWait(state, state.deadlineMs - atMs);
        }
    }

    /** Starts the timeout of a parked client again. */
    public void restartTimeout(Connection client, long timeoutMs) {
        BlockingState state = client.blocking;
        if (state != null) {
            shortenWait(state, state.deadlineMs - saturated(env.monotonicMs(), timeoutMs));
        }
    }

    void shortenWait(BlockingState state, long byMs) {
        deadlines.remove(state);
        state.deadlineMs -= byMs;
        deadlines.add(state);
        schedule();
    }

    private void block(BlockingState state) {
        assert state.client.blocking == null : state.client;
        state.client.blocking = state;
        noKeyClients += state.unblockOnNoKey ? 1 : 0;
        try {
            for (KeyName name : state.keys) {
                queues.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(state.client);
            }
            registration.setEnabled(noKeyClients > 0);
            blocked.put(state.client.id(), state);
            if (state.deadlineMs != BlockingState.NO_DEADLINE) {
                deadlines.add(state);
                schedule();
            }
        } catch (OutOfMemoryError e) {
            env.memory().await();
            end(state.client); // a partially registered client would block for ever
            throw e;
        }
    }

    // ---- unblocking

    /** Writes the reply of a parked client and unblocks it. Does nothing if the client is no longer parked. */
    public void resume(Connection client, Consumer<Reply> reply) {
        resume(client, false, reply);
    }

    /**
     * Resumes like {@link #resume(Connection, Consumer)}.
     *
     * @param errorCounted true if an error reply is already in the statistics
     */
    public void resume(Connection client, boolean errorCounted, Consumer<Reply> reply) {
        BlockingState state = client.blocking;
        if (state == null || state.cause != BlockingState.Cause.PARKED) {
            return;
        }
        state.errorCounted = errorCounted;
        end(client);
        dispatcher.replyToBlocked(state, () -> reply.accept(new Reply(client.out)));
    }

    /** Unblocks a parked client with the last part of its command, which must not write. */
    public void resumeCall(Connection client, Consumer<Call> rest) {
        BlockingState state = client.blocking;
        if (state != null && state.cause == BlockingState.Cause.PARKED) {
            env.time().update();
            end(client);
            dispatcher.replyToBlocked(state, () -> dispatcher.continueCall(state, rest));
        }
    }

    /** Unblocks a client. Its buffered requests run at the end of the iteration. */
    void end(Connection client) {
        BlockingState state = client.blocking;
        if (state == null) {
            return;
        }
        client.blocking = null;
        blocked.remove(client.id());
        noKeyClients -= state.unblockOnNoKey ? 1 : 0;
        if (state.deadlineMs != BlockingState.NO_DEADLINE) {
            deadlines.remove(state);
        }
        for (KeyName name : state.keys) {
            LinkedHashSet<Connection> queue = queues.get(name);
            if (queue != null) {
                queue.remove(client);
                if (queue.isEmpty()) {
                    queues.remove(name);
                }
            }
        }
        registration.setEnabled(noKeyClients > 0);
        if (state.onEnd != null) {
            state.onEnd.run();
        }
        if (client.closed) {
            onDisruption();
        } else {
            clients.scheduleResume(client);
        }
    }

    private void endWithError(Connection client, String error) {
        BlockingState state = client.blocking;
        assert state != null : client;
        end(client);
        client.unblocked = true;
        dispatcher.replyToBlocked(state, () -> client.out.error(error));
    }

    // ---- keys

    boolean hasNoBlockingKeys() {
        return queues.isEmpty();
    }

    /** Signals {@code XREADGROUP} clients when their stream is deleted or replaced. */
    @Override
    public void onChanged(Database db, byte[] key) {
        KeyEntry entry = db.find(key);
        if (entry == null || entry.type() != ValueType.STREAM) {
            signalKeyReady(db, key);
        }
    }

    /** Marks a key as ready, like Redis' {@code signalKeyAsReady}. Its clients are served after the current command. */
    void signalKeyReady(Database db, byte[] key) {
        KeyName name = new KeyName(db.index(), key);
        if (queues.containsKey(name) && !execution.isForked()) {
            ready.add(name);
        }
    }

    /** Marks all existing keys of the database that have blocked clients as ready. */
    void signalAll(Database db) {
        for (BlockingState state : blocked.values()) {
            for (KeyName name : state.keys) {
                if (name.database() == db.index() && db.find(name.key()) != null) {
                    ready.add(name);
                }
            }
        }
    }

    /** Marks keys as ready for clients that must be unblocked on deletion. */
    @Override
    public void beforeReplace(Database db, @Nullable Database replacement) {
        for (BlockingState state : blocked.values()) {
            for (KeyName name : state.keys) {
                if (state.unblockOnNoKey && name.database() == db.index() && db.find(name.key()) != null) {
                    ready.add(name);
                }
            }
        }
    }

    /** Stops or resumes serving the clients of ready keys, so that they see several commands as one change. */
    public void setHeld(boolean held) {
        this.held = held;
    }

    /** Retries the commands blocked on ready keys, until no key is ready. */
    void serve() {
        if (serving || held || ready.isEmpty() || execution.isSuspended()) {
            return;
        }
        serving = true;
        try {
            while (!ready.isEmpty()) {
                LinkedHashSet<KeyName> names = ready;
                ready = new LinkedHashSet<>();
                for (KeyName name : names) {
                    serve(name);
                }
            }
        } finally {
            serving = false;
        }
    }

    private void serve(KeyName name) {
        LinkedHashSet<Connection> queue = queues.get(name);
        if (queue == null) {
            return;
        }
        Connection first = queue.getFirst(); // it usually consumes the value, so avoid copying a long queue
        serve(first, find(name));
        if (queue.isEmpty() || (find(name) == null && noKeyClients == 0)) {
            return;
        }
        for (Connection client : new ArrayList<>(queue)) {
            KeyEntry entry = find(name);
            if (entry == null && noKeyClients == 0) {
                return;
            }
            if (client != first) {
                serve(client, entry);
            }
        }
    }

    /** Returns null for an expired key, without deleting it. */
    private @Nullable KeyEntry find(KeyName name) {
        KeyEntry entry = dataset.database(name.database()).find(name.key());
        return entry != null && expiry.isExpiredOnMaster(entry) ? null : entry;
    }

    private void serve(Connection client, @Nullable KeyEntry entry) {
        BlockingState state = client.blocking;
        if (state != null
                && state.cause == BlockingState.Cause.KEYS
                && (state.unblockOnNoKey || entry != null && entry.type() == state.type)) {
            readersOfDeletedKeys += entry == null ? 1 : 0;
            retry(state);
        }
    }

    /** Returns the number of {@code XREADGROUP} clients that were unblocked because their stream was deleted. */
    public long readersOfDeletedKeys() {
        return readersOfDeletedKeys;
    }

    private void retry(BlockingState state) {
        Args args = state.args;
        assert args != null;
        execution.startBatch(); // the command that made the key ready may have been slow
        end(state.client);
        retryDeadlineMs = state.timeoutAtMs;
        retrying = true;
        try {
            dispatcher.retry(state, args);
            BlockingState next = state.client.blocking;
            if (next != null) {
                next.argsAfterReset = state.argsAfterReset; // the retry arguments no longer contain $
            }
        } catch (OutOfMemoryError e) {
            clients.onOutOfMemory(state.client, e); // otherwise the client would never get a reply
        } finally {
            retrying = false;
        }
    }

    // ---- timeouts

    private void schedule() {
        if (deadlines.isEmpty()) {
            return; // a leftover timer is harmless
        }
        long deadlineMs = deadlines.first().deadlineMs;
        if (timer != null && timerAtMs <= deadlineMs) {
            return;
        }
        long soonestMs = execution.isSuspended() ? SUSPENDED_POLL_MS : 0;
        Timers.Timer newTimer =
                env.timers().after(Math.max(soonestMs, env.time().delayUntilMs(deadlineMs)), this::onDeadline);
        if (timer != null) {
            timer.cancel(); // only after the new timer has been allocated
        }
        timerAtMs = deadlineMs;
        timer = newTimer;
    }

    private void onDeadline() {
        timer = null;
        serve(); // serve ready keys before their clients time out
        env.time().update();
        long passedMs = env.time().passedMs();
        for (BlockingState state = nextTimedOut(passedMs); state != null; state = nextTimedOut(passedMs)) {
            if (state.cause == BlockingState.Cause.KEYS && state.deadlineMs < state.timeoutAtMs) {
                retry(state);
            } else {
                timeOut(state.client);
            }
        }
        schedule();
    }

    /**
     * Returns the next client that has timed out. While a command is suspended only injected delays end, because the
     * command may still serve the other clients.
     */
    private @Nullable BlockingState nextTimedOut(long passedMs) {
        boolean suspended = execution.isSuspended();
        for (BlockingState state : deadlines) {
            if (state.deadlineMs > passedMs) {
                return null;
            } else if (!suspended || state.cause == BlockingState.Cause.DELAY) {
                return state;
            }
        }
        return null;
    }

    private void timeOut(Connection client) {
        BlockingState state = client.blocking;
        assert state != null;
        end(client);
        if (state.cause == BlockingState.Cause.DELAY) {
            client.delayed = true;
            client.postponed = state.args;
            return;
        }
        Runnable reply = state.cause == BlockingState.Cause.PARKED ? state.onTimeout : client.out::nullArray;
        dispatcher.replyToBlocked(state, reply == null ? () -> {} : reply);
    }

    // ---- external events

    /** Moves each {@code XREAD} from {@code $} to the end of its stream, after a cleanup has replaced the data. */
    public void onDataReset() {
        moveReaders(dataset, 0);
    }

    /**
     * Moves each {@code XREAD} from {@code $} to the end of its stream on the master, whose data a cleanup has just
     * replaced, and holds the clients. When this replica has that data, it can also have later entries.
     *
     * @return the action that ends the hold, and moves the reads that have blocked during it
     */
    public Runnable holdUntilReplicated(Dataset master) {
        moveReaders(master, 0);
        held = true;
        long firstUnmoved = nextSequence;
        return () -> {
            moveReaders(dataset, firstUnmoved);
            held = false;
        };
    }

    private void moveReaders(Dataset data, long firstSequence) {
        for (BlockingState state : blocked.values()) {
            if (state.argsAfterReset != null && state.sequence >= firstSequence) {
                state.args = state.argsAfterReset.apply(data.database(state.client.session.database()));
            }
        }
    }

    /** Implements {@code CLIENT UNBLOCK}. Returns false if the client is not in a wait that can be cancelled. */
    public boolean unblock(Connection client, boolean withError) {
        BlockingState state = client.blocking;
        if (state == null
                || state.cause.precedesCommand()
                || (state.cause == BlockingState.Cause.PARKED && state.onTimeout == null)) {
            return false;
        }
        if (withError) {
            endWithError(client, BY_COMMAND);
        } else {
            timeOut(client);
            client.unblocked = true;
        }
        return true;
    }

    /**
     * Unblocks clients with an error and closes them after a role change. Postponed clients and the client of a
     * suspended script are exempt.
     *
     * @param redirect if not null, returns the error for a client that is blocked on keys and accepts redirects. Such a
     *     client stays open, and stays blocked if it only reads and has sent {@code READONLY}.
     */
    public void onRoleChanged(@Nullable Function<Connection, String> redirect) {
        for (BlockingState state : new ArrayList<>(blocked.values())) {
            Session session = state.client.session;
            if (redirect != null && state.cause == BlockingState.Cause.KEYS && session.followsRedirects()) {
                if (!session.readOnly() || state.command == null || state.command.has(CommandFlag.WRITE)) {
                    endWithError(state.client, redirect.apply(state.client));
                }
            } else if (!state.cause.precedesCommand() && !execution.isSuspendedFor(state.client)) {
                endWithError(state.client, ROLE_CHANGED);
                state.client.closeAfterReply();
            }
        }
    }

    public void onRoleChanged() {
        onRoleChanged(null);
    }

    /** Schedules paused clients to retry at the end of the iteration. */
    void onPauseEnded() {
        scheduleRetries(BlockingState.Cause.PAUSE);
    }

    /** Schedules the clients that wait for a module to retry at the end of the iteration. */
    public void onModuleReady() {
        scheduleRetries(BlockingState.Cause.MODULE);
    }

    private void scheduleRetries(BlockingState.Cause cause) {
        for (BlockingState state : new ArrayList<>(blocked.values())) {
            if (state.cause == cause) {
                scheduleRetry(state);
            }
        }
    }

    void scheduleRetry(BlockingState state) {
        end(state.client);
        state.client.postponed = state.args;
        state.client.unread = state.unread;
    }

    /** Schedules a client that waits for reply memory to retry at the end of the iteration. */
    void onReplyMemoryAvailable(Connection client) {
        BlockingState state = client.blocking;
        assert state != null && state.cause == BlockingState.Cause.REPLY_MEMORY : client;
        scheduleRetry(state);
    }

    /** Unblocks clients with a cluster error if this node no longer serves their keys. */
    void checkRedirects(Redirects redirects) {
        for (BlockingState state : new ArrayList<>(blocked.values())) {
            if (state.cause == BlockingState.Cause.KEYS && state.client.blocking == state) {
                String error = redirects.checkBlocked(state.client);
                if (error != null) {
                    endWithError(state.client, error);
                }
            }
        }
    }

    /** Returns the blocked clients in the order in which they blocked. */
    Collection<BlockingState> all() {
        return blocked.values();
    }

    /** Returns the number of blocked clients, including postponed ones. */
    public int count() {
        return blocked.size();
    }

    /** Records that the commands which block from now on can have been delayed or resent; see {@link Polls}. */
    void onDisruption() {
        firstLateSequence = Math.min(firstLateSequence, nextSequence);
    }

    public int countWithDeadline() {
        return deadlines.size();
    }

    /** Returns the number of keys with a client that must be unblocked on deletion. */
    public int blockingKeysOnNoKey() {
        Set<KeyName> keys = new HashSet<>(); // never iterated
        for (BlockingState state : blocked.values()) {
            if (state.unblockOnNoKey) {
                keys.addAll(List.of(state.keys));
            }
        }
        return keys.size();
    }

    public int blockingKeys() {
        return queues.size();
    }

    /** Returns the keys on which the client is blocked. */
    public List<byte[]> keysOf(Connection client) {
        List<byte[]> keys = new ArrayList<>();
        if (client.blocking != null) {
            for (KeyName name : client.blocking.keys) {
                keys.add(name.key());
            }
        }
        return keys;
    }

    void close() {
        Timers.cancel(timer);
        timer = null;
    }
}
