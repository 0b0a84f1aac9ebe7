package io.clusterjar.engine;

import io.clusterjar.command.Reply;
import io.clusterjar.engine.keys.KeyEvents;
import io.clusterjar.engine.keys.KeyListener;
import io.clusterjar.engine.keys.KeyName;
import io.clusterjar.protocol.Args;
import io.clusterjar.requests.Trap;
import io.clusterjar.store.Database;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.ValueType;
import io.clusterjar.time.Timers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The blocked clients of one node, like Redis' {@code blocked.c}. Clients blocked on keys are served in FIFO order by
 * retrying their command once a key has the right type. Other clients wait until they are resumed. All deadlines share
 * one timer.
 *
 * <p>A client whose retry blocks again moves to the end of the queue. Retries therefore happen only when they would in
 * Redis: a key is added, a stream gets an entry, or a consumer group is deleted.
 */
public final class Waiters implements KeyListener {
    static final String ROLE_CHANGED =
            "UNBLOCKED force unblock from blocking operation, instance state changed " + "(master -> replica?)";
    static final String BY_COMMAND = "UNBLOCKED client unblocked via CLIENT UNBLOCK";

    /** Polling interval for timeouts that are deferred by a suspended command. */
    private static final long HALF_DONE_MS = 10;

    private final Engine engine;
    private final KeyEvents.Ear ear;
    private final Map<KeyName, LinkedHashSet<Connection>> queues = new HashMap<>(); // never iterated
    private final LinkedHashMap<Long, Blocking> blocked = new LinkedHashMap<>();
    private final TreeSet<Blocking> deadlines = new TreeSet<>(
            Comparator.<Blocking>comparingLong(wait -> wait.deadlineMs).thenComparingLong(wait -> wait.order));
    private LinkedHashSet<KeyName> ready = new LinkedHashSet<>();
    private Timers.@Nullable Timer timer;
    private long timerAtMs;
    private long nextOrder;
    private boolean serving;
    /** The deadline of the command being retried. It is kept if the command blocks again. */
    private long keptDeadlineMs;

    private boolean repeating;
    /** Number of clients that must be unblocked when a key is deleted. */
    private int waitingForGone;

    Waiters(Engine engine) {
        this.engine = engine;
        ear = engine.addKeyListener(this);
    }

    // ---- blocking

    void waitForKeys(
            Connection client,
            Command command,
            Args args,
            int first,
            int last,
            ValueType type,
            long timeoutMs,
            boolean whenGone) {
        Blocking wait = new Blocking(Blocking.Cause.KEYS, client, deadline(timeoutMs), nextOrder++);
        wait.command = command;
        wait.args = args;
        wait.type = type;
        wait.whenGone = whenGone;
        LinkedHashSet<KeyName> names = new LinkedHashSet<>();
        for (int word = first; word <= last; word++) {
            names.add(new KeyName(client.session.database(), args.copy(word)));
        }
        wait.keys = names.toArray(new KeyName[0]);
        begin(wait);
    }

    private long deadline(long timeoutMs) {
        if (repeating) {
            return keptDeadlineMs;
        }
        return timeoutMs == 0 ? Blocking.FOR_EVER : saturated(engine.monotonicMs(), timeoutMs);
    }

    private static long saturated(long nowMs, long timeoutMs) {
        return timeoutMs > Long.MAX_VALUE - 1 - nowMs ? Blocking.FOR_EVER : nowMs + timeoutMs;
    }

    void park(Connection client, long timeoutMs, @Nullable Runnable onTimeout, @Nullable Runnable onEnd) {
        long deadline = timeoutMs == 0 ? Blocking.FOR_EVER : saturated(engine.monotonicMs(), timeoutMs);
        Blocking wait = new Blocking(Blocking.Cause.PARKED, client, deadline, nextOrder++);
        wait.onTimeout = onTimeout;
        wait.onEnd = onEnd;
        begin(wait);
    }

    /** Postpones a request until a pause ends. {@code unread} is true if Redis would read the request only then. */
    void postpone(Connection client, Command command, Args args, boolean unread) {
        waitToTryAgain(Blocking.Cause.PAUSE, client, command, args, unread);
    }

    /** Postpones a request until {@link #roomFound}. */
    void awaitRoom(Connection client, Command command, Args args) {
        waitToTryAgain(Blocking.Cause.ROOM, client, command, args, false);
    }

    private void waitToTryAgain(Blocking.Cause cause, Connection client, Command command, Args args, boolean unread) {
        Blocking wait = new Blocking(cause, client, Blocking.FOR_EVER, nextOrder++);
        wait.command = command;
        wait.args = args;
        wait.unread = unread;
        begin(wait);
    }

    /** Delays a request because of the given rules. */
    void delay(Connection client, @Nullable Command command, Args args, List<Trap> delays, long durationMs) {
        Blocking wait =
                new Blocking(Blocking.Cause.DELAY, client, saturated(engine.monotonicMs(), durationMs), nextOrder++);
        wait.command = command;
        wait.args = args.detach();
        wait.delays = delays;
        begin(wait);
    }

    void waitLess(Blocking wait, long byMs) {
        deadlines.remove(wait);
        wait.deadlineMs -= byMs;
        deadlines.add(wait);
        schedule();
    }

    private void begin(Blocking wait) {
        assert wait.client.blocking == null : wait.client;
        wait.client.blocking = wait;
        waitingForGone += wait.whenGone ? 1 : 0;
        try {
            for (KeyName name : wait.keys) {
                queues.computeIfAbsent(name, none -> new LinkedHashSet<>()).add(wait.client);
            }
            ear.listen(waitingForGone > 0);
            blocked.put(wait.client.id(), wait);
            if (wait.deadlineMs != Blocking.FOR_EVER) {
                deadlines.add(wait);
                schedule();
            }
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            end(wait.client); // a partially registered client would block for ever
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
     * @param errorIsCounted true if an error reply is already in the statistics
     */
    public void resume(Connection client, boolean errorIsCounted, Consumer<Reply> reply) {
        Blocking wait = client.blocking;
        if (wait == null || wait.cause != Blocking.Cause.PARKED) {
            return;
        }
        wait.errorIsCounted = errorIsCounted;
        end(client);
        engine.dispatcher().answerLate(wait, () -> reply.accept(new Reply(client.out)));
    }

    /** Unblocks a client. Its buffered requests run at the end of the iteration. */
    void end(Connection client) {
        Blocking wait = client.blocking;
        if (wait == null) {
            return;
        }
        client.blocking = null;
        blocked.remove(client.id());
        waitingForGone -= wait.whenGone ? 1 : 0;
        if (wait.deadlineMs != Blocking.FOR_EVER) {
            deadlines.remove(wait);
        }
        for (KeyName name : wait.keys) {
            LinkedHashSet<Connection> queue = queues.get(name);
            if (queue != null) {
                queue.remove(client);
                if (queue.isEmpty()) {
                    queues.remove(name);
                }
            }
        }
        ear.listen(waitingForGone > 0);
        if (wait.onEnd != null) {
            wait.onEnd.run();
        }
        if (!client.closed) {
            engine.clients().resumable(client);
        }
    }

    private void endWithError(Connection client, String error) {
        Blocking wait = client.blocking;
        assert wait != null : client;
        end(client);
        client.unblocked = true;
        engine.dispatcher().answerLate(wait, () -> client.out.error(error));
    }

    // ---- keys

    boolean noKeys() {
        return queues.isEmpty();
    }

    /** Signals {@code XREADGROUP} clients when their stream is deleted or replaced. */
    @Override
    public void changed(Database db, byte[] key) {
        KeyEntry entry = db.find(key);
        if (entry == null || entry.type() != ValueType.STREAM) {
            awaken(db, key);
        }
    }

    /** Marks a key as ready, like Redis' {@code signalKeyAsReady}. Its clients are served after the current command. */
    void awaken(Database db, byte[] key) {
        KeyName name = new KeyName(db.index(), key);
        if (queues.containsKey(name) && !engine.innerCalls().isForked()) {
            ready.add(name);
        }
    }

    /** Marks all existing keys of the database that have blocked clients as ready. */
    void signalAll(Database db) {
        for (Blocking wait : blocked.values()) {
            for (KeyName name : wait.keys) {
                if (name.database() == db.index() && db.find(name.key()) != null) {
                    ready.add(name);
                }
            }
        }
    }

    /** Marks keys as ready for clients that must be unblocked on deletion. */
    @Override
    public void replacing(Database db, @Nullable Database replacement) {
        for (Blocking wait : blocked.values()) {
            for (KeyName name : wait.keys) {
                if (wait.whenGone && name.database() == db.index() && db.find(name.key()) != null) {
                    ready.add(name);
                }
            }
        }
    }

    /** Retries the commands blocked on ready keys, until no key is ready. */
    void serve() {
        if (serving || ready.isEmpty() || engine.innerCalls().isSuspended()) {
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
        Connection first = queue.iterator().next(); // it usually consumes the value, so avoid copying a long queue
        serve(first, find(name));
        if (queue.isEmpty() || (find(name) == null && waitingForGone == 0)) {
            return;
        }
        for (Connection client : new ArrayList<>(queue)) {
            KeyEntry entry = find(name);
            if (entry == null && waitingForGone == 0) {
                return;
            }
            if (client != first) {
                serve(client, entry);
            }
        }
    }

    /** Returns null for an expired key, without deleting it. */
    private @Nullable KeyEntry find(KeyName name) {
        KeyEntry entry = engine.database(name.database()).find(name.key());
        return entry != null && engine.expiry().isPast(entry) ? null : entry;
    }

    private void serve(Connection client, @Nullable KeyEntry entry) {
        Blocking wait = client.blocking;
        if (wait != null
                && wait.cause == Blocking.Cause.KEYS
                && (wait.whenGone || entry != null && entry.type() == wait.type)) {
            again(wait);
        }
    }

    private void again(Blocking wait) {
        Args args = wait.args;
        assert args != null;
        engine.startBatch(); // the command that made the key ready may have been slow
        end(wait.client);
        keptDeadlineMs = wait.deadlineMs;
        repeating = true;
        try {
            engine.dispatcher().processAgain(wait, args);
        } catch (OutOfMemoryError e) {
            engine.clients().starved(wait.client, e); // otherwise the client would never get a reply
        } finally {
            repeating = false;
        }
    }

    // ---- timeouts

    private void schedule() {
        if (deadlines.isEmpty()) {
            return; // a leftover timer is harmless
        }
        long at = deadlines.first().deadlineMs;
        if (timer != null && timerAtMs <= at) {
            return;
        }
        long soonestMs = engine.innerCalls().isSuspended() ? HALF_DONE_MS : 0;
        Timers.Timer sooner = engine.timers().after(Math.max(soonestMs, at - engine.monotonicMs()), this::onDeadline);
        if (timer != null) {
            timer.cancel(); // only after the new timer has been allocated
        }
        timerAtMs = at;
        timer = sooner;
    }

    private void onDeadline() {
        timer = null;
        serve(); // serve ready keys before their clients time out
        engine.time().read();
        long nowMs = engine.monotonicMs();
        for (Blocking wait = nextLate(nowMs); wait != null; wait = nextLate(nowMs)) {
            timeOut(wait.client);
        }
        schedule();
    }

    /**
     * Returns the next client that has timed out. While a command is suspended only injected delays end, because the
     * command may still serve the other clients.
     */
    private @Nullable Blocking nextLate(long nowMs) {
        boolean halfDone = engine.innerCalls().isSuspended();
        for (Blocking wait : deadlines) {
            if (wait.deadlineMs > nowMs) {
                return null;
            } else if (!halfDone || wait.cause == Blocking.Cause.DELAY) {
                return wait;
            }
        }
        return null;
    }

    private void timeOut(Connection client) {
        Blocking wait = client.blocking;
        assert wait != null;
        end(client);
        if (wait.cause == Blocking.Cause.DELAY) {
            client.delayed = true;
            client.held = wait.args;
            return;
        }
        Runnable reply = wait.cause == Blocking.Cause.PARKED ? wait.onTimeout : client.out::nullArray;
        engine.dispatcher().answerLate(wait, reply == null ? () -> {} : reply);
    }

    // ---- external events

    /** Implements {@code CLIENT UNBLOCK}. Returns false if the client is not in a wait that can be cancelled. */
    public boolean unblock(Connection client, boolean withError) {
        Blocking wait = client.blocking;
        if (wait == null
                || wait.cause.isBeforeTheCall()
                || (wait.cause == Blocking.Cause.PARKED && wait.onTimeout == null)) {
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
     */
    public void roleChanged() {
        for (Blocking wait : new ArrayList<>(blocked.values())) {
            if (!wait.cause.isBeforeTheCall() && !engine.innerCalls().isSuspendedFor(wait.client)) {
                endWithError(wait.client, ROLE_CHANGED);
                wait.client.closeAfterReply();
            }
        }
    }

    /** Schedules paused clients to retry at the end of the iteration. */
    void pauseEnded() {
        for (Blocking wait : new ArrayList<>(blocked.values())) {
            if (wait.cause == Blocking.Cause.PAUSE) {
                tryAgain(wait);
            }
        }
    }

    private void tryAgain(Blocking wait) {
        end(wait.client);
        wait.client.held = wait.args;
        wait.client.unread = wait.unread;
    }

    /** Schedules a client that waits for reply memory to retry at the end of the iteration. */
    void roomFound(Connection client) {
        Blocking wait = client.blocking;
        assert wait != null && wait.cause == Blocking.Cause.ROOM : client;
        tryAgain(wait);
    }

    /** Unblocks clients with a cluster error if this node no longer serves their keys. */
    void check(Redirects redirects) {
        for (Blocking wait : new ArrayList<>(blocked.values())) {
            if (wait.cause == Blocking.Cause.KEYS && wait.client.blocking == wait) {
                String error = redirects.checkWaiting(wait.client);
                if (error != null) {
                    endWithError(wait.client, error);
                }
            }
        }
    }

    /** Returns the blocked clients in the order in which they blocked. */
    Collection<Blocking> all() {
        return blocked.values();
    }

    /** Returns the number of blocked clients, including postponed ones. */
    public int blockedClients() {
        return blocked.size();
    }

    public int withDeadline() {
        return deadlines.size();
    }

    /** Returns the number of keys with a client that must be unblocked on deletion. */
    public int keysWaitedForWhenGone() {
        Set<KeyName> keys = new HashSet<>(); // never iterated
        for (Blocking wait : blocked.values()) {
            if (wait.whenGone) {
                keys.addAll(List.of(wait.keys));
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
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
