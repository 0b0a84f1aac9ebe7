package io.clusterjar.timeseries;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.Tier;
import io.clusterjar.testing.replay.Replay;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/** Compares the time series commands with the recorded replies of Redis' module. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordingsTest {
    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_8_8)
            .modules(RedisModule.TIMESERIES)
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
}
