package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WritesBesideNodesTest {
    @ParameterizedTest
    @CsvSource({
        "user, default off, NOAUTH",
        "user, default on nopass ~* +@read, NOPERM",
        "rename-command, SADD HIDDEN, ERR unknown command"
    })
    void shouldFailTheRunWhenItsWritesAreDenied(String parameter, String value, String error) {
        SimulationResult result = Simulation.of(EmbeddedRedis.builder().config(parameter, value))
                .workload(new WritesBesideNodes())
                .duration(Duration.ofSeconds(1))
                .run();

        assertThatThrownBy(result::assertPassed).hasMessageContaining("a node replied: " + error);
    }
}
