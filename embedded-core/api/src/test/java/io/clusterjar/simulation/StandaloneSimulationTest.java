package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandaloneSimulationTest {
    private static Simulation simulation(int replicas) {
        List<Invariant> invariants = new ArrayList<>(Invariants.all());
        invariants.add(Invariants.lostWritesAreExcused(LossContract.of(Duration.ofSeconds(15))));
        return Simulation.of(EmbeddedRedis.builder().replicas(replicas))
                .faults(FaultMix.standard().perMinute(12))
                .workload(new WritesBesideNodes())
                .invariants(invariants);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {0, 2})
    void shouldHoldEveryInvariantUnderTheStandardMix(int replicas) {
        SimulationResult result = simulation(replicas)
                .seedRange(1, 8)
                .probes(Probe.reached("fault-crash"), Probe.reached("fault-latency"), Probe.reached("fault-slow-disk"))
                .run();

        result.assertPassed();
        assertThat(result.coverage())
                .doesNotContainKeys(
                        "fault-failover", "fault-hold-messages", "fault-drop-messages", "fault-duplicate-messages");
    }

    @Test
    void shouldResumeReplicationWhenAReplicaRestarts() {
        for (String fault : List.of("crash node-2", "wipe node-2")) {
            SeedResult result = simulation(1)
                    .faults(FaultPlan.parse("@1000+2000 " + fault))
                    .workload(run -> run.schedule(Duration.ofSeconds(1), () -> {
                        var _ = run.client("c").executeAsync("SET", "k", "v").thenRun(() -> run.reached("written"));
                    }))
                    .invariants(new ReplicaAtTheEnd())
                    .duration(Duration.ofSeconds(10))
                    .runSeed(1);

            assertThat(result.violation()).isEmpty();
            assertThat(result.probes()).contains("written");
        }
    }

    private static final class ReplicaAtTheEnd implements Invariant {
        @Override
        public String name() {
            return "replica-at-the-end";
        }

        @Override
        public Watch begin(io.clusterjar.check.Scene scene) {
            return new Watch() {
                @Override
                public void atEnd() {
                    EmbeddedRedis redis = scene.redis();
                    assertThat(redis.node(1).master()).contains(redis.initialMaster());
                    assertThat(redis.node(1).keyCount()).isEqualTo(1);
                    assertThatThrownBy(scene::cluster).isInstanceOf(IllegalStateException.class);
                }
            };
        }
    }

    /** The master restarts without persisted data, and the full resync then empties its replicas. */
    @Test
    void shouldReplayAndShrinkAFailureWhenDataAreLost() {
        Simulation losing = simulation(2).workload(run -> {
            var _ = run.client("c").executeAsync("SET", "k", "v");
            run.schedule(Duration.ofSeconds(59), () -> {
                var _ = run.client("c").executeAsync("GET", "k").thenAccept(value -> {
                    if (value == null) {
                        run.fail("keeps-its-data", "k is gone");
                    }
                });
            });
        });
        SeedResult failure = losing.seedRange(1, 30).run().failures().get(0);

        SeedResult again = losing.replay(failure.replayLine());
        Shrunk shrunk = losing.shrink(failure);

        assertThat(again).isEqualTo(failure);
        assertThat(shrunk.after().plan().steps()).hasSize(1);
        assertThat(shrunk.after().replayLine()).contains("size=1x0:");
        assertThat(losing.replay(shrunk.after().replayLine())).isEqualTo(shrunk.after());
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover node-2", "hold-messages all node-2 types=ping", "crash minority"})
    void shouldRefuseWhenAFaultNeedsACluster(String fault) {
        EmbeddedRedisBuilder spec = EmbeddedRedis.builder().replicas(1);

        assertThatThrownBy(() -> Simulation.of(spec).faults(FaultPlan.parse("@1+1 " + fault)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(fault);
    }
}
