package io.clusterjar.bloom;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.Tier;
import io.clusterjar.testing.replay.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Compares the commands of the five types with the recorded replies of Redis' module. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecordingsTest {
    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_8_8)
            .modules(RedisModule.BLOOM)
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

    /** The recording relaxes the comparison of replies that depend on the order of evictions and compaction. */
    @Tag("slow")
    @Test
    void shouldPlaceEachCuckooFingerprintAsRecorded(@TempDir Path directory) throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/recordings/cuckoo.txt"));
        Path exact = Files.write(
                directory.resolve("cuckoo.txt"),
                lines.stream().filter(line -> !line.equals("~ shape")).toList());

        Replay.assertMatches(redis.port(), exact);
    }
}
