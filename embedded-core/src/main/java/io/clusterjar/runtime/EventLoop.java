package io.clusterjar.runtime;

import io.clusterjar.base.Fifo;
import io.clusterjar.net.tcp.Poller;
import io.clusterjar.net.virtual.Lane;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jctools.queues.varhandle.MpscUnboundedVarHandleArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * One loop: its nodes, their timers, what other loops and threads send, and the sockets. It owns no thread: a live
 * world pumps it on one, a stepped world on the caller's, and an advance of time pumps all loops on one thread while
 * the others stand still.
 */
final class EventLoop implements Lane {
    /** How often one turn waits for memory, which takes a second, before what needs it fails. */
    private static final int MAX_RESTS_A_TURN = 100;

    private static final int INBOX_CHUNK = 256;
    private static final long TRACE_PRIME = 0x9E3779B97F4A7C15L;
    /** The nodes of a cluster have much to say at the same moments: what some say is heard before others speak. */
    private static final int MAX_TIMERS_A_TURN = 8;

    private static final int MIN_TRACED_IN_STRIPES = 256;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle NOW_NS = Fields.handle(MethodHandles.lookup(), "nowNs", long.class);

    final int index;
    final @Nullable Poller poller;
    final Lease lease = new Lease();
    final List<NodeHost> hosts = new ArrayList<>();
    final PendingSlices slices = new PendingSlices();

    private final ClusterTime time;
    private final Trouble trouble;
    private final MpscUnboundedVarHandleArrayQueue<Runnable> inbox =
            new MpscUnboundedVarHandleArrayQueue<>(INBOX_CHUNK);
    private final Fifo<Runnable> ready = new Fifo<>();
    private final TimerHeap timers = new TimerHeap();
    private final BufferPool buffers = new BufferPool();
    private ArrayList<NodeHost> touched = new ArrayList<>();
    private ArrayList<NodeHost> ending = new ArrayList<>();
    /**
     * Nodes that have failed and are to end: linked by themselves, for what failed for want of memory must end without.
     */
    private @Nullable NodeHost firstDoomed;

    /** Null where loops are stepped: what happens there must not depend on the heap. */
    private final @Nullable Reserve reserve;

    private boolean shortOfMemory;
    private int rests;
    private volatile boolean sleeping;
    private volatile long nowNs;
    private volatile long turns;
    private final boolean traced;
    private long traceHash;
    private boolean inTurn;
    private long deadlineBeforeVisitNs;

    /** Hears of tasks that failed and belong to no node. */
    interface Trouble {
        void onTaskFailed(EventLoop loop, Throwable failure);
    }

    EventLoop(int index, ClusterTime time, @Nullable Poller poller, Trouble trouble) {
        this.trouble = trouble;
        this.index = index;
        this.time = time;
        this.poller = poller;
        this.traced = poller == null;
        this.reserve = poller == null ? null : new Reserve();
        this.nowNs = time.nowNs();
    }

    @Override
    public long nowNs() {
        return nowNs;
    }

    void readTime() {
        long read = time.nowNs();
        time.follow(read);
        if (read > nowNs) {
            NOW_NS.setRelease(this, read); // who reads it elsewhere need not see it at once
        }
    }

    /** What happened on this loop, as one number; only where it is stepped. */
    long traceHash() {
        return traceHash;
    }

    /** Something happened to the party of this number. */
    void trace(int ordinal) {
        if (traced) {
            traceHash = mixed(traceHash, nowNs ^ (long) ordinal << 48);
        }
    }

    @Override
    public void trace(byte[] bytes, int lengthBytes) {
        if (!traced) {
            return;
        }
        long hash = traceHash ^ lengthBytes;
        int at = 0;
        if (lengthBytes >= MIN_TRACED_IN_STRIPES) {
            // Four sums that do not wait for each other: most of what is traced is gossip of large clusters.
            long a = hash;
            long b = ~hash;
            long c = hash >>> 1;
            long d = hash << 1;
            for (; at + 4 * Long.BYTES <= lengthBytes; at += 4 * Long.BYTES) {
                a = mixed(a, (long) LONGS.get(bytes, at));
                b = mixed(b, (long) LONGS.get(bytes, at + Long.BYTES));
                c = mixed(c, (long) LONGS.get(bytes, at + 2 * Long.BYTES));
                d = mixed(d, (long) LONGS.get(bytes, at + 3 * Long.BYTES));
            }
            hash = mixed(mixed(mixed(a, b), c), d);
        }
        for (; at + Long.BYTES <= lengthBytes; at += Long.BYTES) {
            hash = mixed(hash, (long) LONGS.get(bytes, at));
        }
        for (; at < lengthBytes; at++) {
            hash = mixed(hash, bytes[at]);
        }
        traceHash = hash;
    }

    private static long mixed(long hash, long value) {
        return (Long.rotateLeft(hash, 23) ^ value) * TRACE_PRIME;
    }

    /** Turns so far; an idle loop does not count on. Any thread. */
    long turns() {
        return turns;
    }

    boolean isInTurn() {
        return inTurn;
    }

    /** Hands a task over from any thread. */
    void post(Runnable task) {
        inbox.offer(task);
        if (sleeping && poller != null) {
            poller.wakeup();
        }
    }

    /** Hands over what somebody on the loop waits for: when there is no memory for it now, it waits until there is. */
    void postSurely(Runnable task) {
        while (true) {
            try {
                post(task);
                return;
            } catch (OutOfMemoryError e) {
                Reserve.rest();
            }
        }
    }

    void wakeup() {
        if (poller != null) {
            poller.wakeup();
        }
    }

    @Override
    public void hand(Lane receiver, Runnable task) {
        try {
            pass((EventLoop) receiver, task);
        } catch (OutOfMemoryError e) { // nothing has changed: a queue makes room first
            awaitMemory();
            pass((EventLoop) receiver, task);
        }
    }

    private void pass(EventLoop receiver, Runnable task) {
        if (receiver == this) {
            ready.add(task);
        } else {
            receiver.post(task);
        }
    }

    @Override
    public Scheduled schedule(long atNs, Runnable task) {
        try {
            return timers.add(new Scheduled(timers, null, 0, atNs, task));
        } catch (OutOfMemoryError e) {
            awaitMemory();
            return timers.add(new Scheduled(timers, null, 0, atNs, task));
        }
    }

    Scheduled schedule(NodeHost host, long localNs, long atNs, Runnable task) {
        return timers.add(new Scheduled(timers, host, localNs, atNs, task));
    }

    @Override
    public void awaitMemory() {
        if (poller != null) {
            poller.memory().await();
        }
    }

    @Override
    public byte[] buffer(int minimumBytes) {
        try {
            return buffers.take(minimumBytes);
        } catch (OutOfMemoryError e) {
            awaitMemory();
            return buffers.take(minimumBytes);
        }
    }

    @Override
    public void recycle(byte[] buffer) {
        buffers.give(buffer);
    }

    /** A node lives here from now on. Makes room for what each may need, so that a turn needs no memory to end. */
    void admit(NodeHost host) {
        hosts.add(host);
        touched.ensureCapacity(hosts.size() * 2);
        ending.ensureCapacity(hosts.size() * 2);
    }

    void touch(NodeHost host) {
        touched.add(host);
    }

    long nextDeadlineNs() {
        return timers.nextNs();
    }

    boolean hasWork() {
        return !inbox.isEmpty() || !ready.isEmpty() || !touched.isEmpty() || firstDoomed != null || !slices.isEmpty();
    }

    /** One turn over everything but sockets; returns how much was done. */
    int turn() {
        shortOfMemory = false;
        rests = 0;
        readTime();
        return rest();
    }

    /** One turn that begins with the sockets. */
    int turnWithSockets() {
        slices.makeDue(nowNs);
        int sockets = pollSockets();
        return sockets + turn();
    }

    int pollSockets() {
        if (poller == null) {
            return 0;
        }
        inTurn = true;
        try {
            if (!hasMemory() || !poller.selectNow()) {
                return 0;
            }
            readTime(); // after what comes in now was sent, as its sender's clock shows
            return poller.handleReady();
        } catch (Throwable e) {
            trouble.onTaskFailed(this, e);
            return 1;
        } finally {
            inTurn = false;
        }
    }

    private int rest() {
        inTurn = true;
        int work = 0;
        try {
            Runnable task;
            for (int limit = inbox.size(); limit > 0 && hasMemory() && (task = inbox.poll()) != null; limit--) {
                run(task);
                work++;
            }
            work += runTimers();
            for (int limit = ready.size(); limit > 0 && hasMemory(); limit--) {
                run(ready.remove());
                work++;
            }
            work += endTurns();
            if (firstDoomed != null) {
                buryDoomed();
                work++;
            }
        } finally {
            inTurn = false;
        }
        if (work > 0) {
            countTurn();
        }
        return work;
    }

    private int runTimers() {
        int ran = 0;
        long sequenceLimit = timers.sequence();
        Scheduled timer;
        while (ran < MAX_TIMERS_A_TURN
                && timers.nextNs() <= nowNs
                && hasMemory()
                && (timer = timers.pollDue(nowNs, sequenceLimit)) != null) {
            try {
                timer.run();
            } catch (Throwable e) {
                trouble.onTaskFailed(this, e);
            }
            ran++;
        }
        return ran;
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            trouble.onTaskFailed(this, e);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time counts; others only read
    private void countTurn() {
        turns++;
    }

    private int endTurns() {
        int ended = 0;
        while (!touched.isEmpty() && hasMemory()) {
            ArrayList<NodeHost> batch = touched;
            touched = ending;
            ending = batch;
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).endTurn();
            }
            ended += batch.size();
            batch.clear();
        }
        return ended;
    }

    // ---- nodes that failed

    /** All nodes of this loop fail, for what went wrong belongs to none of them. Needs no memory. */
    void failAll(Throwable cause) {
        for (int i = 0; i < hosts.size(); i++) {
            hosts.get(i).failed(cause);
        }
    }

    /** A node has failed: it ends at the end of the turn. Needs no memory. */
    void doom(NodeHost host) {
        host.nextDoomed = firstDoomed;
        firstDoomed = host;
    }

    private void buryDoomed() {
        boolean fails = false;
        while (firstDoomed != null && !fails) {
            NodeHost host = firstDoomed;
            firstDoomed = host.nextDoomed;
            try {
                host.bury();
            } catch (OutOfMemoryError e) {
                doom(host); // not even enough to end it: it is tried again
                fails = true;
                shortOfMemory = true;
            }
        }
    }

    /**
     * Whether there is so little memory that nothing can begin, or end: a moment's rest does more than another attempt.
     */
    boolean isShortOfMemory() {
        return shortOfMemory;
    }

    /**
     * There was none for what a node cannot be without, such as its next timer: all stand still for a moment, and it is
     * tried again. Throws {@code error} when that has been in vain for too long.
     */
    void awaitMemory(OutOfMemoryError error) {
        if (reserve == null || rests == MAX_RESTS_A_TURN) {
            throw error;
        }
        rests++;
        Reserve.rest();
    }

    /** Whether there is memory to begin something. Where there is none, all stays as it is until there is. */
    private boolean hasMemory() {
        if (reserve == null || reserve.isThere()) {
            return true;
        }
        shortOfMemory = true;
        return false;
    }

    /** Waits in the selector until something happens, then handles the sockets that are ready. */
    int sleep() {
        Poller sockets = Objects.requireNonNull(poller);
        sleeping = true;
        try {
            if (hasWork()) {
                return 0;
            }
            long timeoutMs = time.realMsUntil(timers.nextNs());
            if (timeoutMs == 0) {
                return 0;
            }
            lease.release();
            try {
                sockets.await(timeoutMs == Long.MAX_VALUE ? 0 : timeoutMs);
            } finally {
                lease.acquire();
            }
        } finally {
            sleeping = false;
        }
        readTime();
        inTurn = true;
        try {
            return hasMemory() ? sockets.handleReady() : sockets.forgetReady();
        } catch (Throwable e) {
            trouble.onTaskFailed(this, e);
            return 1;
        } finally {
            inTurn = false;
        }
    }

    /** A guest has come in while this loop sleeps. */
    void beginVisit() {
        readTime();
        deadlineBeforeVisitNs = timers.nextNs();
    }

    /** The guest leaves; the loop is woken when it has something to do that it does not know of. */
    void endVisit() {
        boolean wake = hasWork() || timers.nextNs() < deadlineBeforeVisitNs;
        lease.leave();
        if (wake) {
            wakeup();
        }
    }

    void forget(NodeHost host) {
        timers.removeIf(timer -> timer.host == host);
    }

    /** The host's clock changed its pace: its timers move. */
    void rebase(NodeHost host) {
        for (Scheduled timer : timers.snapshot()) {
            if (timer.host == host) {
                timer.atNs = host.clock().baseNs(timer.localNs);
            }
        }
        timers.reorder();
    }

    /** Takes what was posted and never run; after the end of the world. */
    void drain(Consumer<Runnable> abandoned) {
        Runnable task;
        while ((task = inbox.poll()) != null) {
            abandoned.accept(task);
        }
        ready.clear();
        touched.clear();
        timers.removeIf(timer -> true);
    }
}
