package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps one advance from overtaking the {@link PacedClients}. After any client activity, the advance pauses for
 * <em>rounds</em>. In a round, the nodes serve requests with the clock stopped, each client executor polls its sockets
 * and runs its tasks, and each call blocks. The clock moves, or a timer expires, only after rounds without activity.
 * A request that can be answered therefore never times out, and a retry starts at the instant of the timeout.
 *
 * <p>{@link #mustPause} runs at a safepoint, alternating with {@link #pause} on the thread that requested the advance.
 */
final class ClientPacer {
    /** Two, because a task can pass to an executor that the round has already visited. */
    private static final int QUIET_ROUNDS = 2;
    /** After this many rounds at one instant, the activity counts as background load. */
    private static final int MAX_ROUNDS = 32;
    /** How long the clock runs without rounds under background load, unless a timer is due. */
    private static final long UNPACED_NS = 1_000_000_000;

    private static final Duration MAX_TASK_TIME = Duration.ofSeconds(30);
    private static final long POLL_MS = 1;

    private interface Attempt {
        boolean succeeds() throws InterruptedException;
    }

    private final PacedClients clients;
    private final IdleState nodes;
    private final BooleanSupplier abandoned;
    private long instantNs = -1;
    private long pausedAtRealNs;
    private boolean pausedAtInstant;
    private long activity = -1;
    private long callProgress;
    private int rounds;
    private int quietRounds;
    private long unpacedUntilNs;
    private boolean expireNext;

    /** Creates a pacer whose pauses end early once {@code abandoned} is true. */
    ClientPacer(NodeRuntime runtime, PacedClients clients, BooleanSupplier abandoned) {
        this.clients = clients;
        this.nodes = new IdleState(runtime);
        this.abandoned = abandoned;
    }

    long nextDeadlineNs() {
        return clients.timers().nextNs();
    }

    /** Returns true if {@link #pause} must run before the clock moves. */
    boolean mustPause(long nowNs) {
        if (nowNs != instantNs) {
            instantNs = nowNs;
            pausedAtInstant = false;
            rounds = 0;
        }
        long current = nodes.activity() + clients.timers().activity();
        if (current != activity) {
            activity = current;
            quietRounds = 0;
            clients.calls.forEach(call -> call.onActivity(current));
        }
        boolean due = nextDeadlineNs() <= nowNs;
        boolean settled = quietRounds >= QUIET_ROUNDS || rounds >= MAX_ROUNDS || (!due && nowNs < unpacedUntilNs);
        expireNext = settled && due;
        return due || (!settled && !clients.isEmpty());
    }

    /** Runs a round or the due timers. Throws {@link IllegalStateException} if a client stays busy. */
    void pause() throws InterruptedException {
        if (!pausedAtInstant) {
            pausedAtInstant = true;
            pausedAtRealNs = System.nanoTime();
        }
        if (expireNext) {
            awaitTask("A client's timer task", () -> clients.timers().release(instantNs, POLL_MS));
            restartRounds();
            return;
        }
        for (ScheduledExecutorService executor : clients.executors) {
            flush(executor);
        }
        long progress = 0;
        for (BackgroundCall<?> call : clients.calls) {
            if (!call.thread.equals(Thread.currentThread())) {
                awaitBlocked(call);
                progress += call.progress();
            }
        }
        if (progress != callProgress) {
            callProgress = progress;
            restartRounds();
        } else {
            quietRounds++;
            if (++rounds >= MAX_ROUNDS) {
                unpacedUntilNs = instantNs + UNPACED_NS;
            }
        }
    }

    private void restartRounds() {
        rounds = 0;
        quietRounds = 0;
        unpacedUntilNs = 0;
    }

    /** Waits for a task that the executor schedules itself. An event loop polls its sockets before it runs that. */
    @SuppressWarnings("FutureReturnValueIgnored")
    private void flush(ScheduledExecutorService executor) throws InterruptedException {
        CountDownLatch flushed = new CountDownLatch(1);
        try {
            executor.execute(() -> executor.schedule(flushed::countDown, 0, TimeUnit.NANOSECONDS));
        } catch (RejectedExecutionException shutDown) {
            clients.executors.remove(executor);
            return;
        }
        awaitTask(
                "A task on a client's event loop",
                () -> flushed.await(POLL_MS, TimeUnit.MILLISECONDS) || executor.isShutdown());
    }

    private void awaitTask(String subject, Attempt finished) throws InterruptedException {
        BooleanSupplier late = RealTimeLimit.startingNow(MAX_TASK_TIME);
        while (!finished.succeeds() && !abandoned.getAsBoolean()) {
            if (late.getAsBoolean()) {
                throw new IllegalStateException(
                        subject + " has blocked the clock for " + Durations.format(MAX_TASK_TIME)
                                + ". Do not block or advance the clock in a client's callback");
            }
        }
    }

    private void awaitBlocked(BackgroundCall<?> call) throws InterruptedException {
        while (!call.isDone() && !abandoned.getAsBoolean()) {
            if (System.nanoTime() - pausedAtRealNs > call.timeout.toNanos()) {
                throw new IllegalStateException(
                        "Timed out after " + Durations.format(call.timeout) + " waiting for a background call to block"
                                + " or return. The clock does not advance while the call computes, sleeps or polls",
                        call.cancel("it did not block"));
            }
            if (call.isBlocked()) {
                return;
            }
            call.thread.join(POLL_MS);
        }
    }
}
