package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.clusterjar.simulation.Run;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The configuration parameters and environment variables of {@link SimulatedCluster} have their effect. */
class ConfigurationParametersTest {
    private static final String SHRUNK = "from 2 faults to those below";

    static class CrashCase {
        @SimulatedCluster(seeds = "1", faults = "@100+500 pause node-2; @200+500 crash node-1", duration = "1s")
        void failsWhenTheFirstNodeCrashes(Run run) {
            while (!run.isOver()) {
                assertThat(run.cluster().node(0).isRunning()).isTrue();
                run.sleep(Duration.ofMillis(100));
            }
        }
    }

    @Test
    void shouldReplayAndShrinkWhenConfigurationParametersRequestIt() {
        assertThat(failure(Map.of("clusterjar.replay", lineOfSeed17(), "clusterjar.shrink", "true")))
                .contains("seed=17", SHRUNK);
    }

    @Test
    @Tag("slow")
    void shouldReplayAndShrinkWhenEnvironmentVariablesRequestIt() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                ConfigurationParametersTest.class.getName());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("CLUSTERJAR_REPLAY", lineOfSeed17());
        builder.environment().put("CLUSTERJAR_SHRINK", "true");
        Process process = builder.redirectErrorStream(true).start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("seed=17", SHRUNK);
        assertThat(process.waitFor()).isZero();
    }

    public static void main(String[] args) {
        System.out.println(failure(Map.of()));
    }

    private static String lineOfSeed17() {
        return failure(Map.of("clusterjar.seed", "17"))
                .lines()
                .filter(line -> line.startsWith("clusterjar-replay:"))
                .findFirst()
                .orElseThrow();
    }

    private static String failure(Map<String, String> parameters) {
        Map<String, String> all = new HashMap<>(parameters);
        all.put("clusterjar.timeline.directory", "none");
        return EngineTestKit.engine("junit-jupiter")
                .selectors(selectClass(CrashCase.class))
                .configurationParameters(all)
                .execute()
                .testEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().getMessage())
                .collect(Collectors.joining("\n"));
    }
}
