package io.clusterjar.search.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ServerVersion;
import io.clusterjar.search.aggregate.Deployment.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Timeouts of aggregations and cursors with {@code search-on-timeout return}. */
@Tag("slow")
class AggregateTimeoutTest {
    private static final String TIMEOUT = "Timeout limit was reached";
    private static final int DOCUMENTS = 8;
    private static final int MORE_DOCUMENTS = 1000;

    /** Takes more than a third of the steps of one millisecond for each row. */
    private static final String SLOW = ("FILTER strlen('" + "x".repeat(60_000) + "') ").repeat(20);

    @ParameterizedTest
    @EnumSource
    void shouldWarnWhenAShardLoadsOnlySomeDocuments(Topology topology) {
        try (Deployment redis = numbers(new Deployment(topology))) {
            redis.write("HSET large n 99 unindexed " + "x".repeat(4_000_000));
            String count = "FT.AGGREGATE i * LOAD * GROUPBY 0 REDUCE COUNT 0 AS c TIMEOUT 1";

            assertThatThrownBy(() -> redis.send(count)).hasMessageContaining(TIMEOUT);
            redis.send("HELLO 3");
            Object reply = redis.send(count);
            assertThat(part(reply, "warning")).isEqualTo(List.of(TIMEOUT));
            assertThat(part(reply, "results")).asString().contains("{c=" + DOCUMENTS + "}");
            redis.configure("search-on-timeout", "fail");
            assertThatThrownBy(() -> redis.send(count)).hasMessageContaining(TIMEOUT);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReturnNoRowWhenGroupingOrSortingTimesOut(Topology topology) {
        try (Deployment redis = numbers(new Deployment(topology))) {
            for (String step : List.of("GROUPBY 0 REDUCE COUNT 0", "SORTBY 1 @n")) {
                String request = "FT.AGGREGATE i * " + SLOW + step + " TIMEOUT 1";

                redis.send("HELLO 2");
                assertThatThrownBy(() -> redis.send(request)).hasMessageContaining(TIMEOUT);
                redis.send("HELLO 3");
                Object reply = redis.send(request);
                assertThat(part(reply, "warning")).isEqualTo(List.of(TIMEOUT));
                assertThat(part(reply, "results")).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldContinueACursorWithoutLosingARowAfterATimeout(Topology topology) {
        try (Deployment redis = numbers(new Deployment(topology))) {
            redis.send("HELLO 3");
            List<?> read = (List<?>) redis.send("FT.AGGREGATE i * LOAD 1 @n " + SLOW + "TIMEOUT 1 WITHCURSOR");
            List<Object> rows = new ArrayList<>(part(read.get(0), "results"));

            assertThat(part(read.get(0), "warning")).isEqualTo(List.of(TIMEOUT));
            while (!read.get(1).equals(0L)) {
                read = (List<?>) redis.send("FT.CURSOR READ i " + read.get(1));
                rows.addAll(part(read.get(0), "results"));
            }
            assertThat(rows).hasSize(DOCUMENTS).doesNotHaveDuplicates();
            assertThat(part(read.get(0), "warning")).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReturnTheMatchesBeforeATimeoutOfTheQuery(Topology topology) {
        try (Deployment redis = numbers(new Deployment(topology))) {
            String request = slowQuery(redis);

            assertThatThrownBy(() -> redis.send(request)).hasMessageContaining(TIMEOUT);
            redis.send("HELLO 3");
            Object reply = redis.send(request);
            assertThat(part(reply, "warning")).isEqualTo(List.of(TIMEOUT));
            assertThat(part(reply, "results")).hasSizeBetween(DOCUMENTS + 1, MORE_DOCUMENTS - 1);
        }
    }

    @Test
    void shouldCloseACursorWhenItsNextRowTakesTwiceTheTimeout() {
        try (Deployment redis = numbers(new Deployment(Topology.STANDALONE))) {
            redis.send("HELLO 3");
            List<?> read = (List<?>) redis.send("FT.AGGREGATE i * " + SLOW + "SORTBY 1 @n TIMEOUT 1 WITHCURSOR");

            assertThat(part(read.get(0), "warning")).isEqualTo(List.of(TIMEOUT));
            assertThat(part(read.get(0), "results")).isEmpty();
            assertThat(read.get(1)).isEqualTo(0L);
        }
    }

    @Test
    void shouldWarnOnEveryReadWhenTheInputOfACursorIsPartial() {
        try (Deployment redis = numbers(new Deployment(Topology.STANDALONE))) {
            String request = slowQuery(redis) + " SORTBY 1 @n WITHCURSOR COUNT 1";
            redis.send("HELLO 3");
            List<?> first = (List<?>) redis.send(request);
            String next = "FT.CURSOR READ i " + first.get(1);

            assertThat(part(((List<?>) redis.send(next)).get(0), "warning")).isEqualTo(List.of(TIMEOUT));
            redis.send("HELLO 2");
            assertThatThrownBy(() -> redis.send(next)).hasMessageContaining(TIMEOUT);
        }
    }

    @Test
    void shouldFailBeforeTheFirstRowWhenTheVersionIsOlder() {
        try (Deployment redis = numbers(new Deployment(Topology.STANDALONE, ServerVersion.REDIS_7_4))) {
            redis.send("HELLO 3");

            assertThatThrownBy(() -> redis.aggregate(SLOW + "SORTBY 1 @n TIMEOUT 1"))
                    .hasMessageContaining(TIMEOUT);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReturnEveryRowOfACursorWhenLoadingAllExceedsOneTimeout(Topology topology) {
        try (Deployment redis = numbers(new Deployment(topology))) {
            for (int n = 0; n < DOCUMENTS; n++) {
                redis.write("HSET {one}" + n + " n 1 unindexed " + "x".repeat(1_000_000));
            }
            redis.send("HELLO 3");
            List<?> read = (List<?>) redis.send("FT.AGGREGATE i * LOAD * TIMEOUT 1 WITHCURSOR COUNT 1");
            int rows = part(read.get(0), "results").size();
            while (!read.get(1).equals(0L)) {
                assertThat(part(read.get(0), "warning")).isEmpty();
                read = (List<?>) redis.send("FT.CURSOR READ i " + read.get(1));
                rows += part(read.get(0), "results").size();
            }

            assertThat(rows).isEqualTo(2 * DOCUMENTS);
        }
    }

    /** Adds documents, and returns a request whose query times out after some of them. */
    private static String slowQuery(Deployment redis) {
        IntStream.range(0, MORE_DOCUMENTS).forEach(n -> redis.write("HSET {one}" + n + " n " + n));
        String query =
                IntStream.rangeClosed(1, 500).mapToObj(n -> "(-@n==-" + n + ")").collect(Collectors.joining());
        return "FT.AGGREGATE i " + query + " DIALECT 2 TIMEOUT 1";
    }

    private static Deployment numbers(Deployment redis) {
        redis.write("FT.CREATE i SCHEMA n NUMERIC SORTABLE");
        for (int n = 0; n < DOCUMENTS; n++) {
            redis.write("HSET d" + n + " n " + n);
        }
        return redis;
    }

    private static List<?> part(Object reply, String name) {
        return (List<?>) Objects.requireNonNull(((Map<?, ?>) reply).get(name));
    }
}
