package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.clusterjar.cli.support.UsageException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class LiveMigrationDemoTest {
    private static boolean isInstalled() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, LiveMigrationDemo.DEFAULT_BINARY)));
    }

    @Test
    void shouldLoseNothingWhenTheClusterMovesOntoRealServers() {
        if (!"required".equals(System.getenv("CLUSTERJAR_TEST_SERVERS"))) {
            Assumptions.assumeTrue(isInstalled(), "redis-server is not installed");
        }
        CapturedOutput printed = new CapturedOutput();

        LiveMigrationDemo.Outcome outcome =
                LiveMigrationDemo.runScenario(LiveMigrationDemo.DEFAULT_BINARY, printed.stream());

        assertThat(outcome.realMasters()).isEqualTo(3);
        assertThat(outcome.knownNodes()).isEqualTo(3);
        assertThat(outcome.totals().acknowledged()).isPositive();
        assertThat(outcome.totals().lost()).isZero();
        assertThat(printed.text()).contains("The embedded nodes are stopped");
    }

    @Test
    void shouldFailWhenTheServerBinaryIsMissing() {
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> LiveMigrationDemo.runScenario("no-such-server", new CapturedOutput().stream()))
                .withMessageStartingWith("no-such-server cannot be started");
    }
}
