package io.clusterjar.agent.internal.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.agent.clients.LettuceApp;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.testing.OtherJvm;
import java.lang.management.ManagementFactory;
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
        String agent = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("-javaagent:.*agent[^/\\\\]*\\.jar"))
                .findFirst()
                .orElseThrow();

        assertThat(run(0, agent, "-XX:+UnlockDiagnosticVMOptions", "-XX:+BytecodeVerificationLocal", "-Xshare:off"))
                .isEmpty();
    }

    @Test
    void shouldPrintTheConfigurationWhenTheAgentIsMissing() throws Exception {
        assertThat(run(1)).contains("this JVM was started without it", "<argLine>", "tasks.test", "VM options");
    }

    private static String run(int expectedStatus, String... options) throws Exception {
        Process jvm = OtherJvm.start(System.getProperty("java.home"), List.of(options), Main.class);
        try {
            String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);
            assertThat(jvm.waitFor()).as(output).isEqualTo(expectedStatus);
            return output;
        } finally {
            jvm.destroyForcibly();
        }
    }
}
