package io.clusterjar.bloom.filter;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.replay.RequestFuzzer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sends mutations of the recorded requests for Bloom and cuckoo filters. */
@Tag("slow")
class MutatedFilterRequestsTest {
    @ParameterizedTest
    @CsvSource({"BF., bloom.txt", "CF., cuckoo.txt"})
    void shouldKeepServingAndLoseNothing(String prefix, String file, @TempDir Path directory) throws IOException {
        Files.copy(Path.of("src/test/resources/recordings", file), directory.resolve(file));
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_8_8)
                .modules(RedisModule.BLOOM)
                .replicas(1)
                .config("enable-debug-command", "yes")
                .start()) {
            redis.clock().freeze();
            new RequestFuzzer(redis.port(), redis.replicas().get(0).port(), prefix).assertSurvives(directory);
        }
    }
}
