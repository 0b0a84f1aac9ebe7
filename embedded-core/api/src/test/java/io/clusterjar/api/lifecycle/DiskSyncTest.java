package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The RDB file that a full synchronisation leaves on a master without save points. */
class DiskSyncTest {
    @ParameterizedTest
    @CsvSource({"no, no, 1, true", "no, no, 2000000, true", "yes, no, 1, false", "no, yes, 1, false"})
    void shouldRestartWithTheKeysOfTheLastSyncWhenItUsedTheDisk(
            String diskless, String deletesFiles, int valueBytes, boolean keepsKeys) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .config("repl-diskless-sync", diskless)
                .config("rdb-del-sync-files", deletesFiles)
                .config("rdbcompression", "no")
                .startStepped(1)) {
            ClusterNode master = redis.node(0);
            master.execute("SET", "before", "x".repeat(valueBytes));
            redis.node(1).restartWithoutData();
            redis.await().converged();
            if (valueBytes > 1) {
                redis.clock().advance(Duration.ofSeconds(1)); // a large file is written in the background
            }
            master.execute("SET", "after", "1");

            master.crash();
            master.restart();

            assertThat(master.execute("KEYS", "*")).isEqualTo(keepsKeys ? List.of("before") : List.of());
        }
    }
}
