package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a stopped or crashed node can be garbage-collected while its handle, clients and cluster remain in use.
 */
class DeadNodesTest {
    private static final int LIVES = 10;

    static Stream<Named<Consumer<ClusterNode>>> deaths() {
        return Stream.of(
                Named.of("crash", ClusterNode::crash),
                Named.of("power loss", node -> node.crash(CrashMode.POWER_LOSS)),
                Named.of("stop", ClusterNode::stop));
    }

    @ParameterizedTest
    @MethodSource("deaths")
    void shouldLetItsMemoryGoWhenItDies(Consumer<ClusterNode> death) throws IOException {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(2).replicas(1).start();
                LocalClient inside = cluster.client()) {
            ClusterNode node = cluster.masterOf("key");
            try (RespClient outside = new RespClient(new Socket(InetAddress.getLoopbackAddress(), node.port()))) {
                inside.execute("SET", "key", "value");
                outside.call("GET", "key");
                cluster.await().replicated();
                WeakReference<Object> life = lifeOf(node);

                death.accept(node);

                assertForgotten(List.of(life));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldHoldUpNobodyWhileItLoadsWhatItHad(boolean withAllOthers) throws InterruptedException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("rdbcompression", "no").start()) {
            ClusterNode node = redis.initialMaster();
            for (int i = 0; i < 100; i++) {
                node.execute("SET", "k" + i, "value ".repeat(100_000));
            }
            node.execute("SAVE");
            Fault crash = node.crash();
            CountDownLatch asked = new CountDownLatch(1);
            CompletableFuture<String> other = CompletableFuture.supplyAsync(() -> firstAnswer(node, asked));
            asked.await();

            if (withAllOthers) {
                redis.healAll();
            } else {
                crash.close();
            }

            assertThat(other.join()).startsWith("LOADING");
            assertThat(node.keyCount()).isEqualTo(100);
        }
    }

    private static String firstAnswer(ClusterNode node, CountDownLatch asked) {
        while (true) {
            try {
                return String.valueOf(node.execute("GET", "k1"));
            } catch (RedisErrorException e) {
                return e.getMessage();
            } catch (IllegalStateException e) {
                asked.countDown(); // The node is still down.
            }
        }
    }

    /** Restarts before any peer notices, so that messages for one incarnation reach the next. */
    @Test
    void shouldLeaveNothingBehindWhenItIsRestartedOften() throws IOException {
        List<WeakReference<Object>> lives = new ArrayList<>();
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
                EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(2).replicas(1).start()) {
            for (ClusterNode node : List.of(redis.node(0), redis.node(1), cluster.node(0), cluster.node(3))) {
                for (int i = 0; i < LIVES; i++) {
                    lives.add(lifeOf(node));
                    try (RespClient outside =
                            new RespClient(new Socket(InetAddress.getLoopbackAddress(), node.port()))) {
                        outside.call("PING");
                        node.execute("PING");
                        node.restart();
                    }
                }
            }
            assertForgotten(lives);
        }
    }

    private static WeakReference<Object> lifeOf(ClusterNode node) {
        return new WeakReference<>(node.member().node());
    }

    private static void assertForgotten(List<WeakReference<Object>> lives) {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(20); // A descheduled thread may hold a reference.
        while (lives.stream().anyMatch(life -> life.get() != null) && System.nanoTime() < endNs) {
            System.gc();
        }
        assertThat(lives.stream().filter(life -> life.get() != null)).isEmpty();
    }
}
