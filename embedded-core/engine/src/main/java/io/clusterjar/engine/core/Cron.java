package io.clusterjar.engine.core;

import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.SafeLog;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Periodic maintenance that runs {@code hz} times per second, like Redis' {@code serverCron}. */
final class Cron {
    private static final int KEYS_PER_ROUND = 1000;
    /** Compaction rounds per run while the heap is low, because sparse pages may hold the missing memory. */
    private static final int LOW_MEMORY_ROUNDS = 16;

    private static final long MAX_COMPACTION_NS = 5_000_000;

    private static final long CHECK_CLIENTS_MS = 1000;
    private static final long SAMPLE_MS = 100;
    /** Idle time after which a client's buffers shrink, as in Redis. */
    private static final long SHRINK_IDLE_MS = 2000;

    private final Engine engine;
    private final Runnable task = this::run;
    private Timers.@Nullable Timer timer;
    private long clientsCheckedMs;
    private long sampledMs;
    private boolean paused;

    Cron(Engine engine) {
        this.engine = engine;
    }

    void start() {
        engine.usedMemory().start();
        clientsCheckedMs = engine.monotonicMs();
        sampledMs = clientsCheckedMs;
        engine.stats.sample(sampledMs);
        scheduleNext();
    }

    void stop() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void scheduleNext() {
        timer = engine.timers().after(1000 / engine.settings().hz, task);
    }

    void setPaused(boolean paused) {
        this.paused = paused;
    }

    boolean isPaused() {
        return paused;
    }

    private void run() {
        if (paused) {
            scheduleNext();
            return;
        }
        engine.time().update();
        try {
            runTasks();
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            SafeLog.log(engine.log(), "Out of memory in periodic key and client maintenance; retrying", e);
        }
        scheduleNext();
    }

    private void runTasks() {
        long nowMs = engine.monotonicMs();
        if (engine.expiry().hasWork() && !engine.nestedCalls().isSuspended()) {
            expire();
        }
        rehash();
        engine.usedMemory().measureClients();
        engine.eviction().evictIfNeeded();
        if (nowMs - sampledMs >= SAMPLE_MS) {
            sampledMs = nowMs;
            engine.stats.sample(nowMs);
        }
        if (nowMs - clientsCheckedMs >= CHECK_CLIENTS_MS) {
            clientsCheckedMs = nowMs;
            checkClients();
        }
    }

    private void expire() {
        long startNs = engine.clock().monotonicNs();
        engine.expiry().cycle();
        long spentNs = engine.clock().monotonicNs() - startNs;
        engine.stats.expireCycleNanos += spentNs;
        engine.dispatcher().notifyLatencyEvent("expire-cycle", spentNs);
    }

    private void rehash() {
        int rounds = engine.memoryCheck().isHeapLow() ? LOW_MEMORY_ROUNDS : 1;
        long startNs = engine.clock().monotonicNs();
        for (int i = 0; i < engine.databases().count(); i++) {
            while (engine.database(i).compact(KEYS_PER_ROUND)) { // one database at a time
                if (--rounds <= 0 || engine.clock().monotonicNs() - startNs > MAX_COMPACTION_NS) {
                    return;
                }
            }
        }
    }

    private void checkClients() {
        int timeoutSeconds = engine.settings().idleTimeoutSeconds;
        for (Connection client : new ArrayList<>(engine.connections())) {
            Stream stream = client.stream();
            if (stream == null || client.closed) {
                continue;
            }
            long idleMs = engine.nowMs() - client.lastActiveMs;
            if (idleMs > SHRINK_IDLE_MS) {
                client.shrink();
            }
            if (timeoutSeconds > 0
                    && client.kind() == Caller.Kind.CLIENT
                    && client.blocking == null
                    && client.subscriptions() == 0
                    && !client.isMonitor()
                    && idleMs > timeoutSeconds * 1000L) {
                client.kill();
            } else if (client.kind() == Caller.Kind.CLIENT && stream.queuedBytes() > 0) {
                client.markPending(); // measure it for eviction; its output may all be caused by other clients
                engine.clients().checkOutput(client, stream.queuedBytes());
            }
        }
        Redirects redirects = engine.redirects();
        if (redirects != null) {
            engine.blockedClients().checkRedirects(redirects);
        }
    }
}
