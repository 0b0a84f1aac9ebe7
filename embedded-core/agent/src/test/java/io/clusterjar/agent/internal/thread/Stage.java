package io.clusterjar.agent.internal.thread;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.internal.thread.BlockingPrograms.Action;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Runs one of the {@link BlockingPrograms} on a thread, may interrupt it, and releases it if it keeps waiting. */
final class Stage {
    static final long SHORT_MS = 10;
    static final String WAITED = "waited, then ";

    interface Use<T> {
        void accept(T target) throws Exception;
    }

    final Thread.Builder builder;

    /** The timeout of the call. Only an interrupt ends a long one. */
    final long ms;

    private final CountDownLatch released = new CountDownLatch(1);
    private final List<Action> releases = new CopyOnWriteArrayList<>();
    private final List<Action> cleanups = new CopyOnWriteArrayList<>();
    private boolean interrupts;
    private Thread worker;

    Stage(boolean virtual, boolean interrupts) {
        builder = virtual
                ? Thread.ofVirtual()
                : Thread.ofPlatform().name("worker").daemon();
        this.interrupts = interrupts;
        ms = interrupts ? 60_000 : SHORT_MS;
    }

    /** Returns the outcome of a program. {@code patience} is the time in which it can end without a release. */
    @SuppressWarnings("ThreadPriorityCheck") // Any other wait would consume the interrupt.
    String run(BlockingPrograms.Program program, Duration patience) throws Exception {
        Callable<?> call = program.prepare(this);
        AtomicReference<String> outcome = new AtomicReference<>();
        CountDownLatch started = new CountDownLatch(1);
        AtomicBoolean wasInterrupted = new AtomicBoolean();
        worker = builder.start(() -> {
            started.countDown();
            String result = describe(call);

            while (interrupts && !wasInterrupted.get()) {
                Thread.yield();
            }
            outcome.set(result + ", interrupted=" + Thread.currentThread().isInterrupted());
        });
        started.await();
        if (interrupts) {
            var _ = worker.join(Duration.ofMillis(SHORT_MS)); // lets it block
            worker.interrupt();
            wasInterrupted.set(true);
        }
        boolean ended = worker.join(patience);
        released.countDown();
        for (Action release : releases) {
            release.run();
        }
        assertThat(worker.join(Duration.ofMinutes(2))).isTrue();
        for (Action cleanup : cleanups.reversed()) {
            cleanup.run();
        }
        return (ended ? "" : WAITED) + outcome.get();
    }

    private static String describe(Callable<?> call) {
        try {
            return String.valueOf(call.call());
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    /** For a call that ends by itself, where an interrupt would race with that. */
    void ignoreInterrupt() {
        interrupts = false;
    }

    Duration timeout() {
        return Duration.ofMillis(ms);
    }

    Thread worker() {
        return worker;
    }

    boolean isReleased() {
        return released.getCount() == 0;
    }

    /** Blocks until the release or an interrupt. */
    String await() {
        try {
            released.await();
            return "released";
        } catch (InterruptedException _) {
            return "cancelled";
        }
    }

    List<Callable<String>> tasks() {
        return List.of(this::await);
    }

    Thread start(Action action) {
        return builder.start(() -> describe(() -> {
            action.run();
            return null;
        }));
    }

    void onRelease(Action action) {
        releases.add(action);
    }

    void afterwards(Action action) {
        cleanups.add(action);
    }

    <T> T with(T target, Use<T> release) {
        onRelease(() -> release.accept(target));
        return target;
    }

    /** Like {@link #with}, for a release that blocks until it meets the worker. */
    <T> T meet(T target, Use<T> release) {
        onRelease(() -> afterwards(start(() -> release.accept(target))::interrupt));
        return target;
    }

    <T extends AutoCloseable> T own(T resource) {
        afterwards(
                resource instanceof ExecutorService pool
                        ? pool::shutdownNow
                        : resource instanceof HttpClient client ? client::shutdownNow : resource::close);
        return resource;
    }

    void hold(Lock lock) {
        hold(hold -> BlockingPrograms.locked(lock, hold));
    }

    void hold(Use<Action> section) {
        hold(task -> builder.start(task), section);
    }

    /** Returns once a thread of the executor is inside a section, which it leaves at the release. */
    void hold(Executor executor, Use<Action> section) {
        Semaphore entered = new Semaphore(0);
        executor.execute(() -> describe(() -> {
            section.accept(() -> {
                entered.release();
                var _ = await();
            });
            return null;
        }));
        entered.acquireUninterruptibly();
    }

    ExecutorService executor() {
        return own(Executors.newThreadPerTaskExecutor(builder.factory()));
    }

    ScheduledExecutorService timers() {
        return own(Executors.newScheduledThreadPool(1, builder.factory()));
    }

    ForkJoinTask<String> incomplete() {
        return with(ForkJoinTask.adapt(() -> "unused"), task -> task.complete("released"));
    }

    ServerSocket listen() throws IOException {
        return own(new ServerSocket(0, 5, InetAddress.getLoopbackAddress()));
    }

    void cancelLater(Future<?> task) {
        afterwards(() -> task.cancel(false));
    }

    /** Returns a call that schedules a task and waits for it. */
    Callable<?> scheduled(Use<Runnable> scheduler) {
        return () -> {
            CompletableFuture<String> ran = new CompletableFuture<>();
            scheduler.accept(() -> ran.complete("ran"));
            return ran.get();
        };
    }

    /** Returns a call that schedules a periodic task and waits for three runs. */
    Callable<?> repeated(Function<Runnable, Future<?>> scheduler) {
        return () -> {
            CountDownLatch runs = new CountDownLatch(3);
            cancelLater(scheduler.apply(runs::countDown));
            runs.await();
            return "ran";
        };
    }

    Callable<?> reporting(BooleanSupplier isClosed, Callable<?> call) {
        return () -> describe(call) + ", closed=" + isClosed.getAsBoolean();
    }
}
