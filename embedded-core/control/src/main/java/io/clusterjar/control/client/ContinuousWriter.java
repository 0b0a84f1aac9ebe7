package io.clusterjar.control.client;

import io.clusterjar.ClusterClock;
import io.clusterjar.RedisDeployment;
import io.clusterjar.control.export.WriteRun;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends one write per interval of cluster time, on a thread of its own. A write stays pending while the clock is
 * frozen, and the writes that become due meanwhile are skipped. Thread-safe.
 */
final class ContinuousWriter {
    /** The real time between two looks at the clock. It caps the thread at 100 writes per second. */
    private static final Duration POLL = Duration.ofMillis(10);

    private final Writer writer;
    private final @Nullable String key;
    private final Duration interval;
    private final RedisDeployment deployment;
    private final ClusterClock clock;
    private final Consumer<WriteRun> listener;
    private final Thread thread;
    private final Pacer pacer = new Pacer();
    private volatile WriteTarget target;
    private Instant due;

    ContinuousWriter(
            String name,
            Writer writer,
            @Nullable String key,
            Duration interval,
            RedisDeployment deployment,
            Consumer<WriteRun> listener) {
        this.writer = writer.pacedBy(pacer);
        this.key = key;
        target = writer.target(key);
        this.interval = interval;
        this.deployment = deployment;
        this.clock = deployment.clock();
        this.listener = listener;
        due = clock.now().plus(interval);
        thread = new Thread(this::run, "clusterjar-writer-" + name);
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Takes the target that {@code shared} has chosen after its view has moved. */
    void follow(Writer shared) {
        target = shared.target(key);
    }

    Duration interval() {
        return interval;
    }

    boolean isRunning() {
        return thread.isAlive() && !pacer.isStopped();
    }

    private void run() {
        try {
            while (!pacer.isStopped() && !deployment.isClosed()) {
                long step = pacer.step();
                writeIfDue();
                pacer.confirm(step);
                pacer.awaitStep(POLL);
            }
        } catch (IllegalStateException e) {
            if (!deployment.isClosed()) {
                throw e;
            }
        } finally {
            pacer.stop();
            writer.close();
        }
    }

    /** Returns once the write that is due has ended, or needs more cluster time. */
    void catchUp() {
        pacer.awaitWriter();
    }

    private void writeIfDue() {
        Instant now = clock.now();
        if (now.isBefore(due)) {
            return;
        }
        due = now.isBefore(due.plus(interval)) ? due.plus(interval) : now.plus(interval);
        WriteRun write = writer.write(target, 1).runs().getFirst();
        Writer.showInTimeline(write);
        listener.accept(write);
    }

    /** Prevents further writes, without waiting for the current one. */
    void requestStop() {
        pacer.stop();
    }

    /** Waits for the current write, which has a timeout, and for the end of the thread. */
    void stop() {
        requestStop();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
