package io.clusterjar.runtime;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Fifo;
import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jctools.queues.atomic.MpscUnboundedAtomicArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * An event loop with its nodes, timers, task queues and sockets. It owns no thread. {@link RealTimeRuntime} runs it on
 * a dedicated thread and {@link VirtualTimeRuntime} on the caller's. A clock advance runs all loops on one thread.
 */
final class EventLoop implements NetworkLoop {
    /** Limits an iteration's waiting for memory to one second in total. The allocation then fails. */
    private static final int MAX_BACKOFFS_PER_ITERATION = 100;

    private static final int INBOX_CHUNK = 256;
    private static final long TRACE_PRIME = 0x9E3779B97F4A7C15L;
    /** Nodes often send at the same instant. The limit lets their messages be consumed before more timers fire. */
    private static final int MAX_TIMERS_PER_ITERATION = 8;

    private static final int MIN_TRACED_IN_STRIPES = 256;
    private static final VarHandle NOW_NS = VarHandles.find(MethodHandles.lookup(), "nowNs", long.class);
    private static final VarHandle DUE_NS = VarHandles.find(MethodHandles.lookup(), "dueNs", long.class);

    final int index;
    final @Nullable Poller poller;
    final LoopLease lease = new LoopLease();
    final List<NodeHost> hosts = new ArrayList<>();
    final PendingSlices slices = new PendingSlices();

    private final ClusterTime time;
    private final FailureHandler failureHandler;
    private final MpscUnboundedAtomicArrayQueue<Runnable> inbox = new MpscUnboundedAtomicArrayQueue<>(INBOX_CHUNK);
    private final Fifo<Runnable> ready = new Fifo<>();
    private final ReplicationInbox replication = new ReplicationInbox();
    private final TimerHeap timers = new TimerHeap();
    private final BufferPool buffers = new BufferPool();
    private ArrayList<NodeHost> dirty = new ArrayList<>();
    private ArrayList<NodeHost> ending = new ArrayList<>();
    /** Failed nodes awaiting termination. The list is intrusive, so that it works when the heap is full. */
    private @Nullable NodeHost firstFailed;

    /** Null in virtual time, where behaviour must not depend on the heap. */
    private final @Nullable MemoryReserve reserve;

    private boolean lowOnMemory;
    private int backoffs;
    private volatile boolean sleeping;
    private volatile long nowNs;
    private long skippedNs;
    /** The base time at which this loop should next read the clock, or {@link TimerHeap#NONE}. */
    private volatile long dueNs = TimerHeap.NONE;
    /** The value of {@link ClusterTime#epochNs} that the nodes have applied. */
    private long epochNs;
    /** The part of {@link StallDetector#totalNs} that the nodes have applied. */
    private long stalledNs;
    /** The part of {@link StallDetector#postponedNs} that the timers have applied. */
    private long postponedNs;

    private long nextStallCheckNs;
    private long observableEvents;
    private long runtimeTimersRun;
    private volatile long iterations;
    private final boolean traced;
    private long traceHash;
    private boolean inIteration;
    /** True if {@link #flushAndReplicate} has done work that the next iteration must report to waiting threads. */
    private boolean unreportedWork;

    private long deadlineBeforeCallNs;

    /** Receives the failures of tasks that belong to no node. */
    interface FailureHandler {
        void onTaskFailed(EventLoop loop, Throwable failure);
    }

    EventLoop(int index, ClusterTime time, @Nullable Poller poller, FailureHandler failureHandler) {
        this.failureHandler = failureHandler;
        this.index = index;
        this.time = time;
        this.poller = poller;
        this.traced = poller == null;
        this.reserve = poller == null ? null : new MemoryReserve();
        this.nowNs = time.nowNs();
        this.epochNs = time.epochNs();
    }

    @Override
    public long nowNs() {
        return nowNs - skippedNs;
    }

    @Override
    public long skippedNs() {
        return skippedNs;
    }

    /** Returns the base time of the current iteration. */
    long baseNs() {
        return nowNs;
    }

    long skipLimitNs() {
        return timers.skipLimitNs();
    }

    /** Follows a skip of base time. Called at a safepoint. */
    void onSkipped(long durationNs) {
        updateTime();
        skippedNs += durationNs;
        timers.postponeHeartbeats(durationNs);
    }

    /** Returns the number of socket events, and of the nodes' ordinary timers that have run. */
    long observableEvents() {
        return observableEvents;
    }

    /** Returns the number of observable timers that have run and belong to no node, such as scheduled faults. */
    long runtimeTimersRun() {
        return runtimeTimersRun;
    }

    void updateTime() {
        long read = time.nowNs();
        time.syncIfDue(read);
        long elapsedNs = Math.max(0, read - nowNs);
        if (elapsedNs > 0) {
            NOW_NS.setRelease(this, read); // other threads may see the new value late
        }
        if (poller != null) {
            followStalls(elapsedNs);
            followWallSteps();
        }
    }

    private void followStalls(long elapsedNs) {
        if (nowNs >= nextStallCheckNs) {
            nextStallCheckNs = nowNs + StallDetector.CHECK_INTERVAL_NS;
            time.stalls.check(nowNs);
        }
        DUE_NS.setRelease(this, nowNs);
        long delayNs = time.stalls.postponedNs() - postponedNs;
        if (delayNs > 0) {
            // Otherwise the crons of all nodes would be due together, and each sentinel would vote for itself.
            timers.onStalled(delayNs);
            postponedNs += delayNs;
        }
        // No more than has elapsed, so that heartbeat time never decreases. The rest follows later.
        long durationNs = Math.min(time.stalls.totalNs() - stalledNs, elapsedNs);
        stalledNs += durationNs;
        for (int i = 0; durationNs > 0 && i < hosts.size(); i++) {
            hosts.get(i).clock().onStalled(durationNs);
        }
    }

    private void followWallSteps() {
        long stepNs = time.epochNs() - epochNs;
        epochNs += stepNs;
        for (int i = 0; stepNs != 0 && time.stalls.isEnabled() && i < hosts.size(); i++) {
            hosts.get(i).clock().onStepped(stepNs);
        }
    }

    /** Returns the wall time at base time 0 for the current iteration. */
    long epochNs() {
        return epochNs;
    }

    /** Returns the base time from which this loop is late. Thread-safe. */
    long dueNs() {
        return dueNs;
    }

    /** Returns a hash of all events on this loop. Maintained only in virtual time. */
    long traceHash() {
        return traceHash;
    }

    /** Adds an event of the given node to the trace hash. */
    void trace(int ordinal) {
        if (traced) {
            traceHash = mix(traceHash, nowNs ^ (long) ordinal << 48);
        }
    }

    /** Adds a value to the trace hash. Called only in virtual time. */
    void traceValue(long value) {
        traceHash = mix(traceHash, value);
    }

    @Override
    public void trace(byte[] bytes, int lengthBytes) {
        if (!traced) {
            return;
        }
        long hash = traceHash ^ lengthBytes;
        int at = 0;
        if (lengthBytes >= MIN_TRACED_IN_STRIPES) {
            // Four independent hashes pipeline better. Most traced data is the gossip of large clusters.
            long a = hash;
            long b = ~hash;
            long c = hash >>> 1;
            long d = hash << 1;
            for (; at + 4 * Long.BYTES <= lengthBytes; at += 4 * Long.BYTES) {
                a = mix(a, Bytes.longLe(bytes, at));
                b = mix(b, Bytes.longLe(bytes, at + Long.BYTES));
                c = mix(c, Bytes.longLe(bytes, at + 2 * Long.BYTES));
                d = mix(d, Bytes.longLe(bytes, at + 3 * Long.BYTES));
            }
            hash = mix(mix(mix(a, b), c), d);
        }
        for (; at + Long.BYTES <= lengthBytes; at += Long.BYTES) {
            hash = mix(hash, Bytes.longLe(bytes, at));
        }
        for (; at < lengthBytes; at++) {
            hash = mix(hash, bytes[at]);
        }
        traceHash = hash;
    }

    private static long mix(long hash, long value) {
        return (Long.rotateLeft(hash, 23) ^ value) * TRACE_PRIME;
    }

    /** Returns the number of iterations that did work. Thread-safe. */
    long iterations() {
        return iterations;
    }

    boolean isInIteration() {
        return inIteration;
    }

    /** Submits a task from any thread. */
    void post(Runnable task) {
        inbox.offer(task);
        wakeupIfSleeping();
    }

    void wakeupIfSleeping() {
        if (sleeping && poller != null) {
            poller.wakeup();
        }
    }

    /** Submits a task that must not be lost, retrying until there is memory for it. */
    void postWithRetry(Runnable task) {
        queueWithRetry(task);
        wakeupIfSleeping();
    }

    /** Like {@link #postWithRetry}, but does not wake the loop. */
    void queueWithRetry(Runnable task) {
        while (true) {
            try {
                inbox.offer(task);
                return;
            } catch (OutOfMemoryError _) {
                MemoryReserve.backOff();
            }
        }
    }

    void wakeup() {
        if (poller != null) {
            poller.wakeup();
        }
    }

    @Override
    public void submit(NetworkLoop receiver, Runnable task) {
        try {
            enqueue((EventLoop) receiver, task);
        } catch (OutOfMemoryError _) { // safe to retry: a queue grows before it changes
            awaitMemory();
            enqueue((EventLoop) receiver, task);
        }
    }

    @Override
    public void submitReplication(NetworkLoop receiver, Runnable segment) {
        EventLoop target = (EventLoop) receiver;
        if (poller == null) {
            submit(receiver, segment); // replay lines depend on this order
            return;
        }
        try {
            target.replication.add(segment);
        } catch (OutOfMemoryError _) {
            awaitMemory();
            target.replication.add(segment);
        }
        if (target != this && target.sleeping) {
            target.wakeup();
        }
    }

    /** Applies the replication data that has been sent to this loop, and relays it. Returns true if there was any. */
    boolean replicate() {
        int hops = 0;
        for (; hops < ReplicationInbox.MAX_HOPS && replication.size() > 0; hops++) {
            for (int left = replication.size(); left > 0; left--) {
                run(replication.remove());
            }
            endIterations();
        }
        return hops > 0;
    }

    /** Sends the nodes' output and applies replication data ahead of the next iteration. Returns true if it did. */
    boolean flushAndReplicate() {
        if ((dirty.isEmpty() && replication.size() == 0) || !hasMemory()) {
            return false;
        }
        unreportedWork = true;
        endIterations();
        replicate();
        return true;
    }

    private void enqueue(EventLoop receiver, Runnable task) {
        if (receiver == this) {
            ready.add(task);
        } else {
            receiver.post(task);
        }
    }

    @Override
    public ScheduledTask schedule(long atNs, SkipPolicy policy, Runnable task) {
        return scheduleAtBase(atNs + skippedNs, policy, task);
    }

    /** Runs {@code task} at base time {@code atNs}. */
    ScheduledTask scheduleAtBase(long atNs, SkipPolicy policy, Runnable task) {
        try {
            return timers.add(new ScheduledTask(timers, null, 0, atNs, policy, task));
        } catch (OutOfMemoryError _) {
            awaitMemory();
            return timers.add(new ScheduledTask(timers, null, 0, atNs, policy, task));
        }
    }

    ScheduledTask schedule(NodeHost host, long localNs, long atNs, SkipPolicy policy, Runnable task) {
        ScheduledTask timer = new ScheduledTask(timers, host, localNs, atNs, policy, task);
        return policy == SkipPolicy.POSTPONE ? timers.addHeartbeat(timer, nowNs) : timers.add(timer);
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
            return buffers.acquire(minimumBytes);
        } catch (OutOfMemoryError _) {
            awaitMemory();
            return buffers.acquire(minimumBytes);
        }
    }

    @Override
    public void recycle(byte[] buffer) {
        buffers.release(buffer);
    }

    /** Adds a node. Preallocates list capacity, so that ending an iteration allocates nothing. */
    void addHost(NodeHost host) {
        hosts.add(host);
        dirty.ensureCapacity(hosts.size() * 2);
        ending.ensureCapacity(hosts.size() * 2);
    }

    void markDirty(NodeHost host) {
        dirty.add(host);
    }

    long nextDeadlineNs() {
        return timers.nextNs();
    }

    boolean hasWork() {
        return !inbox.isEmpty()
                || !ready.isEmpty()
                || !dirty.isEmpty()
                || replication.size() > 0
                || unreportedWork
                || firstFailed != null
                || !slices.isEmpty();
    }

    /** Runs one iteration without polling the sockets, and returns the amount of work done. */
    int runIteration() {
        lowOnMemory = false;
        backoffs = 0;
        updateTime();
        return runTasks();
    }

    /** Polls the sockets, then runs one iteration. */
    int pollAndRunIteration() {
        slices.makeDue(nowNs);
        int sockets = pollSockets();
        return sockets + runIteration();
    }

    int pollSockets() {
        if (poller == null) {
            return 0;
        }
        inIteration = true;
        try {
            if (!hasMemory() || !poller.selectNow()) {
                return 0;
            }
            updateTime(); // after the poll, so that the time is not earlier than the client's send time
            observableEvents++;
            return poller.handleReady();
        } catch (Throwable e) {
            failureHandler.onTaskFailed(this, e);
            return 1;
        } finally {
            inIteration = false;
        }
    }

    private int runTasks() {
        inIteration = true;
        int work = unreportedWork ? 1 : 0;
        unreportedWork = false;
        try {
            Runnable task;
            for (int limit = inbox.size(); limit > 0 && hasMemory() && (task = inbox.poll()) != null; limit--) {
                replicate();
                run(task);
                work++;
            }
            work += runTimers();
            work += runReady();
            work += replication.size() > 0 && hasMemory() && replicate() ? 1 : 0;
            if (firstFailed != null) {
                terminateFailed();
                work++;
            }
        } finally {
            inIteration = false;
        }
        if (work > 0) {
            countIteration();
        }
        return work;
    }

    /** Runs the tasks that this loop has queued for itself, and sends the nodes' output. */
    private int runReady() {
        int ran = 0;
        for (int limit = ready.size(); ran < limit && hasMemory(); ran++) {
            replicate();
            run(ready.remove());
        }
        return ran + endIterations();
    }

    private int runTimers() {
        int ran = 0;
        long sequenceLimit = timers.sequence();
        ScheduledTask timer;
        while (ran < MAX_TIMERS_PER_ITERATION
                && timers.nextNs() <= nowNs
                && hasMemory()
                && (timer = timers.pollDue(nowNs, sequenceLimit)) != null) {
            if (timer.policy != SkipPolicy.POSTPONE) {
                countObservable(timer);
            }
            try {
                timer.run();
            } catch (Throwable e) {
                failureHandler.onTaskFailed(this, e);
            }
            if (timer.isHeartbeat() && time.isTicking() && time.stalls.isEnabled()) {
                // On a late loop, the next node's cron is due already. It must see this node's vote request first.
                endIterations();
                runReady();
            }
            ran++;
        }
        return ran;
    }

    private void countObservable(ScheduledTask timer) {
        if (timer.host == null) {
            runtimeTimersRun++;
        } else {
            observableEvents++;
        }
    }

    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            failureHandler.onTaskFailed(this, e);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // single writer
    private void countIteration() {
        iterations++;
    }

    private int endIterations() {
        int ended = 0;
        while (!dirty.isEmpty() && hasMemory()) {
            ArrayList<NodeHost> batch = dirty;
            dirty = ending;
            ending = batch;
            for (int i = 0; i < batch.size(); i++) {
                batch.get(i).endIteration();
            }
            ended += batch.size();
            batch.clear();
        }
        return ended;
    }

    // ---- failed nodes

    /** Fails all nodes of this loop after an error that belongs to none of them. Allocates nothing. */
    void failAll(Throwable cause) {
        for (int i = 0; i < hosts.size(); i++) {
            hosts.get(i).markFailed(cause);
        }
    }

    /** Schedules a failed node for termination at the end of the iteration. Allocates nothing. */
    void scheduleTermination(NodeHost host) {
        host.nextFailed = firstFailed;
        firstFailed = host;
    }

    void terminateFailed() {
        boolean outOfMemory = false;
        while (firstFailed != null && !outOfMemory) {
            NodeHost host = firstFailed;
            firstFailed = host.nextFailed;
            try {
                host.terminateFailed();
            } catch (OutOfMemoryError _) {
                scheduleTermination(host); // retry in the next iteration
                outOfMemory = true;
                lowOnMemory = true;
            }
        }
    }

    /** Returns true if this iteration lacked memory. The caller should back off before the next one. */
    boolean isLowOnMemory() {
        return lowOnMemory;
    }

    /**
     * Blocks the loop briefly before an essential allocation, such as a timer, is retried. Rethrows {@code error} once
     * the retries are exhausted.
     */
    void awaitMemory(OutOfMemoryError error) {
        if (reserve == null || backoffs == MAX_BACKOFFS_PER_ITERATION) {
            throw error;
        }
        backoffs++;
        MemoryReserve.backOff();
    }

    /** Returns true if there is enough memory to start a task. Otherwise pending work stays queued. */
    private boolean hasMemory() {
        if (reserve == null || reserve.isAvailable()) {
            return true;
        }
        lowOnMemory = true;
        return false;
    }

    /** Blocks in the selector until there is work, then handles the ready sockets. */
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
            dueNs = timers.nextNs();
            lease.release();
            try {
                sockets.await(timeoutMs == Long.MAX_VALUE ? 0 : timeoutMs);
            } finally {
                lease.acquire();
            }
        } finally {
            sleeping = false;
        }
        updateTime();
        inIteration = true;
        try {
            int handled = hasMemory() ? sockets.handleReady() : sockets.skipReady();
            observableEvents += handled;
            return handled;
        } catch (Throwable e) {
            failureHandler.onTaskFailed(this, e);
            return 1;
        } finally {
            inIteration = false;
        }
    }

    /** Called when an in-process caller has taken the lease of this sleeping loop. */
    void beginInProcessCall() {
        updateTime();
        deadlineBeforeCallNs = timers.nextNs();
    }

    /** Returns the lease, and wakes the loop if the caller added work or an earlier timer. */
    void endInProcessCall() {
        boolean wake = hasWork() || timers.nextNs() < deadlineBeforeCallNs;
        DUE_NS.setRelease(this, wake ? nowNs : deadlineBeforeCallNs);
        returnLease(wake);
    }

    /** Returns an in-process caller's lease. A task that was queued meanwhile has not woken the loop. */
    void returnLease(boolean wake) {
        lease.exit();
        if (wake || hasPostedTasks()) {
            wakeup();
        }
    }

    /** Thread-safe. */
    boolean hasPostedTasks() {
        return !inbox.isEmpty();
    }

    void cancelTimers(NodeHost host) {
        timers.removeIf(new Predicate<>() {
            @Override
            public boolean test(ScheduledTask timer) {
                return timer.host == host;
            }
        });
    }

    /** Recomputes a node's timer deadlines after its clock rate has changed. */
    void rebase(NodeHost host) {
        for (ScheduledTask timer : timers.snapshot()) {
            if (timer.host == host) {
                timer.atNs = host.clock().baseNs(timer.localNs);
            }
        }
        timers.reorder();
    }

    /**
     * Passes posted tasks that never ran to {@code abandoned}, and clears all queues. Called when the runtime closes.
     */
    void drain(Consumer<Runnable> abandoned) {
        Runnable task;
        while ((task = inbox.poll()) != null) {
            abandoned.accept(task);
        }
        ready.clear();
        dirty.clear();
        timers.removeIf(_ -> true);
    }
}
