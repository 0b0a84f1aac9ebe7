package io.clusterjar.agent.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.AgentJvm;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.agent.clients.LettuceApp;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AgentJvmTest {
    public static final class Main {
        public static void main(String[] arguments) {
            Deployments.assertPassed(Deployments.of(DeploymentType.STANDALONE)
                    .duration(Duration.ofSeconds(5))
                    .workload(ApplicationWorkload.of(LettuceApp.class))
                    .runSeed(1, FaultPlan.parse("")));
        }
    }

    @Test
    void shouldPrintNothingAndPassTheVerifierWhenASimulationPasses() throws Exception {
        List<String> verifying =
                List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:+BytecodeVerificationLocal", "-Xshare:off");

        assertThat(AgentJvm.run(verifying, Main.class)).isEmpty();
    }

    @Test
    void shouldPrintTheConfigurationWhenTheAgentIsMissing() throws Exception {
        assertThat(AgentJvm.failWithoutAgent(Main.class))
                .contains("this JVM was started without it", "<argLine>", "tasks.test", "VM options");
    }
}
