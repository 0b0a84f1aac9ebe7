package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.util.Fifo;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Any throwable on a loop thread must be reported, and must not leave a caller blocked. */
@Timeout(30)
class LoopThreadTest extends TwoHostFixture {
    private final List<Throwable> failures = new ArrayList<>();

    @Override
    NodeRuntime create() {
        return new RealTimeRuntime("LoopThreadTest", 42);
    }

    private void recordFailures() {
        runtime.atSafepoint(() -> {
            a.attach(() -> {}, failures::add);
            b.attach(() -> {}, failures::add);
        });
    }

    private void awaitDeath(NodeHost host) {
        assertThat(runtime.await(() -> !host.isAlive(), Duration.ofSeconds(10), Duration.ZERO))
                .isTrue();
    }

    /** Throws a checked exception without declaring it, as Kotlin code can. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void throwUndeclared(Throwable failure) throws E {
        throw (E) failure;
    }

    @Test
    void shouldWrapAnUndeclaredCheckedException() {
        IOException failure = new IOException("as if");
        for (int i = 0; i < 20; i++) { // covers execution on the caller's thread and on the loop thread
            assertThatThrownBy(() -> runtime.atSafepoint(() -> throwUndeclared(failure)))
                    .isInstanceOf(CompletionException.class)
                    .hasCause(failure);
        }
        assertThat(runtime.call(a, () -> "alive")).isEqualTo("alive");
    }

    @Test
    void shouldStopTheNodeThatThrowsACheckedException() {
        recordFailures();
        IOException failure = new IOException("as if");
        runtime.call(a, () -> a.timers().after(0, () -> throwUndeclared(failure)));
        awaitDeath(a);
        assertThat(failures).containsExactly(failure);
        assertThat(runtime.call(b, () -> "alive")).isEqualTo("alive");
    }

    @Test
    void shouldStopTheNodeWhoseEventQueueCannotGrow() {
        recordFailures();
        b.pause();
        runtime.atSafepoint(() -> {
            b.backlog = new Fifo<>() {
                @Override
                protected @Nullable Object[] allocate(int count) {
                    throw new OutOfMemoryError("as if");
                }
            };
            for (int i = 0; i < 100; i++) {
                b.deliver(() -> {});
            }
        });
        awaitDeath(b);
        assertThat(failures).singleElement().isInstanceOf(OutOfMemoryError.class);
        assertThat(runtime.call(a, () -> "alive")).isEqualTo("alive");
        assertThat(runtime.call(runtime.createHost("b"), () -> "again")).isEqualTo("again");
    }

    /** A log handler that throws, as it would without memory for the message. */
    private static final class BrokenLog extends Handler {
        @Override
        public void publish(LogRecord record) {
            throw new StackOverflowError("the log, as if");
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    @Test
    void shouldContinueWhenLoggingAFailureFails() {
        recordFailures();
        Logger log = Logger.getLogger(RealTimeRuntime.class.getName());
        Handler broken = new BrokenLog();
        log.addHandler(broken);
        try {
            IllegalStateException failure = new IllegalStateException("as if");
            runtime.atSafepoint(() -> runtime.after(Duration.ZERO, () -> {
                throw failure;
            }));
            awaitDeath(a);
            awaitDeath(b);
            assertThat(failures).containsOnly(failure).hasSize(2);
            assertThat(failure.getSuppressed()).singleElement().isInstanceOf(StackOverflowError.class);
            assertThat(runtime.call(runtime.createHost("a"), () -> "again")).isEqualTo("again");
        } finally {
            log.removeHandler(broken);
        }
    }

    /** Without its selector a loop can neither block nor be woken, and every iteration fails. */
    @Test
    void shouldReleaseWaitersWhenTheLoopIsBroken() throws Exception {
        recordFailures();
        Address at = listen(b, StreamPlane.CLIENT, true).address();
        try (Socket client = RealTimeSuite.open(at)) {
            client.getOutputStream().write('x');
            assertThat(client.getInputStream().read()).isEqualTo('x');
            CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(
                    () -> runtime.await(() -> !a.isAlive() && !b.isAlive(), Duration.ofSeconds(20), Duration.ZERO));

            Objects.requireNonNull(runtime.loops().get(0).poller).close();

            assertThat(waiting.get(10, TimeUnit.SECONDS)).isTrue();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(failures).hasSize(2);
            assertThat(runtime.call(a, () -> "an answer")).isEqualTo("an answer");
        }
        CompletableFuture.runAsync(runtime::close).get(10, TimeUnit.SECONDS);
    }
}
