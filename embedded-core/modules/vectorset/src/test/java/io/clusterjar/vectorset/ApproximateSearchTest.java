package io.clusterjar.vectorset;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the default {@code VSIM} with exact search. */
class ApproximateSearchTest {
    private static final String PARAMETER = "vectorset-approximate-search";
    private static final int DIMENSIONS = 30;
    private static final int ELEMENTS = 1_500;
    private static final int QUERIES = 40;
    private static final int COUNT = 10;

    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_8_8)
            .modules(RedisModule.VECTOR_SET)
            .seed(1)
            .start();
    private final LocalClient client = redis.node(0).client();
    private final SplittableRandom random = new SplittableRandom(1);

    /** The number of centres around which the vectors lie. */
    private int clusters = 1;

    /** The largest deviation of a component from its centre. */
    private int spread = 100;

    @AfterEach
    void stop() {
        redis.close();
    }

    private Object run(String command) {
        return client.execute(command.split(" ", -1));
    }

    private String vector() {
        SplittableRandom centre = new SplittableRandom(random.nextInt(clusters));
        StringBuilder vector = new StringBuilder("VALUES " + DIMENSIONS);
        for (int i = 0; i < DIMENSIONS; i++) {
            vector.append(' ')
                    .append(random.nextInt(-spread, spread + 1) + (clusters == 1 ? 0 : centre.nextInt(-400, 400)));
        }
        return vector.toString();
    }

    private void addAll(String options) {
        for (int i = 0; i < ELEMENTS; i++) {
            run("VADD k " + vector() + " e" + i + " SETATTR {\"n\":" + i + "} " + options);
        }
    }

    private List<Object> search(String query) {
        return List.copyOf((List<?>) run("VSIM k " + query));
    }

    private List<Double> scores(String query) {
        List<Object> reply = search(query + " WITHSCORES");
        return IntStream.range(0, reply.size() / 2)
                .mapToObj(i -> Double.valueOf(reply.get(2 * i + 1).toString()))
                .toList();
    }

    /** Returns the share of the best scores that are found. Scores, unlike names, are the same in a tie. */
    private double recall(String options) {
        long found = 0;
        for (int i = 0; i < QUERIES; i++) {
            String query = vector() + " " + options;
            double last = scores(query + " TRUTH").get(COUNT - 1);
            found += scores(query).stream().filter(score -> score >= last).count();
        }
        return found / (double) (QUERIES * COUNT);
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"BIN, 30, 100", "Q8, 8, 0"})
    void shouldFindTheNearestWhenElementsAreAddedUpdatedAndRemoved(String quantization, int clusters, int spread) {
        this.clusters = clusters;
        this.spread = spread;

        addAll(quantization);
        assertThat(recall("NOTHREAD")).as("after additions").isGreaterThan(0.97);

        addAll(quantization);
        assertThat(recall("NOTHREAD")).as("after updates").isGreaterThan(0.97);

        IntStream.range(0, ELEMENTS).filter(i -> i % 5 != 0).forEach(i -> run("VREM k e" + i));
        assertThat(recall("EF 30")).as("after removals").isGreaterThan(0.97);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"Q8, 1, 100", "NOQUANT, 30, 100"})
    void shouldFindTheNearestInFurtherSets(String quantization, int clusters, int spread) {
        shouldFindTheNearestWhenElementsAreAddedUpdatedAndRemoved(quantization, clusters, spread);
    }

    @Test
    void shouldMissFewerElementsWhenTheEffortIsHigher() {
        addAll("M 4 EF 20");

        assertThat(recall("EF 1")).isBetween(0.1, 0.6);
        assertThat(recall("EF 100")).isBetween(0.7, 0.99);
        assertThat(recall("EF 1000000")).isEqualTo(1);
        assertThat(search(vector() + " EF 1 COUNT " + Long.MAX_VALUE)).hasSize(ELEMENTS);
    }

    @Test
    void shouldSearchExactlyWhenTheParameterIsOff() {
        addAll("M 4 EF 20");
        run("CONFIG SET " + PARAMETER + " no");

        assertThat(recall("EF 1")).isEqualTo(1);
        assertThat(recall("FILTER .n%100==0 FILTER-EF 1")).isEqualTo(1);
    }

    @Test
    void shouldGiveUpOnAFilterWhenItsEffortIsSpent() {
        addAll("M 4 EF 20");
        String rare = vector() + " FILTER .n%100==0";
        List<Object> exact = search(rare + " FILTER-EF 1 TRUTH");

        assertThat(exact).hasSize(COUNT);
        assertThat(search(rare + " FILTER-EF " + Long.MAX_VALUE)).isEqualTo(exact);
        assertThat(search(rare + " FILTER-EF 20")).hasSizeLessThan(COUNT);
        assertThat(search(rare + " COUNT 3")).isEqualTo(search(rare + " COUNT 3 FILTER-EF 300"));
        assertThat(search(rare + " COUNT " + Long.MAX_VALUE)).hasSize(ELEMENTS / 100);
        assertThat(search(vector() + " FILTER .n>=0 FILTER-EF 1")).hasSize(1);
        assertThat(search(vector() + " FILTER-EF 1")).hasSize(COUNT);
    }

    @Test
    void shouldOmitResultsWhenTheyAreBeyondEpsilon() {
        run("VADD k VALUES 2 1 0 same");
        run("VADD k VALUES 2 1 1 near");
        run("VADD k VALUES 2 -1 0 opposite");

        assertThat(search("ELE same EPSILON 0.2")).containsExactly("same", "near");
    }
}
