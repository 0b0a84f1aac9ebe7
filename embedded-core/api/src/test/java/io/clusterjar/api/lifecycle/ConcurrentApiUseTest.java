package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;

import io.clusterjar.Await;
import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.HeldMessages;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeState;
import io.clusterjar.access.Handles;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Calls the public API at random from several threads while pauses expire and the deployment is closed. Calls may be
 * rejected, but none may hang. {@code -Dclusterjar.test.rounds} and {@code -Dclusterjar.test.seed} vary the run.
 */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@Tag("slow")
class ConcurrentApiUseTest {
    private static final int ROUNDS = Integer.getInteger("clusterjar.test.rounds", Tier.isLong() ? 150 : 50);
    private static final long SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final int THREADS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** A thread stops after this many calls on the closed deployment. */
    private static final int MAX_REJECTIONS_AFTER_CLOSE = 3;

    private interface Call {
        void make(EmbeddedCluster cluster, SplittableRandom random);
    }

    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void shouldNeitherHangNorBreakWhenManyThreadsUseItAndItIsClosed(int eventLoops) {
        SplittableRandom seeds = new SplittableRandom(SEED);
        for (int round = 0; round < ROUNDS; round++) {
            runRound("round " + round + " with " + eventLoops + " loops", eventLoops, seeds.split());
            if (!failures.isEmpty()) {
                AssertionError error = new AssertionError("round " + round + ": " + failures.peek());
                failures.forEach(error::addSuppressed);
                throw error;
            }
        }
    }

    private void runRound(String name, int eventLoops, SplittableRandom random) {
        EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(2)
                .replicas(1)
                .eventLoops(eventLoops)
                .start();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < THREADS; i++) {
            SplittableRandom own = random.split();
            threads.add(start(name + ", caller " + i, () -> call(cluster, own)));
        }
        LockSupport.parkNanos(random.nextLong(12_000_000));
        threads.add(start(name + ", first closer", cluster::close));
        threads.add(start(name + ", second closer", cluster::close));
        long endNs = System.nanoTime() + TIMEOUT.toNanos();
        for (Thread thread : threads) {
            join(thread, endNs);
        }
        assertThat(cluster.describe()).contains("node-4");
        assertThat(cluster.node(0).state()).isEqualTo(NodeState.DOWN);
        assertThat(cluster.faults()).isEmpty();
    }

    private Thread start(String name, Runnable body) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((source, failure) -> failures.add(failure));
        thread.start();
        return thread;
    }

    private static void join(Thread thread, long endNs) {
        try {
            thread.join(Math.max(1, (endNs - System.nanoTime()) / 1_000_000));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
        if (thread.isAlive()) {
            StringBuilder dump = new StringBuilder(thread.getName() + " hangs\n");
            for (Map.Entry<Thread, StackTraceElement[]> each :
                    Thread.getAllStackTraces().entrySet()) {
                dump.append(each.getKey()).append(' ').append(each.getKey().getState());
                Arrays.stream(each.getValue())
                        .forEach(frame -> dump.append("\n    ").append(frame));
                dump.append('\n');
            }
            fail(dump.toString());
        }
    }

    private void call(EmbeddedCluster cluster, SplittableRandom random) {
        int rejections = 0;
        while (rejections < MAX_REJECTIONS_AFTER_CLOSE) {
            try {
                CALLS.get(random.nextInt(CALLS.size())).make(cluster, random);
            } catch (ClusterjarException e) {
                rejections += Handles.deployment(cluster).launcher().isClosed()
                        ? 1
                        : 0; // Expected: closed, down or unassigned.
            } catch (RuntimeException | Error e) {
                failures.add(e);
                return;
            }
            if (Handles.deployment(cluster).launcher().isClosed()) {
                rejections++;
            }
        }
    }

    // ---- API calls

    private static ClusterNode node(EmbeddedCluster cluster, SplittableRandom random) {
        return cluster.node(random.nextInt(cluster.nodes().size()));
    }

    private static Duration shortDuration(SplittableRandom random) {
        return Duration.ofNanos(1 + random.nextLong(4_000_000));
    }

    /** Closes the fault in three of four cases, and otherwise leaves it active. */
    private static void use(Fault fault, SplittableRandom random) {
        assertThat(fault.description()).isNotEmpty();
        if (random.nextInt(4) > 0) {
            Thread.onSpinWait();
            fault.isActive();
            fault.close();
            assertThat(fault.isActive()).isFalse();
        }
    }

    private static Await await(EmbeddedCluster cluster, SplittableRandom random) {
        Await await = cluster.await().atMost(shortDuration(random));
        return random.nextBoolean() ? await : await.fastForward();
    }

    private static final List<Call> CALLS = List.of(
            (cluster, random) -> cluster.masters(),
            (cluster, random) -> cluster.replicas(),
            (cluster, random) -> cluster.replicasOf(node(cluster, random)),
            (cluster, random) -> cluster.masterOf("a"),
            (cluster, random) -> cluster.describe(),
            (cluster, random) -> cluster.faults(),
            (cluster, random) -> cluster.recentEvents(),
            (cluster, random) -> cluster.timeline().ascii(120),
            (cluster, random) -> cluster.timeline().note("a note"),
            (cluster, random) -> cluster.timeline().client("someone"),
            (cluster, random) -> cluster.node(node(cluster, random).address()),
            (cluster, random) -> node(cluster, random).keyCount(),
            (cluster, random) -> node(cluster, random).seesFailed(cluster.node(1)),
            (cluster, random) -> node(cluster, random).master(),
            (cluster, random) -> node(cluster, random).execute("PING"),
            (cluster, random) -> node(cluster, random).execute("GET", "a"),
            (cluster, random) -> {
                try (LocalClient client = cluster.client()) {
                    client.set("a", "1");
                    client.get("a");
                }
            },
            (cluster, random) -> use(cluster.network().isolate(node(cluster, random)), random),
            (cluster, random) -> use(cluster.network().partition(cluster.node(0), cluster.node(3)), random),
            (cluster, random) -> use(cluster.network().allLinks().latency(shortDuration(random)), random),
            (cluster, random) ->
                    use(cluster.network().linksOf(node(cluster, random)).loss(0.1), random),
            (cluster, random) ->
                    cluster.network().linksOf(node(cluster, random)).reset(),
            (cluster, random) -> {
                HeldMessages held =
                        cluster.network().messages(BusMessageType.PING).hold();
                held.release();
                use(held, random);
            },
            (cluster, random) -> use(cluster.network().tcpRetries(random.nextInt(20)), random),
            (cluster, random) -> cluster.network().heal(),
            (cluster, random) -> use(node(cluster, random).pause(), random),
            (cluster, random) -> node(cluster, random).pause(shortDuration(random)),
            (cluster, random) -> node(cluster, random).pause(shortDuration(random)),
            (cluster, random) -> node(cluster, random).resume(),
            (cluster, random) -> use(node(cluster, random).crash(), random),
            (cluster, random) -> use(node(cluster, random).crash(CrashMode.POWER_LOSS), random),
            (cluster, random) -> node(cluster, random).stop(),
            (cluster, random) -> node(cluster, random).restart(),
            (cluster, random) -> node(cluster, random).restartWithoutData(),
            (cluster, random) -> use(node(cluster, random).disk().slow(Duration.ofMillis(1)), random),
            (cluster, random) -> use(node(cluster, random).clock().skew(shortDuration(random)), random),
            (cluster, random) -> use(node(cluster, random).clock().drift(1.01), random),
            (cluster, random) -> node(cluster, random).clock().now(),
            (cluster, random) -> cluster.clock().now(),
            (cluster, random) -> cluster.clock().advance(Duration.ofMillis(random.nextInt(2000))),
            (cluster, random) ->
                    cluster.clock().advanceUntil(() -> cluster.masters().isEmpty(), shortDuration(random)),
            (cluster, random) -> use(cluster.clock().speed(1 + random.nextInt(100)), random),
            (cluster, random) -> use(cluster.clock().freeze(), random),
            (cluster, random) -> cluster.healAll(),
            (cluster, random) -> cluster.reset(),
            (cluster, random) -> cluster.clientView("z" + random.nextInt(3)).placeWith(node(cluster, random)),
            (cluster, random) -> cluster.clientView("z1").placeAlone().addresses(),
            (cluster, random) -> await(cluster, random).converged(),
            (cluster, random) -> await(cluster, random).masterOf("a").isKnown(),
            (cluster, random) -> await(cluster, random).until("nothing hangs", () -> {
                cluster.describe();
                cluster.faults();
                return Handles.deployment(cluster).launcher().isClosed();
            }),
            (cluster, random) -> {
                Fault cut = cluster.network().isolate(node(cluster, random));
                await(cluster, random).until("it heals", () -> {
                    cut.close();
                    return !cut.isActive();
                });
            },
            (cluster, random) -> cluster.queryAtomically(() -> {
                cluster.close();
                return true;
            }));
}
