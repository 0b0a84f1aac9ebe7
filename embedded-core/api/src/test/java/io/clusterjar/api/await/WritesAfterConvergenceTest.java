package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.Network;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisError;
import io.clusterjar.RequestPattern;
import io.clusterjar.ServerVersion;
import io.clusterjar.frameworks.DataCleanup;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that masters accept writes after {@code converged()}, and that it names the cause if they cannot. */
class WritesAfterConvergenceTest {
    /** One key for each of three shards. */
    private static final List<String> KEYS = List.of("a", "b", "c");

    static LongStream seeds() {
        long first = Long.getLong("clusterjar.test.seed", 0);
        return LongStream.range(first, first + Integer.getInteger("clusterjar.test.seeds", Tier.select(8, 40, 100)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAcceptWritesWhenConvergedAfterAHealedFault(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        int replicas = 1 + random.nextInt(3);
        int required = random.nextInt(replicas + 1);
        try (RedisDeployment redis = start(random, replicas, required, seed)) {
            if (random.nextBoolean()) {
                redis.network().allLinks().latency(Duration.ofMillis(1 + random.nextInt(100)));
            }
            ClusterNode master = redis.masters().get(0);
            ClusterNode replica = redis.replicasOf(master).get(0);
            redis.clock().advance(Duration.ofMillis(random.nextInt(10_000)));
            Fault fault = inject(random, master, replica);
            redis.clock().advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 30_000 : 70_000)));
            fault.close();

            if (!awaitConvergence(redis)) {
                return;
            }

            List<ClusterNode> masters = redis.masters();
            for (int step = 0; step < 20; step++) {
                assertThatCode(() -> writeToAllShards(redis))
                        .as("step %d after converged(), after %s", step, fault.description())
                        .doesNotThrowAnyException();
                redis.clock().advance(Duration.ofMillis(step < 12 ? 250 : 3000));
            }
            assertThat(redis.masters()).as("after %s", fault.description()).isEqualTo(masters);
        }
    }

    /** Returns false if a master has lost a required replica for good, because it follows the old master. */
    private static boolean awaitConvergence(RedisDeployment redis) {
        try {
            redis.await().fastForward().converged();
            return true;
        } catch (AwaitTimeoutException e) {
            assertThat(e).hasMessageContainingAll("min-replicas-to-write", "a replica of a replica");
            return false;
        }
    }

    private static RedisDeployment start(Random random, int replicas, int required, long seed) {
        DeploymentBuilder<?> builder = switch (random.nextInt(3)) {
            case 0 -> EmbeddedRedis.builder().replicas(replicas);
            case 1 -> EmbeddedSentinel.builder().replicas(replicas);
            default -> EmbeddedCluster.builder().masters(3).replicas(replicas);
        };
        return builder.version(ServerVersion.values()[random.nextInt(ServerVersion.values().length)])
                .minReplicasToWrite(required)
                .config("min-replicas-max-lag", random.nextBoolean() ? "10" : Integer.toString(2 + random.nextInt(8)))
                .startStepped(seed);
    }

    private static Fault inject(Random random, ClusterNode master, ClusterNode replica) {
        Network network = master.deployment().network();
        ClusterNode either = random.nextBoolean() ? master : replica;
        return switch (random.nextInt(10)) {
            case 0 -> network.isolate(either);
            case 1 -> network.link(replica, master).oneWay().cut(CutMode.BLACKHOLE);
            case 2 -> network.link(master, replica).oneWay().cut(CutMode.BLACKHOLE);
            case 3 -> network.link(master, replica).cut(CutMode.RESET);
            case 4 -> network.link(master, replica).latency(Duration.ofSeconds(12));
            case 5 -> either.pause();
            case 6 -> either.crash(CrashMode.values()[random.nextInt(CrashMode.values().length)]);
            case 7 -> network.link(master, replica).flaky(Duration.ofMillis(100), Duration.ofSeconds(12));
            default -> network.partition(master, replica);
        };
    }

    private static void writeToAllShards(RedisDeployment redis) {
        for (String key : KEYS) {
            redis.findMasterOf(redis instanceof EmbeddedSentinel ? "mymaster" : key)
                    .orElseThrow()
                    .execute("SET", key, "v");
        }
    }

    /** Starts a master without pings, whose two replicas therefore stay in sync behind a cut. */
    private static DeploymentBuilder<?> idle(int required) {
        return EmbeddedRedis.builder()
                .replicas(2)
                .minReplicasToWrite(required)
                .config("enable-debug-command", "yes")
                .config("repl-ping-replica-period", "3600");
    }

    /** Leaves the acknowledgements of the replicas waiting for a retransmission, which is due in about 12 s. */
    private static void cutAndHeal(RedisDeployment redis) {
        Fault cut = redis.network().isolate(redis.node(0));
        redis.clock().advance(Duration.ofSeconds(14));
        cut.close();
        assertThatThrownBy(() -> redis.node(0).execute("SET", "k", "v")).hasMessageContaining("NOREPLICAS");
    }

    static Stream<Arguments> lastingCauses() {
        return Stream.of(
                lasting(
                        "node-2 and node-1 are cut off",
                        redis -> redis.network().partition(redis.node(0), redis.node(1))),
                lasting(
                        "node-2 and node-1 are cut off",
                        redis -> redis.network()
                                .link(redis.node(1), redis.node(0))
                                .oneWay()
                                .cut(CutMode.BLACKHOLE)),
                lasting("takes 4m", redis -> redis.network().allLinks().latency(Duration.ofMinutes(2))),
                lasting("has 1 of the 2 replicas", redis -> redis.node(1).crash()),
                lasting("has 1 of the 2 replicas", redis -> redis.node(1).pause()),
                lasting("has 1 of the 2 replicas", redis -> redis.node(1).execute("DEBUG", "PAUSE-CRON", "1")),
                lasting(
                        "has 1 of the 2 replicas",
                        redis -> redis.node(1)
                                .execute(
                                        "REPLICAOF",
                                        redis.node(2).host(),
                                        "" + redis.node(2).port())),
                lasting(
                        "has 2 of the 3 replicas",
                        redis -> redis.node(0).execute("CONFIG", "SET", "min-replicas-to-write", "3")),
                lasting("node-1 has paused", redis -> redis.node(0).execute("CLIENT", "PAUSE", "600000", "WRITE")),
                lasting("MISCONF", redis -> {
                    redis.node(0).execute("CONFIG", "SET", "save", "3600 1");
                    redis.node(0).disk().full();
                    redis.node(0).execute("BGSAVE");
                    redis.clock().advance(Duration.ofSeconds(1));
                }));
    }

    private static Arguments lasting(String message, Consumer<RedisDeployment> action) {
        return Arguments.of(message, action);
    }

    private static Named<Consumer<RedisDeployment>> cause(String name, Consumer<RedisDeployment> action) {
        return Named.of(name, action);
    }

    @ParameterizedTest
    @MethodSource("lastingCauses")
    void shouldNameTheCauseWhenAMasterCannotKeepAcceptingWrites(String message, Consumer<RedisDeployment> cause) {
        try (RedisDeployment redis = idle(2).startStepped(1)) {
            cause.accept(redis);

            assertThatThrownBy(() -> redis.await().converged())
                    .isInstanceOf(AwaitTimeoutException.class)
                    .hasMessageContaining(message);
        }
    }

    @Test
    void shouldNotWaitForMissingReplicasWhenCleaningUpBetweenTests() {
        try (RedisDeployment redis = idle(1).startStepped(1)) {
            redis.node(0).execute("CONFIG", "SET", "min-replicas-to-write", "3");
            Instant before = redis.clock().now();

            DataCleanup.healAndFlush(redis);

            assertThat(Duration.between(before, redis.clock().now())).isLessThan(Duration.ofSeconds(60));
            assertThat(redis.isConverged()).isTrue();
        }
    }

    static Stream<Named<Consumer<RedisDeployment>>> unrelatedFaults() {
        return Stream.of(
                cause("a crashed replica", redis -> redis.node(1).crash()),
                cause("a paused replica", redis -> redis.node(1).pause()),
                cause("latency", redis -> redis.network().allLinks().latency(Duration.ofMillis(2))),
                cause("a cut between replicas", redis -> redis.network().partition(redis.node(1), redis.node(2))),
                cause("a replica's full disk", redis -> redis.node(1).disk().full()),
                cause(
                        "a request fault",
                        redis -> redis.when(RequestPattern.command("HGET")).answerError(RedisError.LOADING)),
                cause(
                        "slow clients",
                        redis -> redis.network().repliesToClients().latency(Duration.ofSeconds(1))));
    }

    @ParameterizedTest
    @MethodSource("unrelatedFaults")
    void shouldAcceptWritesWhenAnUnrelatedFaultIsStillActive(Consumer<RedisDeployment> fault) {
        try (RedisDeployment redis = idle(1).startStepped(1)) {
            fault.accept(redis);
            cutAndHeal(redis);

            redis.await().converged();

            assertThat(redis.node(0).execute("SET", "k", "v")).isEqualTo("OK");
        }
    }

    @Test
    void shouldNameTheClockWhenItIsFrozenAndTheWaitDoesNotFastForward() {
        try (RedisDeployment redis = idle(1).start()) {
            redis.clock().freeze();
            cutAndHeal(redis);

            assertThatThrownBy(() -> redis.await().atMost(Duration.ofMillis(50)).converged())
                    .hasMessageContainingAll("frozen", "fastForward");
            redis.await().fastForward().converged();

            assertThat(redis.node(0).execute("SET", "k", "v")).isEqualTo("OK");
        }
    }

    @Tag("slow")
    @Test
    void shouldNotConvergeWhenAScriptBlocksTheMaster() throws IOException {
        try (RedisDeployment redis = idle(1).config("busy-reply-threshold", "600000")
                        .config("min-replicas-max-lag", "1")
                        .start();
                Socket client = new Socket(redis.node(0).host(), redis.node(0).port())) {
            client.getOutputStream().write("EVAL \"while true do end\" 0\r\n".getBytes(StandardCharsets.US_ASCII));
            redis.await()
                    .fastForward()
                    .until("the replicas lag", () -> redis.describe().contains("NOREPLICAS"));

            assertThatThrownBy(() -> redis.await().atMost(Duration.ofMillis(50)).converged())
                    .hasMessageContaining("script");
        }
    }

    @Test
    void shouldNameTheAcknowledgementsWhenTheWaitForThemTimesOut() {
        try (RedisDeployment redis = idle(1).startStepped(1)) {
            cutAndHeal(redis);

            assertThatThrownBy(() -> redis.await().atMost(Duration.ofSeconds(1)).converged())
                    .hasMessageContainingAll("ACKs", "fastForward");
        }
    }

    @Test
    void shouldNotWaitForAcknowledgementsWhenNoReplicaIsRequired() {
        try (RedisDeployment redis = idle(0).startStepped(1)) {
            Fault cut = redis.network().isolate(redis.node(0));
            redis.clock().advance(Duration.ofSeconds(14));
            cut.close();

            assertThat(redis.isConverged()).isTrue();
        }
    }

    @Test
    void shouldReportTheGoodAndTheRequiredReplicasWhenAMasterRefusesWrites() {
        try (RedisDeployment redis = idle(2).startStepped(1)) {
            assertThat(redis.describe()).doesNotContain("NOREPLICAS");
            redis.node(1).pause();
            redis.clock().advance(Duration.ofSeconds(12));

            assertThat(redis.describe()).containsOnlyOnce("master (NOREPLICAS: good replicas 1, required 2)");
        }
    }
}
