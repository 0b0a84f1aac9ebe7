package io.clusterjar.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.StartFailedException;
import io.clusterjar.frameworks.DefaultRecording;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each system property and environment variable has its documented effect. */
class SystemPropertiesTest {
    private EmbeddedRedis external;

    @TempDir
    Path timelines;

    @BeforeEach
    void startExternalServer() {
        external = EmbeddedRedis.builder()
                .engine(NodeEngine.EMBEDDED)
                .password("secret")
                .start();
        external.initialMaster().execute("SET", "key", "kept");
    }

    @AfterEach
    void stopExternalServer() {
        external.close();
    }

    @Test
    void shouldApplyEverySettingWhenItIsASystemProperty() throws Exception {
        assertApplied(
                Map.of("CLUSTERJAR_SEED", "99"), // The property takes precedence.
                "-Dclusterjar.seed=17",
                "-Dclusterjar.skip-idle-time=false",
                "-Dclusterjar.record-requests=false",
                "-Dclusterjar.engine=external",
                "-Dclusterjar.external=" + external.initialMaster().address(),
                "-Dclusterjar.external.password=secret",
                "-Dclusterjar.external.data=keep",
                "-Dclusterjar.redis-server=no-such-program");
    }

    @Tag("slow")
    @Test
    void shouldApplyEverySettingWhenItIsAnEnvironmentVariable() throws Exception {
        assertApplied(Map.of(
                "CLUSTERJAR_SEED", "17",
                "CLUSTERJAR_SKIP_IDLE_TIME", "false",
                "CLUSTERJAR_RECORD_REQUESTS", "false",
                "CLUSTERJAR_ENGINE", "external",
                "CLUSTERJAR_EXTERNAL", external.initialMaster().address(),
                "CLUSTERJAR_EXTERNAL_PASSWORD", "secret",
                "CLUSTERJAR_EXTERNAL_DATA", "keep",
                "CLUSTERJAR_REDIS_SERVER", "no-such-program"));
    }

    private void assertApplied(Map<String, String> environment, String... properties)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of(properties));
        options.addAll(List.of("-XX:TieredStopAtLevel=1", "-Dclusterjar.timeline.directory=" + timelines));
        Process process = OtherJvm.start(environment, System.getProperty("java.home"), options, Program.class);
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output)
                .contains("EXTERNAL has kept", "no-such-program", "-Dclusterjar.seed=17", "skips false, records false");
        assertThat(timelines).isDirectoryRecursivelyContaining("glob:**.html");
    }

    /** Prints the effect of each setting. */
    public static final class Program {
        public static void main(String[] args) {
            System.out.println("skips " + skipsIdleTime() + ", records " + DefaultRecording.isEnabled(null));
            try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
                System.out.println(
                        redis.engine() + " has " + redis.initialMaster().execute("GET", "key"));
            }
            try {
                EmbeddedRedis.builder().engine(NodeEngine.PROCESS).start().close();
            } catch (StartFailedException e) {
                System.out.println(e.getMessage());
            }
            try {
                Simulation.of(EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED))
                        .duration(Duration.ofSeconds(1))
                        .workload(run -> run.fail("always", "fails on purpose"))
                        .run()
                        .assertPassed();
            } catch (AssertionError e) {
                System.out.println(e.getMessage());
            }
        }

        /** A master that runs through ten minutes sends its replica a PING of 14 bytes every ten seconds. */
        private static boolean skipsIdleTime() {
            try (EmbeddedRedis redis = EmbeddedRedis.builder()
                    .engine(NodeEngine.EMBEDDED)
                    .replicas(1)
                    .start()) {
                redis.clock().advance(Duration.ofMinutes(10));
                return redis.initialMaster().replicationOffset() < 59 * 14;
            }
        }

        private Program() {}
    }
}
