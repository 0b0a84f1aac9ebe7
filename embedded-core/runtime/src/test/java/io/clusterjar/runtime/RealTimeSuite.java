package io.clusterjar.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.runtime.virtualnet.InjectedFault;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests specific to the real-time runtime: clock, threads and ports. Time is frozen unless a test unfreezes it. */
abstract class RealTimeSuite extends SocketFailureSuite {
    abstract int loopCount();

    @Override
    NodeRuntime create() {
        NodeRuntime live = new RealTimeRuntime(getClass().getSimpleName(), 42, loopCount());
        live.time().freeze();
        return live;
    }

    @Test
    void shouldWaitForOtherThreadsInRealTimeWhenNoMoreClusterTimeMayPass() {
        Duration limit = Duration.ofMillis(100);
        long beganNs = runtime.time().nowNs();
        AtomicInteger polls = new AtomicInteger();

        boolean held = runtime.poll(() -> polls.incrementAndGet() == 5, Duration.ofSeconds(20), limit);

        assertThat(held).isTrue();
        assertThat(runtime.time().nowNs() - beganNs).isEqualTo(limit.toNanos());
        assertThat(runtime.poll(() -> false, Duration.ofMillis(1), limit)).isFalse();
    }

    @Test
    void shouldGenerateSecretsIndependentlyOfTheSeed() {
        try (NodeRuntime other = new RealTimeRuntime("other", 42, loopCount())) {
            NodeHost twin = other.createHost("a");
            assertThat(twin.random().nextLong()).isEqualTo(a.random().nextLong());
            assertThat(twin.random().secret().nextLong())
                    .isNotEqualTo(a.random().secret().nextLong());
        }
    }

    @Test
    @SuppressWarnings("try") // a view is closed early to check that its port is released
    void shouldGiveViewsPortsAndSidesOfTheirOwn() throws Exception {
        Address atA = echo(a);
        Address atB = echo(b);
        try (ViewPorts near = runtime.view("near");
                ViewPorts far = runtime.view("far")) {
            near.colocateWith("b");
            assertThat(List.of(atA, atB, near.addressOf(atA), near.addressOf(atB), far.addressOf(atB)))
                    .doesNotHaveDuplicates();
            try (Socket nearB = open(near.addressOf(atB));
                    Socket farB = open(far.addressOf(atB));
                    Socket nearA = open(near.addressOf(atA));
                    Socket farA = open(far.addressOf(atA))) {
                for (Socket socket : List.of(nearB, farB, nearA, farA)) {
                    assertThat(roundTrip(socket, "before")).isEqualTo("before");
                }
                Address translated = runtime.call(
                        b,
                        () -> accepted.stream()
                                .filter(recorder -> recorder.stream.remote().port() == nearB.getLocalPort())
                                .findFirst()
                                .orElseThrow()
                                .stream
                                .translate(atA));
                assertThat(translated).isEqualTo(near.addressOf(atA));
                try (InjectedFault cut = runtime.network().isolate("b", LinkCut.BLACKHOLE)) {
                    assertThat(roundTrip(nearB, "x")).isEqualTo("x");
                    assertThat(roundTrip(farA, "x")).isEqualTo("x");
                    send(farB, "y");
                    send(nearA, "y");
                    advance(Duration.ofSeconds(1));
                    assertThat(farB.getInputStream().available()).isZero();
                    assertThat(nearA.getInputStream().available()).isZero();
                    assertThat(cut.isActive()).isTrue();
                }
                assertThat(read(farB, 1)).isEqualTo("y");
                assertThat(read(nearA, 1)).isEqualTo("y");
            }
            Address viewOfB = far.addressOf(atB);
            far.close();
            try (ServerSocket free = new ServerSocket()) {
                free.setReuseAddress(true);
                free.bind(new InetSocketAddress(viewOfB.host(), viewOfB.port()));
            }
        }
    }

    @Test
    void shouldChooseAPortWhoseBusPortExists() {
        for (int i = 0; i < 20; i++) {
            assertThat(listen(b, StreamPlane.CLIENT).port()).isLessThanOrEqualTo(55_535);
        }
    }

    @Test
    void shouldLeaveNoThreadAndNoPortWhenClosed() throws Exception {
        Address at = echo(b);
        try (Socket client = open(at)) {
            assertThat(roundTrip(client, "before")).isEqualTo("before");
            runtime.close();
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        String prefix = "clusterjar-" + getClass().getSimpleName() + "-";
        assertThat(Thread.getAllStackTraces().keySet().stream()
                        .map(Thread::getName)
                        .filter(name -> name.startsWith(prefix))
                        .collect(Collectors.toList()))
                .isEmpty();
        try (ServerSocket free = new ServerSocket()) {
            free.setReuseAddress(true);
            free.bind(new InetSocketAddress(at.host(), at.port()));
            assertThat(free.getLocalPort()).isEqualTo(at.port());
        }
    }

    @Test
    void shouldNotIterateWhileIdle() {
        settle();
        long before = ((RealTimeRuntime) runtime).iterations();
        java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
        assertThat(((RealTimeRuntime) runtime).iterations() - before).isLessThanOrEqualTo(1);
    }

    @Test
    void shouldRunWithRealTimeTimesSpeed() throws Exception {
        CountDownLatch fired = new CountDownLatch(1);
        runtime.call(a, () -> a.timers().after(60_000, fired::countDown));
        runtime.time().unfreeze();
        runtime.time().setSpeed(10_000);
        assertThat(fired.await(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
        runtime.time().freeze();
        long frozenNs = runtime.time().nowNs();
        assertThat(runtime.time().isFrozen()).isTrue();
        assertThat(runtime.time().nowNs()).isEqualTo(frozenNs);
    }

    @Test
    void shouldPassTwentySecondsOfSixTickingNodesQuickly() {
        int[] ticks = new int[1];
        runtime.atSafepoint(() -> {
            for (int i = 0; i < 6; i++) {
                tick(runtime.createHost("node" + i), ticks);
            }
        });
        long leastMs = Long.MAX_VALUE;
        for (int i = 0; i < 5 && leastMs >= 2000; i++) { // retry, because machine load can exceed the limit
            ticks[0] = 0;
            long startNs = System.nanoTime();
            advance(Duration.ofSeconds(20));
            leastMs = Math.min(leastMs, (System.nanoTime() - startNs) / 1_000_000);
            assertThat(ticks[0]).isEqualTo(6 * 200);
        }
        assertThat(leastMs).as("milliseconds, with room for a slow machine").isLessThan(2000);
    }

    private static void tick(NodeHost host, int[] ticks) {
        host.timers().after(100, () -> {
            ticks[0]++;
            tick(host, ticks);
        });
    }

    @Test
    void shouldServeSafepointsFromCallbacksOfManyLoopsAtOnce() throws Exception {
        CountDownLatch done = new CountDownLatch(200);
        for (NodeHost host : List.of(a, b)) {
            runtime.call(host, () -> {
                for (int i = 0; i < 100; i++) {
                    host.timers().after(0, () -> runtime.atSafepoint(done::countDown));
                }
                return host;
            });
        }
        for (int i = 0; i < 100; i++) {
            runtime.atSafepoint(() -> {});
        }
        assertThat(done.await(TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
    }

    @Test
    void shouldRefuseToAdvanceFromACallback() {
        AtomicReference<Throwable> failure = new AtomicReference<>();
        runtime.atSafepoint(() -> a.attach(() -> {}, failure::set));
        runtime.call(a, () -> a.timers().after(0, () -> runtime.time().advance(Duration.ofSeconds(1))));
        settle();
        assertThat(runtime.time().advanceUntil(() -> failure.get() != null, Duration.ofSeconds(1)))
                .isTrue();
        assertThat(failure.get()).isInstanceOf(IllegalStateException.class).hasMessageContaining("callback");
    }

    @Test
    void shouldHangConnectingOutsideWhileCutAndConnectOnceHealed() throws Exception {
        try (ServerSocket outside = new ServerSocket(0, 5, java.net.InetAddress.getLoopbackAddress())) {
            Address at = new Address("127.0.0.1", outside.getLocalPort());
            InjectedFault cut = runtime.network().isolate("a", LinkCut.BLACKHOLE);
            StreamRecorder hangs = connect(a, at, StreamPlane.REPLICATION);
            write(a, hangs, "x");
            advance(Duration.ofSeconds(100));
            assertThat(hangs.events).isEmpty();
            cut.close();
            try (Socket peer = outside.accept()) {
                peer.setSoTimeout(TIMEOUT_MS);
                assertThat(read(peer, 1)).isEqualTo("x");
            }
            runtime.network().isolate("a", LinkCut.BLACKHOLE);
            StreamRecorder timesOut = connect(a, at, StreamPlane.REPLICATION);
            advance(Duration.ofSeconds(200));
            assertThat(timesOut.events).containsExactly("TIMED_OUT");
        }
    }

    @Test
    void shouldNameThePortWhenItIsTaken() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 5, java.net.InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            assertThatThrownBy(() -> runtime.call(
                            b,
                            () -> b.net()
                                    .listen(
                                            Listener.ofClients(new Address("127.0.0.1", port)),
                                            stream -> new StreamRecorder())))
                    .isInstanceOf(java.io.UncheckedIOException.class)
                    .hasMessageContaining(Integer.toString(port));
        }
    }
}
