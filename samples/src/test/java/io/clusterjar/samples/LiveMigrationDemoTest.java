package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import org.junit.jupiter.api.Test;

class LiveMigrationDemoTest {
    @Test
    void shouldLoseNothingWhenTheClusterMovesOntoRealServers() {
        RealRedis.require(RealServer.REDIS_7_0); // the server on the PATH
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
