package io.clusterjar.search;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.replay.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that {@link Replay} fails for each kind of difference, and only for those. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReplayHarnessTest {
    private static final String RECORDING = """
            # writes
            > ["RPUSH","k","b","100","{\\"x\\":1,\\"y\\":[2]}"]
            2 ":3\\r\\n"
            * ["RPUSH","k","b","100","{\\"x\\":1,\\"y\\":[2]}"]
            ! ["__keyspace@0__:k","rpush"]
            ! ["__keyevent@0__:rpush","k"]
            > ["LRANGE","k","0","-1"]
            2 "*3\\r\\n$3\\r\\n101\\r\\n$15\\r\\n{\\"y\\":[2],\\"x\\":1}\\r\\n$1\\r\\nb\\r\\n"
            ~ unordered approximate
            > ["LLEN","k"]
            2 ":9\\r\\n"
            ~ shape

            # an empty server
            > ["LPOP","k"]
            2 "$-1\\r\\n"
            3 "_\\r\\n"
            """;

    private final EmbeddedRedis redis = EmbeddedRedis.builder().start();

    @AfterAll
    void stop() {
        redis.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\":3|\":4|:2 writes (RESP2)",
                "3 \"_|3 \"+|:15 an empty server (RESP3)",
                "* [\"RPUSH\"|* [\"LPUSH\"|(propagation)",
                "\"rpush\"]|\"lpush\"]|(notifications)",
                "101|102|:7 writes",
                "[2],|[3],|:7 writes",
                "~ unordered|~|:7 writes",
                "\":9|\"+9|:10 writes"
            })
    void shouldFailWhenRecordingDiffers(String from, String to, String message, @TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("a.txt"), RECORDING.replace(from, to));

        assertThatThrownBy(() -> Replay.assertMatches(redis.port(), file))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(message, "1 requests differ");
    }

    @Test
    void shouldAcceptListedDifferenceOnlyWhileItOccurs(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.txt"), RECORDING.replace(":3", ":4"));
        Files.writeString(directory.resolve("a.accepted"), "defect: The length is wrong.\n2\n");
        Replay.assertMatches(redis.port(), file);

        Files.writeString(file, RECORDING);
        assertThatThrownBy(() -> Replay.assertMatches(redis.port(), file))
                .hasMessageContainingAll("8 of 8 replies match", "No request differs at the lines [2]");
    }
}
