package io.clusterjar.search.vector;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RedisModule;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an index follows vectors whose memory it shares, wherever the store moves them. */
class SharedVectorsTest {
    private static final int DIMENSION = 32;
    private static final String VECTOR = " VECTOR FLAT 6 TYPE FLOAT32 DIM " + DIMENSION + " DISTANCE_METRIC COSINE";
    private static final List<String> WRITES = List.of(
            "HSET <key> v <blob>",
            "HSET <key> v <blob> other <text>",
            "HSET <key> other <text>",
            "HDEL <key> other",
            "HDEL <key> v",
            "RENAME <key> <key>",
            "COPY <key> <key> REPLACE",
            "DEL <key>",
            "JSON.SET <key> $ {\"v\":<array>}",
            "JSON.SET <key> $.v[3] 0.25",
            "JSON.SET <key> $.v[4] 1",
            "JSON.NUMINCRBY <key> $.v[*] 0.5",
            "JSON.ARRPOP <key> $.v");

    private final Random random = new Random(1);

    @Test
    void shouldEqualRebuiltIndexWhenValuesChangeInPlace() {
        assertFollowsWrites(builder());
    }

    @Tag("slow")
    @Test
    void shouldEqualRebuiltIndexWhenSmallHashesHoldVectors() {
        assertFollowsWrites(builder().config("hash-max-listpack-value", "1000"));
    }

    @Test
    @Tag("slow")
    void shouldEqualRebuiltIndexWhenValuesAreOffHeap(@TempDir Path directory) {
        assertFollowsWrites(builder().storage(ChronicleStorage.at(directory).expecting(100, 2000)));
    }

    private static EmbeddedRedisBuilder builder() {
        return EmbeddedRedis.builder().modules(RedisModule.JSON, RedisModule.SEARCH);
    }

    private void assertFollowsWrites(EmbeddedRedisBuilder builder) {
        try (EmbeddedRedis redis = builder.start()) {
            ClusterNode node = redis.initialMaster();
            run(node, "FT.CREATE hashes SCHEMA v" + VECTOR);
            run(node, "FT.CREATE documents ON JSON SCHEMA $.v AS v" + VECTOR);
            for (int step = 0; step < 600; step++) {
                write(node);
                for (String index : List.of("hashes", "documents")) {
                    assertThat(run(node, "_FT.DEBUG DUMP " + index))
                            .isEqualTo(run(node, "_FT.DEBUG DUMP_REBUILT " + index));
                }
            }
        }
    }

    private void write(ClusterNode node) {
        String command = WRITES.get(random.nextInt(WRITES.size()))
                .replaceFirst("<key>", "k" + random.nextInt(6))
                .replace("<key>", "k" + random.nextInt(6))
                .replace("<blob>", letters(DIMENSION * Float.BYTES))
                .replace("<text>", letters(1 + random.nextInt(900)))
                .replace(
                        "<array>",
                        random.ints(DIMENSION, 0, 99)
                                .mapToObj(number -> number + ".1")
                                .collect(Collectors.joining(",", "[", "]")));
        try {
            node.execute(command.split(" ", -1));
        } catch (RedisErrorException e) {
            assertThat(e).hasMessageNotContaining("unknown command").hasMessageNotContaining("syntax");
        }
    }

    private String letters(int count) {
        return random.ints(count, 'A', 'E').mapToObj(Character::toString).collect(Collectors.joining());
    }

    private static Object run(ClusterNode node, String command) {
        return Objects.requireNonNull(node.execute(command.split(" ", -1)));
    }
}
