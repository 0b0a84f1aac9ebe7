package io.clusterjar.assertj;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import org.junit.jupiter.api.Test;

/** Assertions do not depend on the commands that applications may call. */
class RenamedCommandsAssertionsTest {
    @Test
    void shouldFindKeysWhenExistsAndScanAreDisabled() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .config("rename-command", "EXISTS \"\"\nSCAN \"\"")
                .startStepped(1)) {
            cluster.masterOf("a").execute("SET", "a", "1");

            new NodeAssert(cluster.masterOf("a")).hasKey("a");
            assertThatThrownBy(() -> new NodeAssert(cluster.masterOf("b")).hasKey("a"))
                    .isInstanceOf(AssertionError.class);
        }
    }
}
