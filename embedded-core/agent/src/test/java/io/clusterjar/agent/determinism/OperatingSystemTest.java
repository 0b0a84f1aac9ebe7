package io.clusterjar.agent.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.clients.Deployments;
import io.clusterjar.agent.clients.LettuceApp;
import io.clusterjar.agent.clients.RedissonApp;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.testing.Tier;
import io.netty.util.internal.PlatformDependent;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Netty has branches for Windows and macOS. A replay line from a Linux build must also work there. */
class OperatingSystemTest {

    public static final class OnAnotherSystem implements Application {
        @Override
        public void start(Instance instance) throws Exception {
            String system = instance.properties().get("system");
            System.setProperty("os.name", system);
            assertThat(PlatformDependent.isWindows()).isEqualTo(system.startsWith("Windows"));
            assertThat(PlatformDependent.isOsx()).isEqualTo(system.startsWith("Mac"));
            (instance.properties().get("client").equals("lettuce") ? new LettuceApp() : new RedissonApp())
                    .start(instance);
        }
    }

    static List<String> clients() {
        return Tier.isLong() ? List.of("lettuce", "redisson") : List.of("lettuce");
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("clients")
    void shouldGiveTheSameTraceWhenNettyDetectsAnotherSystem(String client) {
        long linux = traceHash(client, "Linux");

        assertThat(traceHash(client, "Windows 11")).as("Windows").isEqualTo(linux);
        assertThat(traceHash(client, "Mac OS X")).as("macOS").isEqualTo(linux);
    }

    private static long traceHash(String client, String system) {
        SeedResult result = Deployments.of(DeploymentType.STANDALONE)
                .duration(Duration.ofSeconds(10))
                .workload(ApplicationWorkload.of(OnAnotherSystem.class)
                        .property("client", client)
                        .property("system", system))
                .runSeed(1, FaultPlan.parse("@2s+3s crash node-1"));
        Deployments.assertPassed(result);
        return result.traceHash();
    }
}
