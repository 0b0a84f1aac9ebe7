package io.clusterjar.agent.internal.loader;

import static io.clusterjar.agent.DeploymentType.STANDALONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.SimulatedApplication;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Checks that a limit of the simulation is not reported as a bug of the application. */
class FailureCheckTest {

    static final class Idle implements Application {
        @Override
        public void start(Instance instance) {}
    }

    enum Registry {
        INSTANCE;

        @SuppressWarnings("ImmutableEnumChecker") // the state must outlive a seed
        boolean used;
    }

    static class LeaksState {
        /** Seeds 2 and 3 also fail when they are repeated in the same class loader. */
        @SimulatedApplication(value = Idle.class, deployment = STANDALONE, seeds = "1..3")
        void test() {
            assertFalse(Registry.INSTANCE.used);
            Registry.INSTANCE.used = true;
        }
    }

    @Test
    void shouldReportALimitWhenASeedPassesInANewClassLoader() {
        assertThat(failures(LeaksState.class)).hasSize(2).allSatisfy(failure -> {
            assertThat(failure.getMessage().lines().findFirst().orElseThrow()).contains("a limit of the simulation");
            assertThat(failure).hasMessageContainingAll("in a new class loader, passed", "enum constant", "packages");
            assertThat(failure).rootCause().hasMessageContaining("expected: <false>");
        });
    }

    public static final class WithTls implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.tls();
        }
    }

    static class UsesTls {
        @SimulatedApplication(value = Idle.class, deployment = STANDALONE, seeds = "1", customizer = WithTls.class)
        void test() {}
    }

    @Test
    void shouldRefuseACustomizerThatEnablesTls() {
        assertThat(failures(UsesTls.class))
                .singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageContaining("tls() has no effect"));
    }

    private static List<Throwable> failures(Class<?> testClass) {
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(testClass))
                .configurationParameter("clusterjar.timeline.directory", "none")
                .execute()
                .allEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
    }
}
