package io.clusterjar.engine;

import io.clusterjar.base.Warnings;
import io.clusterjar.net.Stream;
import io.clusterjar.time.Timers;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** Periodic maintenance that runs {@code hz} times per second, like Redis' {@code serverCron}. */
final class Cron {
    private static final int MOVED_KEYS = 1000;
    /** Compaction rounds per run while the heap is low, because sparse pages may hold the missing memory. */
    private static final int ROUNDS_WHEN_SCARCE = 16;

    private static final long MAX_TIDYING_NS = 5_000_000;

    private static final long CHECK_CLIENTS_MS = 1000;
    private static final long SAMPLE_MS = 100;
    /** Idle time after which a client's buffers shrink, as in Redis. */
    private static final long SILENT_MS = 2000;

    private final Engine engine;
    private final Runnable beat = this::run;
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
        next();
    }

    void stop() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    private void next() {
        timer = engine.timers().after(1000 / engine.settings().hz, beat);
    }

    void pause(boolean paused) {
        this.paused = paused;
    }

    boolean isPaused() {
        return paused;
    }

    private void run() {
        if (paused) {
            next();
            return;
        }
        engine.time().read();
        try {
            work();
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            Warnings.log(engine.log(), "Out of memory in periodic key and client maintenance; retrying", e);
        }
        next();
    }

    private void work() {
        long nowMs = engine.monotonicMs();
        if (engine.expiry().hasWork() && !engine.innerCalls().isSuspended()) {
            expire();
        }
        rehash();
        engine.usedMemory().measureClients();
        engine.eviction().makeRoom();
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
        long beganNs = engine.clock().monotonicNs();
        engine.expiry().cycle();
        long spentNs = engine.clock().monotonicNs() - beganNs;
        engine.stats.expireCycleNanos += spentNs;
        engine.dispatcher().took("expire-cycle", spentNs);
    }

    private void rehash() {
        int rounds = engine.memoryCheck().isScarce() ? ROUNDS_WHEN_SCARCE : 1;
        long beganNs = engine.clock().monotonicNs();
        for (int i = 0; i < engine.databases().count(); i++) {
            while (engine.database(i).tidy(MOVED_KEYS)) { // one database at a time
                if (--rounds <= 0 || engine.clock().monotonicNs() - beganNs > MAX_TIDYING_NS) {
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
            long silentMs = engine.nowMs() - client.lastActiveMs;
            if (silentMs > SILENT_MS) {
                client.shrink();
            }
            if (timeoutSeconds > 0
                    && client.kind() == Caller.Kind.CLIENT
                    && client.blocking == null
                    && client.subscriptions() == 0
                    && !client.monitor()
                    && silentMs > timeoutSeconds * 1000L) {
                client.kill();
            } else if (client.kind() == Caller.Kind.CLIENT && stream.queuedBytes() > 0) {
                client.touch(); // measure it for eviction; its output may all be caused by other clients
                engine.clients().checkOutput(client, stream.queuedBytes());
            }
        }
        Redirects redirects = engine.redirects();
        if (redirects != null) {
            engine.waiters().check(redirects);
        }
    }
}
