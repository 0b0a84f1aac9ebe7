package io.clusterjar.api.clock;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.TimelineEvent;
import io.clusterjar.testing.OtherJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Checks that time in which the nodes could not run counts for TTLs, but not for failure detection. */
class StallTest {
    private static final Duration TIMEOUT = Duration.ofMillis(400);
    /** Long enough for every cron to run and for its effects to show. */
    private static final Duration AFTERMATH = Duration.ofSeconds(3);

    private static EmbeddedCluster startCluster(int loops) {
        return EmbeddedCluster.builder()
                .replicas(1)
                .eventLoops(loops)
                .nodeTimeout(TIMEOUT)
                .config("repl-ping-replica-period", "1")
                .config("repl-timeout", "3")
                .start();
    }

    /** Keeps every event loop of the deployment from running. */
    private static void stall(RedisDeployment deployment, Duration duration) {
        deployment.queryAtomically(() -> {
            long endNs = System.nanoTime() + duration.toNanos();
            while (System.nanoTime() < endNs) {
                LockSupport.parkNanos(endNs - System.nanoTime());
            }
            return null;
        });
    }

    private static List<String> eventsAfter(RedisDeployment deployment, long cursor) {
        deployment.clock().advance(AFTERMATH);
        return deployment.timeline().eventsAfter(cursor, 100).events().stream()
                .filter(event -> event.lane().isPresent())
                .map(TimelineEvent::toString)
                .toList();
    }

    @Tag("slow")
    @Test
    void shouldExpireKeysButNotTiltWhenTheLoopsStall() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().eventLoops(2).start()) {
            for (SentinelNode sentinel : redis.sentinels()) {
                sentinel.execute("SENTINEL", "DEBUG", "tilt-trigger", Long.toString(TIMEOUT.toMillis()));
            }
            redis.node(0).execute("SET", "k", "v", "PX", Long.toString(TIMEOUT.toMillis()));
            long cursor = redis.timeline().cursor();
            Instant before = redis.clock().now();

            stall(redis, TIMEOUT.multipliedBy(2));

            assertThat(redis.node(0).execute("GET", "k")).isNull();
            assertThat(redis.clock().now()).isAfterOrEqualTo(before.plus(TIMEOUT.multipliedBy(2)));
            assertThat(eventsAfter(redis, cursor)).isEmpty();
        }
    }

    @Test
    void shouldTiltWhenAPausedSentinelIsStalled() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().start()) {
            SentinelNode sentinel = redis.sentinel(0);
            sentinel.execute("SENTINEL", "DEBUG", "tilt-trigger", Long.toString(TIMEOUT.toMillis()));
            sentinel.pause();

            stall(redis, TIMEOUT);
            sentinel.resume();

            assertThat(redis.clock().advanceUntil(sentinel::isTilted, AFTERMATH))
                    .isTrue();
        }
    }

    @Test
    @Tag("slow")
    void shouldFailOverWhenAStallExceedsTheValidityOfTheReplica() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .replicas(1)
                .nodeTimeout(TIMEOUT)
                .config("repl-ping-replica-period", "1")
                .config("cluster-replica-validity-factor", "3")
                .start()) {
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            master.crash();
            cluster.await().until("the link is down", () -> !replica.isLinkedTo(master));

            stall(cluster, Duration.ofMillis(2700)); // the validity is 2.6s

            assertThat(cluster.clock().advanceUntil(replica::isMaster, Duration.ofMinutes(1)))
                    .isTrue();
        }
    }

    @Test
    @Tag("slow")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGSTOP")
    void shouldSuspectNobodyWhenTheJvmIsStopped() throws IOException, InterruptedException {
        Process jvm = OtherJvm.start(System.getProperty("java.home"), List.of(), Stopped.class);
        try (BufferedReader output = new BufferedReader(new InputStreamReader(jvm.getInputStream(), UTF_8))) {
            assertThat(output.readLine()).isEqualTo("started");

            signal(jvm, "-STOP");
            assertThat(jvm.waitFor(5, TimeUnit.SECONDS)).isFalse();
            signal(jvm, "-CONT");
            jvm.getOutputStream().close();

            assertThat(output.lines()).containsExactly("[]", "[]", "[]", "failed over");
        } finally {
            jvm.destroyForcibly().waitFor();
        }
    }

    private static void signal(Process process, String signal) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill " + signal + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    /** Prints the events of three deployments between the start and the end of its input. */
    static final class Stopped {
        public static void main(String[] args) throws IOException {
            try (EmbeddedCluster oneLoop = startCluster(1);
                    EmbeddedCluster threeLoops = startCluster(3);
                    EmbeddedSentinel sentinel =
                            EmbeddedSentinel.builder().downAfter(TIMEOUT).start()) {
                List<RedisDeployment> all = List.of(oneLoop, threeLoops, sentinel);
                List<Long> cursors =
                        all.stream().map(each -> each.timeline().cursor()).toList();
                System.out.println("started");
                System.in.readAllBytes();
                for (int i = 0; i < all.size(); i++) {
                    System.out.println(eventsAfter(all.get(i), cursors.get(i)));
                }
                ClusterNode master = sentinel.masters().get(0);
                String name = sentinel.masterNames().get(0);
                sentinel.sentinel(0).execute("SENTINEL", "FAILOVER", name);
                sentinel.await()
                        .atMost(Duration.ofSeconds(20))
                        .masterNamed(name)
                        .isNot(master); // TILT lasts 30s
                System.out.println("failed over");
            }
        }
    }
}
