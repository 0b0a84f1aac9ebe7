package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Scene;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulationTest {
    private static EmbeddedClusterBuilder sixNodes() {
        return EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(2));
    }

    private static FaultPlan crashOfTheFirst() {
        return FaultPlan.parse("@1000+20000 crash node-1");
    }

    @Test
    void shouldPassWhenACrashedMasterIsReplaced() {
        SimulationResult result = Simulation.of(sixNodes())
                .faults(crashOfTheFirst())
                .probes(Probe.reached("elected"), Probe.reached("vote-granted"))
                .duration(Duration.ofSeconds(30))
                .seedRange(1, 3)
                .parallelism(2)
                .run();

        result.assertPassed();
        assertThat(result.coverage()).containsEntry("elected", 3L).containsEntry("fault-crash", 3L);
        assertThat(List.copyOf(result.coverage().keySet())).isSorted();
    }

    @Test
    void shouldCompareDataAtTheEndWhenNodesHaveNoDebug() {
        Simulation.of(sixNodes().config("rename-command", "DEBUG \"\""))
                .workload(run -> run.thread("c", () -> run.client("c").set("k", "v")))
                .duration(Duration.ofSeconds(1))
                .run()
                .assertPassed();
    }

    @ParameterizedTest
    @CsvSource({
        "move master(k) from=0, false",
        "wipe node-1, false",
        "wipe node-4, true",
        "failover node-1, false",
        "failover node-4, true",
        "ring masters, false",
        "ring all, true",
        "latency all rest latency=1us, true",
        "hold-messages all node-2 types=ping, true"
    })
    void shouldReachTheProbeOfAFaultOnlyWhenItAffectedANode(String fault, boolean affected) {
        SeedResult result = Simulation.of(sixNodes())
                .faults(FaultPlan.parse("@100ms+100ms " + fault))
                .duration(Duration.ofSeconds(1))
                .runSeed(1);

        assertThat(result.violation()).isEmpty();
        assertThat(result.probes().contains("fault-" + fault.substring(0, fault.indexOf(' '))))
                .isEqualTo(affected);
    }

    @Test
    void shouldFailWhenADeclaredProbeIsNeverReached() {
        SimulationResult result = Simulation.of(sixNodes())
                .probes(Probe.reached("elected"))
                .duration(Duration.ofSeconds(1))
                .run();

        assertThat(result.missed()).containsExactly("elected");
        assertThatThrownBy(result::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("elected");
    }

    @Test
    void shouldReportAReplayLineWhenAnInvariantFails() {
        Simulation simulation = Simulation.of(sixNodes())
                .faults(crashOfTheFirst())
                .invariants(new NobodyIsElected())
                .duration(Duration.ofSeconds(30));

        SeedResult broken = simulation.runSeed(7);
        SeedResult again = simulation.replay("text before " + broken.replayLine());

        assertThat(broken.violation())
                .hasValueSatisfying(found -> assertThat(found.invariant()).isEqualTo("nobody-is-elected"));
        assertThat(again.violatedAt()).isEqualTo(broken.violatedAt());
        assertThat(again.traceHash()).isEqualTo(broken.traceHash());
    }

    @Test
    void shouldReportADivergentReplayWhenTheCodeUnderTestHasChanged() {
        Simulation simulation =
                Simulation.of(sixNodes()).faults(crashOfTheFirst()).duration(Duration.ofSeconds(5));
        SeedResult first = simulation.runSeed(7);
        Simulation changed = simulation.workload(run -> {
            var _ = run.client("c").executeAsync("SET", "a", "b").thenRun(() -> run.reached("written"));
        });

        assertThat(simulation.replay(first.replayLine())).isEqualTo(first);
        assertThat(first.remark()).isEmpty();
        assertThat(changed.replay(first.replayLine()).report()).contains("the replay differs from the original run");
    }

    @Test
    void shouldNameBothVersionsWhenAnotherOnePrintedTheLine() {
        Simulation simulation =
                Simulation.of(sixNodes()).faults(crashOfTheFirst()).duration(Duration.ofSeconds(5));
        String line = simulation.runSeed(7).replayLine();
        String older = line.replace("by=" + ReplayVersion.current(), "by=0.0.9");
        String both = "clusterjar 0.0.9 printed the line, and this is " + ReplayVersion.current();

        assertThat(older).isNotEqualTo(line);
        assertThat(simulation.replay(older).remark())
                .as("the same run all the same")
                .isEmpty();
        assertThat(simulation
                        .replay(older.replaceFirst("trace=[0-9a-f]+", "trace=1"))
                        .remark())
                .hasValueSatisfying(remark -> assertThat(remark)
                        .contains("differs from the original run")
                        .contains(both));
        assertThatThrownBy(() -> simulation.faults(FaultMix.standard()).replay(older))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("belongs to a different fault plan")
                .hasMessageContaining(both);
    }

    @Test
    void shouldFailWhenTheWorkloadThrows() {
        SeedResult result = Simulation.of(sixNodes())
                .workload(run -> run.schedule(Duration.ofSeconds(1), () -> {
                    throw new IllegalStateException("lost it");
                }))
                .duration(Duration.ofSeconds(5))
                .runSeed(1);

        assertThat(result.violatedAt()).isEqualTo(Duration.ofSeconds(1));
        assertThat(result.report()).contains("workload").contains("lost it").contains(ReplayLine.PREFIX);
    }

    @Test
    void shouldReportEventsOnceAndKeepTheCauseWhenASweepFails() {
        RuntimeException lost = new IllegalStateException("lost it");
        SimulationResult result = Simulation.of(sixNodes())
                .workload(run -> run.thread("loser", () -> {
                    throw lost;
                }))
                .run();

        assertThat(result.report().lines().filter(line -> line.contains("node-1: started")))
                .hasSize(1);
        assertThatThrownBy(result::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasRootCause(lost);
    }

    @Test
    void shouldNameTheInvariantWhenAnAssertionOfItsWatchFails() {
        Invariant asserting = new Invariant() {
            @Override
            public String name() {
                return "asserting";
            }

            @Override
            public Watch begin(Scene scene) {
                return new Watch() {
                    @Override
                    public void atEnd() {
                        throw new AssertionError("not so");
                    }
                };
            }
        };

        SeedResult result = Simulation.of(sixNodes()).invariants(asserting).runSeed(1);

        assertThat(result.violation())
                .hasValueSatisfying(
                        found -> assertThat(found).hasToString("asserting: java.lang.AssertionError: not so"));
    }

    private static final class NobodyIsElected implements Invariant {
        @Override
        public String name() {
            return "nobody-is-elected";
        }

        @Override
        public Watch begin(Scene scene) {
            return new Watch() {
                @Override
                public void onChange() {
                    if (scene.cluster().node(3).isMaster()) {
                        throw new InvariantViolation(name(), "node-4 is a master at " + scene.nowMs());
                    }
                }
            };
        }
    }
}
