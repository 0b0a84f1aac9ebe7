package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.virtualnet.ListenerRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.channels.ClosedSelectorException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** A failing task stops its node, or all nodes of its loop. The failure is reported and the loop keeps running. */
class FailingTasksTest extends TwoHostFixture {
    private final List<Throwable> failures = new ArrayList<>();

    @Override
    NodeRuntime create() {
        return new RealTimeRuntime("FailingTasksTest", 42, 2);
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

    @Test
    void shouldStopOnlyTheNodeWhoseEndOfIterationFails() throws IOException {
        Address at = listen(b, StreamPlane.CLIENT, true).address();
        OutOfMemoryError failure = new OutOfMemoryError("as if");
        runtime.atSafepoint(() -> {
            a.attach(() -> {}, failures::add);
            b.attach(
                    () -> {
                        throw failure;
                    },
                    failures::add);
        });
        try (Socket client = RealTimeSuite.open(at)) {
            awaitDeath(b);
            assertThat(failures).containsExactly(failure);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
        assertThat(a.isAlive()).isTrue();
    }

    /**
     * The effect of a failure in the network layer is unknown, so all nodes of the loop stop. They can be restarted.
     */
    @Test
    void shouldStopAllNodesOfALoopWhenAnUnownedTaskFails() {
        recordFailures();
        IllegalStateException failure = new IllegalStateException("as if");
        runtime.atSafepoint(() -> runtime.after(Duration.ZERO, () -> {
            throw failure;
        }));
        awaitDeath(a); // unowned timers run on the first loop
        assertThat(failures).containsExactly(failure);
        assertThat(b.isAlive()).isTrue();

        NodeHost again = runtime.createHost("a");
        assertThat(runtime.call(again, () -> "alive")).isEqualTo("alive");
    }

    @Test
    void shouldRethrowToTheCallerWhenAQueryFails() {
        StackOverflowError failure = new StackOverflowError("as if");
        for (int i = 0; i < 20; i++) { // covers execution on the caller's thread and on the loop thread
            assertThatThrownBy(() -> runtime.call(a, () -> {
                        throw failure;
                    }))
                    .isSameAs(failure);
            assertThatThrownBy(() -> runtime.atSafepoint(() -> {
                        throw failure;
                    }))
                    .isSameAs(failure);
        }
        assertThat(a.isAlive()).isTrue();
    }

    @Test
    void shouldStopAllNodesWhenACloseHookFails() {
        IllegalStateException failure = new IllegalStateException("as if");
        runtime.onClose(() -> {
            throw failure;
        });

        assertThatThrownBy(runtime::close).isSameAs(failure);

        assertThat(a.isAlive()).isFalse();
        assertThat(b.isAlive()).isFalse();
    }

    @Test
    void shouldReleaseResourcesWhenStartUpFails() {
        List<Poller> made = new ArrayList<>();
        assertThatThrownBy(() -> new RealTimeRuntime("half", 42, 3, memory -> {
                    if (made.size() == 2) {
                        throw new UncheckedIOException(new IOException("Too many open files"));
                    }
                    made.add(new Poller(memory));
                    return made.get(made.size() - 1);
                }))
                .hasMessageContaining("Too many open files");

        assertThat(made)
                .hasSize(2)
                .allSatisfy(
                        poller -> assertThatThrownBy(poller::selectNow).isInstanceOf(ClosedSelectorException.class));
    }

    @Test
    void shouldNotRegisterAViewWithoutFreePorts() {
        Address at = listen(b, StreamPlane.CLIENT);
        ListenerRegistry.Entry taken = Objects.requireNonNull(
                runtime.registry().open(new Address("127.0.0.1", 1), a, stream -> new StreamRecorder()));
        for (int port = 2; port <= Address.MAX_PORT; port++) {
            if (port != at.port()) {
                runtime.registry().alias(new Address("127.0.0.1", port), taken);
            }
        }
        assertThatThrownBy(() -> runtime.view("z1")).isInstanceOf(UncheckedIOException.class);
        taken.close();

        assertThat(runtime.view("z1").addressOf(at)).isNotEqualTo(at);
    }

    // ---- long clock advances

    /** Schedules timers endlessly, so that a long clock advance does not finish. */
    private void keepBusy(NodeHost host) {
        host.timers().after(1, () -> keepBusy(host));
    }

    private Thread advanceForEver(AtomicReference<Throwable> thrown) throws InterruptedException {
        runtime.call(a, () -> {
            keepBusy(a);
            return a;
        });
        CountDownLatch begun = new CountDownLatch(1);
        Thread advancing = new Thread(() -> {
            try {
                runtime.time()
                        .advanceUntil(
                                () -> {
                                    begun.countDown();
                                    return false;
                                },
                                Duration.ofDays(18_000));
            } catch (RuntimeException e) {
                thrown.set(e);
            }
        });
        advancing.start();
        begun.await();
        return advancing;
    }

    @Test
    void shouldServeCallsAndHonourInterruptsDuringALongAdvance() throws Exception {
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        Thread advancing = advanceForEver(thrown);

        long seenMs = runtime.inspect(() -> runtime.time().nowMs());
        assertThat(runtime.call(b, () -> "answer")).isEqualTo("answer");
        runtime.atSafepoint(b::kill);
        assertThat(runtime.await(() -> runtime.time().nowMs() > seenMs, Duration.ofSeconds(10), Duration.ZERO))
                .isTrue();
        assertThat(advancing.isAlive()).isTrue();

        advancing.interrupt();
        advancing.join();
        assertThat(thrown.get()).isInstanceOf(IllegalStateException.class).hasMessageContaining("Interrupted");
        long afterMs = runtime.time().nowMs();
        assertThat(runtime.await(() -> runtime.time().nowMs() > afterMs, Duration.ofSeconds(10), Duration.ZERO))
                .as("time runs on")
                .isTrue();
    }

    @Test
    void shouldAbortALongAdvanceWhenTheRuntimeIsClosed() throws Exception {
        AtomicReference<Throwable> thrown = new AtomicReference<>();
        Thread advancing = advanceForEver(thrown);
        runtime.close();
        advancing.join();
        assertThat(thrown.get()).isInstanceOf(RuntimeClosedException.class);
    }

    @Test
    void shouldNeverFireATimerWhoseDeadlineOverflows() {
        AtomicReference<String> fired = new AtomicReference<>();
        runtime.call(a, () -> a.timers().after(Long.MAX_VALUE, () -> fired.set("too early")));
        runtime.time().advance(Duration.ofDays(1000));
        assertThat(fired.get()).isNull();
        assertThat(a.isAlive()).isTrue();
    }
}
