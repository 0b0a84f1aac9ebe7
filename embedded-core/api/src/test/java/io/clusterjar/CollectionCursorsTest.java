package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cursor of a large collection is valid on one node until it restarts, as in Redis. */
class CollectionCursorsTest {
    private static final int SIZE = 1000;

    /** Each collection is named after the command that scans it. */
    private static final String FILL = """
            for i = 1, ARGV[1] do
              redis.call('HSET', 'HSCAN', 'e' .. i, 1)
              redis.call('SADD', 'SSCAN', 'e' .. i)
              redis.call('ZADD', 'ZSCAN', 1, 'e' .. i)
            end""";

    @ParameterizedTest
    @ValueSource(strings = {"HSCAN", "SSCAN", "ZSCAN"})
    void shouldMissElementsOnlyWhenTheScanChangesNodes(String command) {
        try (EmbeddedRedis redis = start(1)) {
            assertThat(scan(command, page -> redis.node(0))).hasSize(SIZE).doesNotHaveDuplicates();
            assertThat(scan(command, page -> redis.node(1))).hasSize(SIZE).doesNotHaveDuplicates();
            assertThat(new HashSet<>(scan(command, page -> redis.node(page % 2))))
                    .hasSizeLessThan(SIZE);
            assertThat(new HashSet<>(scan(command, page -> redis.node(page < 50 ? 0 : 1))))
                    .hasSizeLessThan(SIZE);
        }
    }

    @Test
    void shouldChangeTheOrderWhenTheNodeRestarts() {
        try (EmbeddedRedis redis = start(1)) {
            List<String> before = scan("SSCAN", page -> redis.node(1));
            redis.node(1).crash();
            redis.node(1).restart();
            redis.await().replicated();

            assertThat(scan("SSCAN", page -> redis.node(1)))
                    .hasSize(SIZE)
                    .doesNotHaveDuplicates()
                    .isNotEqualTo(before);
        }
    }

    @Test
    void shouldFollowTheSeed() {
        assertThat(orderOf(1)).isEqualTo(orderOf(1)).isNotEqualTo(orderOf(2));
    }

    @Test
    void shouldKeepTheOrderOfSinglePagesAndOtherReplies() {
        try (EmbeddedRedis one = start(1);
                EmbeddedRedis other = start(2)) {
            for (String line : List.of(
                    "HGETALL HSCAN",
                    "SMEMBERS SSCAN",
                    "HSCAN HSCAN 0 COUNT 1001",
                    "SSCAN SSCAN 0 COUNT 1001",
                    "ZSCAN ZSCAN 0 COUNT 1001")) {
                String[] request = line.split(" ");
                assertThat(one.node(0).execute(request))
                        .as(line)
                        .isEqualTo(other.node(0).execute(request));
            }
        }
    }

    private static List<String> orderOf(long seed) {
        try (EmbeddedRedis redis = start(seed)) {
            return scan("HSCAN", page -> redis.node(0));
        }
    }

    private static EmbeddedRedis start(long seed) {
        EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).seed(seed).start();
        redis.node(0).execute("EVAL", FILL, "0", Integer.toString(SIZE));
        redis.await().replicated();
        return redis;
    }

    private static List<String> scan(String command, IntFunction<ClusterNode> nodeOfPage) {
        List<String> found = new ArrayList<>();
        String cursor = "0";
        int page = 0;
        do {
            List<?> reply = (List<?>) nodeOfPage.apply(page++).execute(command, command, cursor);
            cursor = (String) reply.get(0);
            assertThat(Integer.parseInt(cursor)).as("a slot of the table").isBetween(0, 1023);
            ((List<?>) reply.get(1)).forEach(element -> found.add((String) element));
        } while (!cursor.equals("0"));
        found.removeIf("1"::equals);
        return found;
    }
}
