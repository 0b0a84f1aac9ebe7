package io.clusterjar.search;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.Tier;
import io.clusterjar.testing.replay.Replay;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** Compares Search with the recorded replies of Search 8.0.2, which the versions before Redis 8.8 emulate. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordingsTest {
    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_7_4)
            .modules(RedisModule.JSON, RedisModule.SEARCH)
            .config("enable-debug-command", "yes")
            .start();

    @AfterAll
    void stop() {
        redis.close();
    }

    /** The generated recordings add further cases for the commands of the others. */
    @TestFactory
    List<DynamicTest> shouldReplyAsRecorded() {
        return Replay.tests(redis.port(), Path.of("src/test/resources/recordings")).stream()
                .filter(test -> !Tier.isQuick() || !test.getDisplayName().startsWith("generated-"))
                .toList();
    }

    /** A payload of {@code DUMP} carries the RDB version of the recorded server. */
    @Test
    void shouldDumpAsRecordedWhenTheServerIsRedis88() {
        try (EmbeddedRedis recorded = EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_8_8)
                .modules(RedisModule.SEARCH)
                .config("enable-debug-command", "yes")
                .start()) {
            Replay.assertMatches(recorded.port(), Path.of("src/test/resources/recordings/dump/suggestions.txt"));
        }
    }
}
