package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class GraduateTest {
    private static boolean isInstalled() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, Graduate.DEFAULT_BINARY)));
    }

    @Test
    void shouldLoseNothingWhenTheClusterMovesOntoRealServers() {
        if (!"required".equals(System.getenv("CLUSTERJAR_TEST_SERVERS"))) {
            Assumptions.assumeTrue(isInstalled(), "redis-server is not installed");
        }
        Printed printed = new Printed();

        Graduate.Outcome outcome = Graduate.play(Graduate.DEFAULT_BINARY, printed.stream());

        assertThat(outcome.mastersOutside()).isEqualTo(3);
        assertThat(outcome.nodesKnown()).isEqualTo(3);
        assertThat(outcome.findings().acknowledged()).isPositive();
        assertThat(outcome.findings().lost()).isZero();
        assertThat(printed.text()).contains("The embedded nodes are stopped");
    }

    @Test
    void shouldSaySoWhenThereIsNoSuchServer() {
        assertThatExceptionOfType(UsageException.class)
                .isThrownBy(() -> Graduate.play("no-such-server", new Printed().stream()))
                .withMessageStartingWith("no-such-server cannot be started");
    }
}
