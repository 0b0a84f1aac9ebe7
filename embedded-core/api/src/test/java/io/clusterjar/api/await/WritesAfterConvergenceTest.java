package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks what {@code converged()} means with {@code min-replicas-to-write}, and which waits it must not prolong. */
class WritesAfterConvergenceTest {
    /** One key for each of three shards. */
    private static final List<String> KEYS = List.of("a", "b", "c");

    static LongStream seeds() {
        long first = Long.getLong("clusterjar.test.seed", 0);
        return LongStream.range(first, first + Integer.getInteger("clusterjar.test.seeds", Tier.select(15, 150)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldAcceptWritesWhenConvergedAfterAHealedFault(long seed) {
        Random random = new Random(new Random(seed).nextLong());
        int replicas = 1 + random.nextInt(3);
        int required = 1 + random.nextInt(replicas);
        try (RedisDeployment redis = start(random, replicas, required, seed)) {
            ClusterNode master = redis.masters().get(0);
            ClusterNode replica = redis.replicasOf(master).get(0);
            redis.clock().advance(Duration.ofMillis(random.nextInt(10_000)));
            Fault fault = inject(random, master, replica);
            redis.clock().advance(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 20_000 : 70_000)));
            fault.close();

            redis.await().fastForward().converged();

            for (int step = 0; step < 12; step++) {
                assertThatCode(() -> writeToMastersWith(required, redis))
                        .as("%d ms after converged(), after %s", step * 250, fault.description())
                        .doesNotThrowAnyException();
                redis.clock().advance(Duration.ofMillis(250));
            }
        }
    }

    private static RedisDeployment start(Random random, int replicas, int required, long seed) {
        DeploymentBuilder<?> builder =
                switch (random.nextInt(3)) {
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

    /** A master can have lost a replica for good, because a sub-replica does not count. */
    private static void writeToMastersWith(int required, RedisDeployment redis) {
        for (String key : KEYS) {
            ClusterNode master = redis.findMasterOf(redis instanceof EmbeddedSentinel ? "mymaster" : key)
                    .orElseThrow();
            if (redis.replicasOf(master).size() >= required) {
                master.execute("SET", key, "v");
            }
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

    static Stream<Named<Consumer<RedisDeployment>>> lastingCauses() {
        return Stream.of(
                cause("a partition", redis -> redis.network().partition(redis.node(0), redis.node(1))),
                cause("a one-way cut", redis -> redis.network()
                        .link(redis.node(1), redis.node(0))
                        .oneWay()
                        .cut(CutMode.BLACKHOLE)),
                cause("latency", redis -> redis.network().allLinks().latency(Duration.ofMinutes(2))),
                cause("a slow clock", redis -> redis.node(1).clock().drift(0.01)),
                cause("a crashed replica", redis -> redis.node(1).crash()),
                cause("a stopped replica", redis -> redis.node(1).stop()),
                cause("a paused replica", redis -> redis.node(1).pause()),
                cause("a paused cron", redis -> redis.node(1).execute("DEBUG", "PAUSE-CRON", "1")),
                cause("a sub-replica", redis -> {
                    redis.node(1)
                            .execute(
                                    "REPLICAOF",
                                    redis.node(2).host(),
                                    "" + redis.node(2).port());
                    redis.await().replicated();
                }),
                cause("too few replicas", redis -> redis.node(0)
                        .execute("CONFIG", "SET", "min-replicas-to-write", "3")));
    }

    private static Named<Consumer<RedisDeployment>> cause(String name, Consumer<RedisDeployment> action) {
        return Named.of(name, action);
    }

    @ParameterizedTest
    @MethodSource("lastingCauses")
    void shouldReturnAtOnceWhenWaitingWouldNotHelp(Consumer<RedisDeployment> cause) {
        try (RedisDeployment redis = idle(2).startStepped(1)) {
            cause.accept(redis);
            cutAndHeal(redis);
            Instant before = redis.clock().now();

            redis.await().converged();

            assertThat(redis.clock().now()).isEqualTo(before);
        }
    }

    static Stream<Named<Consumer<RedisDeployment>>> unrelatedFaults() {
        return Stream.of(
                cause("a crashed replica", redis -> redis.node(1).crash()),
                cause("a paused replica", redis -> redis.node(1).pause()),
                cause("a request fault", redis -> redis.when(RequestPattern.command("HGET"))
                        .answerError(RedisError.LOADING)),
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
    void shouldWaitUnderAFrozenClockOnlyWhenItFastForwards() {
        try (RedisDeployment redis = idle(1).start()) {
            redis.clock().freeze();
            cutAndHeal(redis);

            redis.await().converged();
            assertThat(redis.isConverged()).isTrue();
            redis.await().fastForward().converged();

            assertThat(redis.node(0).execute("SET", "k", "v")).isEqualTo("OK");
        }
    }

    @Test
    void shouldReturnWhenAScriptKeepsTheMasterFromReadingAcknowledgements() throws IOException {
        try (RedisDeployment redis = idle(1).config("busy-reply-threshold", "600000")
                        .config("min-replicas-max-lag", "1")
                        .start();
                Socket client = new Socket(redis.node(0).host(), redis.node(0).port())) {
            client.getOutputStream().write("EVAL \"while true do end\" 0\r\n".getBytes(StandardCharsets.US_ASCII));
            redis.await().fastForward().until("the replicas lag", () -> redis.describe()
                    .contains("NOREPLICAS"));

            assertThat(redis.isConverged()).isTrue();
        }
    }

    @Test
    void shouldNameTheAcknowledgementsWhenTheWaitForThemTimesOut() {
        try (RedisDeployment redis = idle(1).startStepped(1)) {
            cutAndHeal(redis);

            assertThatThrownBy(() -> redis.await().atMost(Duration.ofSeconds(1)).converged())
                    .hasMessageContainingAll("ACKs", "fastForward()");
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
