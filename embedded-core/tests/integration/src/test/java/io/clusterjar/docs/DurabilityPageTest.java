package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import org.junit.jupiter.api.Test;

/** Checks the guarantee of {@code appendfsync always} in {@code docs/concepts/storage.md}. */
class DurabilityPageTest {
    @Test
    void shouldKeepAcknowledgedWriteAfterPowerLoss() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("appendonly", "yes")
                .config("appendfsync", "always")
                .start()) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "order:1", "paid");

            node.crash(CrashMode.POWER_LOSS);
            node.restart();

            assertThat(node.execute("GET", "order:1")).isEqualTo("paid");
        }
    }
}
