package io.clusterjar.engine.core;

import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.SafeLog;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Periodic maintenance that runs {@code hz} times per second, like Redis' {@code serverCron}. */
final class Cron implements Skippable, Runnable {
    private static final int KEYS_PER_ROUND = 1000;
    /** Compaction rounds per run while the heap is low, because sparse pages may hold the missing memory. */
    private static final int LOW_MEMORY_ROUNDS = 16;

    private static final long MAX_COMPACTION_NS = 5_000_000;

    private static final long CHECK_CLIENTS_MS = 1000;
    private static final long SAMPLE_MS = 100;
    /** Idle time after which a client's buffers shrink, as in Redis. */
    private static final long SHRINK_IDLE_MS = 2000;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final Connections connections;
    private final CallListeners callListeners;
    private final Expiry expiry;
    private final UsedMemory usedMemory;
    private final Eviction eviction;
    private final MemoryCheck memoryCheck;
    private final Clients clients;
    private final BlockedClients blockedClients;
    private final IdleClients idleClients;

    private Timers.@Nullable Timer timer;
    private long clientsCheckedMs;
    private long sampledMs;
    private boolean compacting;

    Cron(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            Connections connections,
            CallListeners callListeners,
            Expiry expiry,
            UsedMemory usedMemory,
            Eviction eviction,
            MemoryCheck memoryCheck,
            Clients clients,
            BlockedClients blockedClients) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.connections = connections;
        this.callListeners = callListeners;
        this.expiry = expiry;
        this.usedMemory = usedMemory;
        this.eviction = eviction;
        this.memoryCheck = memoryCheck;
        this.clients = clients;
        this.blockedClients = blockedClients;
        idleClients = new IdleClients(env, connections);
    }

    void start() {
        usedMemory.start();
        clientsCheckedMs = env.monotonicMs();
        sampledMs = clientsCheckedMs;
        env.stats().sample(sampledMs);
        env.timers().allowSkipping(this);
        scheduleNext();
    }

    void stop() {
        Timers.cancel(timer);
        timer = null;
    }

    private void scheduleNext() {
        timer = env.timers().heartbeat().after(tickMs(), this);
    }

    private long tickMs() {
        return 1000 / env.settings().hz;
    }

    @Override
    public void run() {
        if (execution.isCronPaused()) {
            scheduleNext();
            return;
        }
        env.time().update();
        try {
            runTasks();
        } catch (OutOfMemoryError e) {
            env.memory().await();
            SafeLog.log(env.log(), "Out of memory in periodic key and client maintenance; retrying", e);
        }
        scheduleNext();
    }

    private void runTasks() {
        long nowMs = env.monotonicMs();
        if (expiry.hasWork() && !execution.isSuspended()) {
            expire();
        }
        rehash();
        usedMemory.measureClients();
        eviction.evictIfNeeded();
        if (nowMs - sampledMs >= SAMPLE_MS) {
            sampledMs = nowMs;
            env.stats().sample(nowMs);
        }
        if (nowMs - clientsCheckedMs >= CHECK_CLIENTS_MS) {
            clientsCheckedMs = nowMs;
            checkClients();
        }
    }

    private void expire() {
        long startNs = env.clock().monotonicNs();
        expiry.cycle();
        long spentNs = env.clock().monotonicNs() - startNs;
        env.stats().expireCycleNanos += spentNs;
        callListeners.notifyLatencyEvent("expire-cycle", spentNs);
    }

    private void rehash() {
        int rounds = memoryCheck.isHeapLow() ? LOW_MEMORY_ROUNDS : 1;
        long startNs = env.clock().monotonicNs();
        compacting = false;
        for (int i = 0; i < dataset.databases().count(); i++) {
            while (dataset.database(i).compact(KEYS_PER_ROUND)) { // one database at a time
                if (--rounds <= 0 || env.clock().monotonicNs() - startNs > MAX_COMPACTION_NS) {
                    compacting = true;
                    return;
                }
            }
        }
    }

    private void checkClients() {
        for (Connection client : new ArrayList<>(connections.all())) {
            Stream stream = client.stream();
            if (stream == null || client.closed) {
                continue;
            }
            long idleMs = env.steadyMs() - client.lastActiveMs;
            if (idleMs > SHRINK_IDLE_MS) {
                client.shrink();
            }
            if (idleMs > idleClients.timeoutMs(client)) {
                client.kill();
            } else if (client.kind() == Caller.Kind.CLIENT && stream.queuedBytes() > 0) {
                client.markPending(); // measure it for eviction; its output may all be caused by other clients
                clients.checkOutput(client, stream.queuedBytes());
            }
        }
        Redirects redirects = role.redirects();
        if (redirects != null) {
            blockedClients.checkRedirects(redirects);
        }
    }

    // ---- skipping idle time

    @Override
    public long idleForMs() {
        if (compacting
                || execution.isCronPaused()
                || execution.isSuspended()
                || role.isLoading()
                || role.replicator().isAsyncLoading()) {
            return NOT_NOW;
        }
        long idleMs = Math.min(idleClients.idleForMs(env.steadyClock().nowMs()), eviction.idleForMs());
        return idleMs <= 0
                ? NOT_NOW
                : Math.min(idleMs, expiry.idleForMs(env.clock().nowMs()));
    }

    @Override
    public long settlingMs() {
        return IdleClients.MAX_HEARTBEAT_GAP_MS + 2 * CHECK_CLIENTS_MS;
    }

    @Override
    public long stateVersion() {
        return 0;
    }

    /** Returns the interval between two checks of the clients, which is a whole number of ticks. */
    @Override
    public long periodMs() {
        return Math.ceilDiv(CHECK_CLIENTS_MS, tickMs()) * tickMs();
    }

    @Override
    public void onSkipped(long skippedMs) {
        if (!execution.isSuspended()) { // a paused node may be in a script, whose time is frozen
            env.time().update();
        }
        if (env.monotonicMs() - skippedMs - clientsCheckedMs > 2 * periodMs()) {
            return; // the node is paused, so the cron would not have run
        }
        clientsCheckedMs += skippedMs;
        sampledMs += skippedMs;
        idleClients.onSkipped(skippedMs);
        expiry.onCyclesSkipped(skippedMs / tickMs());
    }

    @Override
    public void onClockShifted(long deltaMs) {
        if (deltaMs <= 0 && !execution.isSuspended()) {
            env.time().update();
        }
        idleClients.onClockShifted(deltaMs);
    }
}
