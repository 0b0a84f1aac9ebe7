package io.clusterjar.engine.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.BesideRedis;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespText;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares vector sets with those of Redis 8.8. It takes the request count and seed of {@link DifferentialFuzzTest}. */
@BesideRedis(value = DifferentialRunner.OPTIONS, servers = RealServer.REDIS_8_8)
class VectorSetFuzzTest {
    private static final long REQUESTS = Long.getLong("clusterjar.test.fuzz", 3_000);
    private static final long SEED = Long.getLong("clusterjar.test.fuzz.seed", 20_260_101);
    private static final int MAX_DIFFERENCES = 5;
    private static final int DIMENSIONS = 24;
    private static final int ELEMENTS = 1_200;
    private static final int QUERIES = 40;

    private final RealRedis redis;
    private final SplittableRandom random = new SplittableRandom(1);

    VectorSetFuzzTest(RealRedis redis) {
        this.redis = redis;
    }

    private static EmbeddedRedis start(int replicas) {
        return EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_8_8)
                .modules(RedisModule.VECTOR_SET)
                .replicas(replicas)
                .seed(1)
                .config("notify-keyspace-events", "AE")
                .start();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void shouldReplyAsRedisWhenRequestsAreRandom() {
        try (EmbeddedRedis embedded = start(1);
                DifferentialRunner runner = new DifferentialRunner(
                        redis, embedded.node(0).port(), embedded.node(1).port())) {
            List<String> differences = new Fuzzer(runner, VectorSetRequests.group(), SEED, MAX_DIFFERENCES)
                    .run(REQUESTS, System.nanoTime() + Long.MAX_VALUE / 2);

            assertThat(String.join("\n\n", differences)).as("differences").isEmpty();
        }
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"Q8, 1", "NOQUANT, 30", "BIN, 30"})
    void shouldBuildAGraphThatRedisCanSearchAndChange(String quantization, int clusters) {
        try (EmbeddedRedis embedded = start(0);
                PipelinedClient ours = new PipelinedClient(embedded.port());
                PipelinedClient real = new PipelinedClient(redis.port())) {
            change(ours, 0, quantization, clusters);
            transfer(ours, real);
            assertRecall(real, clusters);

            change(real, ELEMENTS, quantization, clusters);
            assertRecall(real, clusters);

            transfer(real, ours);
            assertRecall(ours, clusters);

            change(ours, 2 * ELEMENTS, quantization, clusters);
            assertRecall(ours, clusters);

            transfer(ours, real);
            assertRecall(real, clusters);
        }
    }

    /** Redis' levels are random, so this searches the graph of clusterjar, which is the same in each run. */
    @Test
    void shouldFindWhatRedisFindsWhenBothSearchTheSameGraph() {
        try (EmbeddedRedis embedded = start(0);
                PipelinedClient ours = new PipelinedClient(embedded.port());
                PipelinedClient real = new PipelinedClient(redis.port())) {
            for (int i = 0; i < ELEMENTS; i++) {
                ours.call("VADD k " + vector(1) + " e" + i + " NOQUANT M 4 EF 20 SETATTR {\"n\":" + i + "}");
            }
            transfer(ours, real);
            for (String options : List.of(
                    "NOTHREAD",
                    "EF 1",
                    "EF 1 COUNT 1",
                    "EF 30 EPSILON 0.26",
                    "EF 1 FILTER-EF 1",
                    "EF 1 TRUTH",
                    "FILTER .n>=0 FILTER-EF 1",
                    "FILTER .n%3==0 FILTER-EF 2",
                    "FILTER .n%3==0 FILTER-EF 20",
                    "FILTER .n%3==0 FILTER-EF 1 TRUTH",
                    "FILTER .n%400==0 COUNT 1")) {
                for (int i = 0; i < QUERIES; i++) {
                    String query = "VSIM k " + vector(1) + " " + options;
                    assertThat(Bytes.text(ours.call(query))).as(query).isEqualTo(Bytes.text(real.call(query)));
                }
            }
        }
    }

    /** Each builds its own graph. Redis' is random, but its share of complete replies varies by only a few points. */
    @ParameterizedTest
    @ValueSource(ints = {20, 500, 1000})
    void shouldCompleteFilteredQueriesAboutAsOftenAsRedis(int tenants) {
        try (EmbeddedRedis embedded = start(0);
                PipelinedClient ours = new PipelinedClient(embedded.port());
                PipelinedClient real = new PipelinedClient(redis.port())) {
            List<PipelinedClient> both = List.of(ours, real);
            real.call("DEL k");
            for (int i = 0; i < 5000; i++) {
                String request = "VADD k " + vector(1) + " e" + i + " SETATTR {\"t\":" + i % tenants + "}";
                both.forEach(client -> client.call(request));
            }
            int[] complete = new int[2];
            for (int i = 0; i < 400; i++) {
                String query = "VSIM k " + vector(1) + " NOTHREAD COUNT 3 FILTER .t==" + i % tenants;
                for (int side = 0; side < 2; side++) {
                    complete[side] += Bytes.text(both.get(side).call(query)).startsWith("*3") ? 1 : 0;
                }
            }

            assertThat(complete[0]).isCloseTo(complete[1], within(60));
        }
    }

    /** Adds elements, then removes two thirds as many from all that were ever added. */
    private void change(PipelinedClient client, int first, String quantization, int clusters) {
        for (int i = first; i < first + ELEMENTS; i++) {
            assertThat(Bytes.text(client.call("VADD k " + vector(clusters) + " e" + i + " " + quantization)))
                    .isEqualTo(":1\r\n");
        }
        for (int i = 0; i < ELEMENTS * 2 / 3; i++) {
            assertThat(Bytes.text(client.call("VREM k e" + random.nextInt(first + ELEMENTS))))
                    .startsWith(":");
        }
    }

    private String vector(int clusters) {
        SplittableRandom center = new SplittableRandom(random.nextInt(clusters));
        StringBuilder vector = new StringBuilder("VALUES " + DIMENSIONS);
        for (int i = 0; i < DIMENSIONS; i++) {
            vector.append(' ').append(random.nextInt(-100, 100) + (clusters == 1 ? 0 : center.nextInt(-400, 400)));
        }
        return vector.toString();
    }

    private static void transfer(PipelinedClient from, PipelinedClient to) {
        byte[] key = Bytes.latin1("k");
        byte[] payload = Bytes.latin1(Replies.parts(from.call("DUMP k")).get(0).substring(1));
        byte[] reply = to.call(Bytes.latin1("RESTORE"), key, Bytes.decimal(0), payload, Bytes.latin1("REPLACE"));
        assertThat(Bytes.text(reply)).isEqualTo("+OK\r\n");
        assertThat(VectorSetDifferences.sameContent(from, key, to, key)).isTrue();
    }

    /** Checks that a graph search finds 95% of the ten best scores. Scores, unlike names, are the same in a tie. */
    private void assertRecall(PipelinedClient client, int clusters) {
        int found = 0;
        for (int i = 0; i < QUERIES; i++) {
            String query = "VSIM k " + vector(clusters) + " WITHSCORES";
            List<Double> exact = scores(client.call(query + " TRUTH"));
            double tenth = exact.get(9);
            found += (int) scores(client.call(query)).stream()
                    .filter(score -> score >= tenth)
                    .count();
        }
        assertThat(found).as("recall").isGreaterThanOrEqualTo(QUERIES * 10 * 95 / 100);
    }

    private static List<Double> scores(byte[] reply) {
        byte[][] items = RespText.bulkStrings(reply);
        return IntStream.range(0, items.length / 2)
                .mapToObj(i -> Double.valueOf(Bytes.text(items[2 * i + 1])))
                .toList();
    }
}
