package io.clusterjar.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepeatedWarningsTest {
    @Test
    void shouldCountAsTheSameWhenOnlyValuesDiffer() {
        RepeatedWarnings warnings = new RepeatedWarnings();

        assertThat(warnings.count("Client [fd00::a]:1 name=till of 3fa closed", 0, 0))
                .isEqualTo(1);
        assertThat(warnings.count("Client shop:22 name= of b7c closed", 0, 0)).isEqualTo(2);
        assertThat(warnings.count("Client shop:22 name= of b7c blocked", 0, 0)).isEqualTo(1);
    }

    @Test
    void shouldCountAgainOnlyAfterAQuietPeriod() {
        RepeatedWarnings warnings = new RepeatedWarnings();
        long quietNs = RepeatedWarnings.QUIET_NS;

        assertThat(warnings.count("lost", 0, 0)).isEqualTo(1);
        assertThat(warnings.count("lost", 0, quietNs - 1)).isEqualTo(2);
        assertThat(warnings.count("lost", 0, quietNs + 1)).isEqualTo(3);
        assertThat(warnings.count("lost", 0, 2 * quietNs + 1)).isEqualTo(1);
    }
}
