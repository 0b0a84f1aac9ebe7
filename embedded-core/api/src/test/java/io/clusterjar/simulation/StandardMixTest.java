package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.LostWrite;
import io.clusterjar.ServerVersion;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.Scene;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks all invariants under the standard fault mix. {@code -Dclusterjar.test.seeds=10000} runs more seeds. */
@Timeout(value = 1, unit = TimeUnit.DAYS)
class StandardMixTest {
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", Tier.select(2, 3, 6));
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final int THREADS = 2;

    /** A regression case. It is stored as steps, because the plan that the mix generates for a seed may change. */
    private static final String SLOW_DISK_WHILE_CATCHING_UP = """
            @517+16351 cut node-1,node-9,node-10,node-12,node-14 rest
            @36656+1399 cut node-1,node-2,node-3,node-5,node-7,node-10,node-11,node-13,node-14 node-4,node-6,node-8,node-9,node-12,node-15 mode=RESET
            @51906+2145 pause node-1
            @57973+9753 cut node-3,node-4,node-9,node-12,node-13,node-15 node-1,node-2,node-5,node-6,node-7,node-8,node-10,node-11,node-14 mode=HOLD
            @66608+2584 slow all rest latency=352000 jitter=250000
            @70195+8270 cut node-2,node-5,node-8,node-9,node-11,node-12,node-13 rest mode=HOLD
            @76962+8540 disk node-1 kind=SLOW by=863
            """;

    /** Two replicas win elections. The second keeps its keys, but has no slots and no replica, so it refuses writes. */
    private static final String MOVE_AFTER_TWO_WINNERS = """
            @1m34.491s+2.251s partition node-9 node-6 mode=reset planes=bus
            @1m37.235s+0s failover replica(k103) mode=force
            @1m38.794s+21.328s ring all
            @1m52.809s+2.112s isolate node-4,node-2,node-1
            @1m52.845s+26ms move master(k271) from=13329
            """;

    enum Kind {
        STANDALONE,
        SENTINEL,
        CLUSTER
    }

    /** The deployment that a seed selects. */
    record Shape(long seed, Kind kind, ServerVersion version, int replicas, int minReplicasToWrite) {
        static Shape of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
            ServerVersion version = ServerVersion.values()[random.nextInt(ServerVersion.values().length)];
            int replicas = 1 + random.nextInt(3);
            return new Shape(seed, kind, version, replicas, random.nextInt(replicas + 1));
        }

        Simulation simulation() {
            DeploymentBuilder<?> builder = switch (kind) {
                case STANDALONE -> EmbeddedRedis.builder().replicas(replicas);
                case SENTINEL -> EmbeddedSentinel.builder().replicas(replicas);
                case CLUSTER -> EmbeddedCluster.builder().replicas(replicas);
            };
            List<Invariant> invariants = new ArrayList<>(Invariants.all());
            if (kind == Kind.SENTINEL) {
                invariants.addAll(Invariants.ofSentinels());
            }
            invariants.add(new LossesArePermitted());
            return Simulation.of(builder.version(version)
                            .minReplicasToWrite(minReplicasToWrite)
                            .recordRequests(true)
                            .spec())
                    .invariants(invariants)
                    .workload(run -> run.thread("writer", () -> writeAndConverge(run)));
        }
    }

    private static final class LossesArePermitted implements Invariant {
        @Override
        public String name() {
            return "losses-are-permitted";
        }

        @Override
        public Watch begin(Scene scene) {
            return new Watch() {
                @Override
                public void atEnd() {
                    assertThat(scene.deployment().lostWrites())
                            .filteredOn(write -> !write.isPermitted())
                            .map(LostWrite::toString)
                            .isEmpty();
                }
            };
        }
    }

    private static void writeAndConverge(Run run) {
        SimulatedClient client = run.client("w");
        for (int i = 0; !run.isOver(); i++) {
            try {
                client.set("k" + i % 40, Integer.toString(i));
                run.reached("command-done");
            } catch (ClusterjarException unavailable) {
                run.reached("command-failed");
            }
            run.sleep(Duration.ofMillis(500));
        }
        // The simulation's own limit for convergence ends the wait.
        run.deployment().await().atMost(Duration.ofHours(1)).fastForward().converged();
    }

    static Stream<Shape> shapes() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).mapToObj(Shape::of);
    }

    private static Simulation simulation(EmbeddedClusterBuilder spec) {
        return Simulation.of(spec.nodeTimeout(Duration.ofSeconds(5)))
                .faults(FaultMix.standard().perMinute(12))
                .workload(new BusyClients())
                .invariants(Invariants.all());
    }

    @Test
    void shouldHoldEveryInvariantWithSixNodes() {
        simulation(EmbeddedCluster.builder().masters(3).replicas(1))
                .probes(
                        Probe.reached("elected"),
                        Probe.reached("vote-granted"),
                        Probe.reached("command-done"),
                        Probe.reached("command-refused"))
                .seedRange(FIRST_SEED, FIRST_SEED + SEEDS - 1)
                .parallelism(THREADS)
                .run()
                .assertPassed();
    }

    @Tag("slow")
    @Test
    void shouldHoldEveryInvariantWithFifteenNodes() {
        simulation(EmbeddedCluster.builder().masters(5).replicas(2))
                .duration(Duration.ofSeconds(40))
                .seedRange(FIRST_SEED + 3, FIRST_SEED + 2 + Math.max(1, SEEDS / 6))
                .parallelism(THREADS)
                .run()
                .assertPassed();
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("shapes")
    void shouldConvergeAndPermitEveryLossWhenTheSeedSelectsTheShape(Shape shape) {
        SeedResult result = shape.simulation()
                .faults(FaultMix.standard())
                .duration(Duration.ofMinutes(4))
                .runSeed(shape.seed());

        assumeFalse(
                result.violation()
                        .filter(violation -> violation.invariant().equals("no-failover-is-overtaken"))
                        .isPresent(),
                "As in Redis, the sentinels may disagree for ever after one failover has overtaken another");
        assertThat(result.passed())
                .withFailMessage(() -> shape + ": " + result.report())
                .isTrue();
        assertThat(result.probes()).as(shape.toString()).contains("command-done");
    }

    @Test
    @Tag("slow")
    void shouldFinishAMoveWhenASecondWinnerHasStaleKeysAndNoReplica() {
        Shape shape = new Shape(270103109, Kind.CLUSTER, ServerVersion.VALKEY_8_1, 2, 1);

        shape.simulation()
                .faults(FaultPlan.parse(MOVE_AFTER_TWO_WINNERS))
                .duration(Duration.ofMinutes(2))
                .seedRange(shape.seed(), shape.seed())
                .run()
                .assertPassed();
    }

    @Tag("slow")
    @Test
    void shouldConvergeWhenASlowDiskPausesANodeThatCatchesUp() {
        Simulation.of(EmbeddedCluster.builder().masters(5).replicas(2).nodeTimeout(Duration.ofSeconds(5)))
                .faults(FaultPlan.parse(SLOW_DISK_WHILE_CATCHING_UP))
                .duration(Duration.ofSeconds(90))
                .seeds("51")
                .run()
                .assertPassed();
    }
}
