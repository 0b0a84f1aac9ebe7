package io.clusterjar.edge.internal.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.EdgeEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which failures a thread survives, and which make the machine not live. */
class LivenessTest {
    private final Monitor monitor = new Monitor("shop", List.of(), false);
    private final AtomicInteger runs = new AtomicInteger();

    @AfterEach
    void close() {
        monitor.close();
    }

    /** Runs a thread whose body throws each of the failures once, and then returns. */
    private void run(Throwable... failures) {
        EdgeThread thread = monitor.newThread("worker", () -> {
            Thread.currentThread().setUncaughtExceptionHandler((ended, failure) -> {});
            int run = runs.getAndIncrement();
            if (run < failures.length && failures[run] instanceof Error error) {
                throw error;
            } else if (run < failures.length) {
                throw (RuntimeException) failures[run];
            }
        });
        thread.start();
        thread.join();
    }

    @Test
    void shouldRunTheBodyAgainAndStayLiveWhenMemoryRunsOut() {
        run(new OutOfMemoryError("first"), new IllegalStateException(new OutOfMemoryError("wrapped")));

        assertThat(runs).hasValue(3);
        assertThat(monitor.health().isReady()).isTrue();
    }

    @Tag("slow")
    @Test
    void shouldShowAThreadThatKeepsFailingAndStillEndItOnClose() throws InterruptedException {
        CountDownLatch retried = new CountDownLatch(2);
        EdgeThread thread = monitor.newThread("worker", () -> {
            Thread.currentThread().setUncaughtExceptionHandler((ended, failure) -> {});
            runs.incrementAndGet();
            retried.countDown();
            throw new OutOfMemoryError("Metaspace");
        });
        thread.start();
        retried.await();
        assertThat(monitor.health())
                .hasToString("ready: the thread worker retries after java.lang.OutOfMemoryError: Metaspace");

        thread.join();
        assertThat(runs).hasValueGreaterThan(EdgeThread.MAX_RETRIES_WHILE_CLOSING);
    }

    @Test
    void shouldKeepTheThreadButNotBeLiveWhenAClassIsUnusable() {
        run(new NoClassDefFoundError("Could not initialize class a.B"));

        assertThat(runs).hasValue(2);
        assertThat(monitor.health().toString())
                .startsWith("not live: the thread worker cannot use a class until the process restarts: ")
                .contains("a.B");
        assertThat(monitor.liveness().isLive(0)).isFalse();
    }

    @Test
    void shouldNotBeLiveWhenAThreadHasDied() {
        run(new IllegalStateException("bug"));

        assertThat(runs).hasValue(1);
        assertThat(monitor.health())
                .hasToString("not live: the thread worker has ended: java.lang.IllegalStateException: bug");
        assertThat(monitor.liveness().isLive(0)).isFalse();
    }

    @Test
    void shouldNotBeLiveWhenAThreadOfAPartWasInterrupted() {
        try (Monitor part = new Monitor("part", List.of(), false)) {
            monitor.liveness().include(part.liveness());
            EdgeThread thread = part.newThread("worker", () -> new CountDownLatch(1).await());
            thread.start();
            assertThat(monitor.health()).hasToString("ready");

            thread.interrupt();
            thread.join();
            assertThat(monitor.health()).hasToString("not live: the thread worker was interrupted");
            assertThat(monitor.liveness().isLive(0)).isFalse();
        }
    }

    @Test
    void shouldNotBeLiveWhileErrorsKeepStoppingANode() {
        Liveness liveness = monitor.liveness();
        long windowNs = Duration.ofMinutes(Liveness.STOP_WINDOW_MINUTES).toNanos();
        for (int i = 1; i < Liveness.MAX_STOPS; i++) {
            liveness.onNodeStopped("node-1", new OutOfMemoryError(), i);
            liveness.onNodeStopped("node-1", new UncheckedIOException(new IOException("disk")), i);
        }
        assertThat(liveness.problems(10)).isEmpty();

        liveness.onNodeStopped("node-1", new StackOverflowError(), 10);
        assertThat(liveness.isLive(windowNs)).isFalse();
        assertThat(liveness.problems(windowNs))
                .containsExactly(new Problem(
                        Impact.NOT_LIVE,
                        ReasonCode.RESTART_NEEDED,
                        "errors have stopped a node 5 times within 10 minutes; the last was "
                                + "java.lang.StackOverflowError"));
        assertThat(liveness.problems(windowNs + 1)).isEmpty();
    }

    @Test
    void shouldStayLiveAndDeliverWhenAListenerThrowsErrors() {
        CompletableFuture<String> delivered = new CompletableFuture<>();
        try (Monitor listened = new Monitor(
                "shop",
                List.of(event -> {
                    switch (event.message()) {
                        case "memory" -> throw new OutOfMemoryError();
                        case "class" -> throw new NoClassDefFoundError("of the application");
                        default -> delivered.complete(event.message());
                    }
                }),
                false)) {
            List.of("memory", "class", "last").forEach(text -> listened.info(EdgeEvent.Type.BACKUP, null, text));

            assertThat(delivered.join()).isEqualTo("last");
            assertThat(listened.health()).hasToString("ready");
        }
    }
}
