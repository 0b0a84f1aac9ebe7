package io.clusterjar.agent.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.agent.AgentJvm;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application in the syntax of Java 25 runs in a simulation, and replays exactly. */
class LanguageFeaturesTest {
    private static Simulation bank() {
        return Simulation.of(EmbeddedRedis.builder())
                .duration(Duration.ofSeconds(20))
                .endsWithThreads()
                .faults(FaultPlan.parse("@200ms+1s pause node-1"))
                .workload(ApplicationWorkload.of(Bank.class).instances(2));
    }

    private static SeedResult passed(SeedResult result) {
        Deployments.assertPassed(result);
        assertThat(result.probes())
                .contains("fault-pause")
                .filteredOn(probe -> probe.endsWith(Bank.BALANCED))
                .hasSize(4);
        return result;
    }

    /** Only the first run of a class loader links the switches. */
    @Test
    void shouldReplayExactlyWhetherOrNotTheSwitchesAreLinked() {
        Simulation bank = bank();

        SeedResult linking = passed(bank.runSeed(1));
        SeedResult other = passed(bank.runSeed(2));

        assertThat(other.traceHash()).isNotEqualTo(linking.traceHash());
        assertThat(passed(bank.replay(linking.replayLine())).traceHash()).isEqualTo(linking.traceHash());
        assertThat(Reruns.firstDifference(bank, 2)).isEmpty();
    }

    /** Prints the trace hash of a replay line. */
    public static final class Replay {
        public static void main(String[] arguments) {
            System.out.print(passed(bank().replay(arguments[0])).traceHash());
        }
    }

    /** The new JVM also initializes the JDK's classes for switches and scoped values inside the run. */
    @Tag("slow")
    @Test
    void shouldReplayExactlyWhenTheJvmHasOtherIdentityHashes() throws Exception {
        SeedResult result = passed(bank().runSeed(1));

        String printed = AgentJvm.run(
                List.of("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3"), Replay.class, result.replayLine());

        assertThat(printed).isEqualTo(Long.toString(result.traceHash()));
    }
}
