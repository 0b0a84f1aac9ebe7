package io.clusterjar.search.hybrid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** FT.HYBRID has no recordings, so the expected replies follow from Redis' manual and the tests of its clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HybridTest {
    private static final String FOX = "SEARCH fox SCORER DOCSCORE ";

    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_8_8)
            .modules(RedisModule.SEARCH)
            .start();
    private final LocalClient client = redis.client();

    /** The text ranking is a, b. The vector ranking is c, b, d, a, at the distances 0, 1, 4 and 9. */
    private static void fill(LocalClient client) {
        send(
                client,
                "FT.CREATE i SCORE_FIELD s SCHEMA t TEXT g TAG v VECTOR HNSW 6 TYPE UINT8 DIM 1 DISTANCE_METRIC L2");
        send(client, "HSET a t fox g x s 1 v 3");
        send(client, "HSET b t fox g x s 0.5 v 1");
        send(client, "HSET c t dog g y s 1 v 0");
        send(client, "HSET d t dog g y s 1 v 2");
    }

    @BeforeAll
    void start() {
        fill(client);
    }

    @AfterAll
    void stop() {
        client.close();
        redis.close();
    }

    @Test
    void shouldAddReciprocalRanks() {
        assertThat(send(client, "FT.HYBRID i " + FOX + "VSIM @v $q COMBINE RRF 2 CONSTANT 0 LIMIT 0 2 PARAMS 2 q 0"))
                .asString()
                .startsWith("[total_results, 4, results, [[__key, a, __score, 1.25], [__key, b, __score, 1]],"
                        + " warnings, [], execution_time, ");
    }

    @Test
    void shouldWeighScoresAndYieldThemByName() {
        assertThat(rows(
                        client,
                        FOX + "YIELD_SCORE_AS ts VSIM @v $q KNN 4 K 2 EF_RUNTIME 5 YIELD_SCORE_AS vs"
                                + " COMBINE LINEAR 6 ALPHA 1 BETA 4 YIELD_SCORE_AS all"))
                .isEqualTo("[[__key, c, vs, 1, all, 4], [__key, b, ts, 0.5, vs, 0.5, all, 2.5],"
                        + " [__key, a, ts, 1, all, 1]]");
    }

    @Test
    void shouldFilterOnlyTheVectorRanking() {
        assertThat(rows(
                        client,
                        FOX + "VSIM @v $q RANGE 4 RADIUS 1 EPSILON 0.0001 FILTER @g:{y} LOAD 1 @__key SORTBY 1 @__key"))
                .isEqualTo("[[__key, a], [__key, b], [__key, c]]");
        assertThat(rows(client, "SEARCH none VSIM @v $q KNN 2 K 1 FILTER 3 @g:{x} POLICY ADHOC LOAD 1 @v NOSORT"))
                .isEqualTo("[[v, 1]]");
    }

    @Test
    void shouldAggregateTheFusedRows() {
        assertThat(rows(client, FOX + "VSIM @v $q KNN 2 K 1 GROUPBY 1 @g REDUCE COUNT 0 AS n FILTER @n>1"))
                .isEqualTo("[[g, x, n, 2]]");
    }

    @Test
    void shouldFuseTheGlobalRankingsInACluster() {
        String query = FOX + "VSIM @v $q KNN 2 K 3 COMBINE RRF 4 CONSTANT 1 WINDOW 2 LOAD 2 @__key @__score";
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .version(ServerVersion.REDIS_8_8)
                        .modules(RedisModule.SEARCH)
                        .start();
                LocalClient clusterClient = cluster.client()) {
            fill(clusterClient);

            assertThat(rows(clusterClient, query))
                    .isEqualTo("[[__key, b, __score, 0.666666666667],"
                            + " [__key, a, __score, 0.5], [__key, c, __score, 0.5]]");
            for (String other : List.of(
                    "SEARCH * VSIM @v $q KNN 2 K 1 LOAD 3 @__key AS id",
                    "SEARCH none VSIM @v $q KNN 4 K 3 SHARD_K_RATIO 0.1")) {
                assertThat(rows(clusterClient, other)).isEqualTo(rows(client, other));
            }
            try (LocalClient node = cluster.masters().get(0).client()) {
                assertCursors(node);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    SEARCH fox VSIM @v $q KNN 2 EF_RUNTIME 5                    ; argument K
                    SEARCH fox VSIM @v $q COMBINE LINEAR 2 ALPHA 1              ; BETA
                    SEARCH fox VSIM @v $q COMBINE LINEAR 2 BETA 1               ; ALPHA
                    SEARCH fox VSIM @v $q LOAD 0                                ; LOAD
                    SEARCH @v:[VECTOR_RANGE~1~$q] VSIM @v $q                    ; not allowed in FT.HYBRID SEARCH
                    SEARCH fox VSIM @v $q FILTER @v:[VECTOR_RANGE~1~$q]         ; not allowed in FT.HYBRID VSIM FILTER
                    SEARCH fox VSIM @v $q LOAD 1 @g APPLY @__score*2 AS x       ; not loaded
                    SEARCH fox YIELD_SCORE_AS s VSIM @v $q LOAD * SORTBY 1 @s   ; not loaded
                    """)
    void shouldRejectWhatRedisRejects(String request, String error) {
        assertThatThrownBy(() -> rows(client, request)).hasMessageContaining(error);
    }

    @Test
    void shouldRefuseByName() {
        assertThat(rows(client, FOX + "VSIM @v $q COMBINE RRF 2 WINDOW " + Fusion.MAX_WINDOW))
                .contains("__key, d");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q COMBINE RRF 2 WINDOW " + (Fusion.MAX_WINDOW + 1)))
                .hasMessageContaining("WINDOW");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q KNN 2 YIELD_DISTANCE_AS 0.5"))
                .hasMessageContaining("YIELD_DISTANCE_AS");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q COMBINE LINEAR 4 ALPHA inf BETA 1"))
                .hasMessageContaining("ALPHA");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q APPLY matched_terms() AS m"))
                .hasMessageContaining("matched_terms");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q RANGE 2 RADIUS 0 FILTER @g:{y})|(@g:{x}"))
                .hasMessageContaining("Syntax error");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @t $q")).hasMessageContaining("VECTOR field `t`");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BM25STD", "BM25STD.NORM", "BM25STD.TANH", "BM25", "TFIDF", "TFIDF.DOCNORM", "DISMAX"})
    void shouldAddNothingToTheTextScoreWhenATagMatches(String scorer) {
        String rest = " SCORER " + scorer + " VSIM @v $q COMBINE LINEAR 4 ALPHA 1 BETA 0 LIMIT 0 2";

        assertThat(rows(client, "SEARCH @g:{y}" + rest)).isEqualTo("[[__key, a, __score, 0], [__key, b, __score, 0]]");
    }

    @Test
    void shouldKeepTheScoreOfTheWordsWhenATagFiltersThem() {
        String rest = " VSIM @v $q COMBINE LINEAR 4 ALPHA 1 BETA 0 LIMIT 0 2";

        assertThat(rows(client, "SEARCH fox~@g:{x|y}" + rest)).isEqualTo(rows(client, "SEARCH fox" + rest));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
                    LOAD 3 @__key AS id                      ; [[id, a]]
                    LOAD 3 @__score AS x                     ; [[x, 1]]
                    LOAD 3 @g AS __key                       ; [[__key, x]]
                    LOAD 3 @g AS __score                     ; [[__score, 1]]
                    LOAD 3 @g AS my__key                     ; [[my__key, x]]
                    LOAD 1 @g APPLY '__key__score' AS x      ; [[g, x, x, __key__score]]
                    LOAD 3 @g @__score @__key                ; [[g, x, __score, 1, __key, a]]
                    LOAD 2 @g @__score APPLY @__score*2 AS x ; [[g, x, __score, 1, x, 2]]
                    SORTBY 1 @__key LOAD 1 @__key            ; [[__key, a]]
                    LOAD *                                   ; [[t, fox, g, x, v, 3]]
                    SORTBY 2 @v ASC                          ; [[__key, c, __score, 0]]
                    SORTBY 2 @g @__key                       ; [[__key, a, __score, 1]]
                    LOAD 1 @t SORTBY 1 @v                    ; [[t, dog]]
                    SORTBY 1 @v LOAD 1 @v                    ; [[v, 0]]
                    LOAD * SORTBY 1 @v                       ; [[v, 0, t, dog, g, y]]
                    APPLY 1 AS x SORTBY 2 @x @v              ; [[__key, c, __score, 0, x, 1]]
                    GROUPBY 1 @g SORTBY 1 @g                 ; [[g, x]]
                    YIELD_SCORE_AS x LOAD 1 @__score         ; [[x, 1]]
                    YIELD_SCORE_AS x LOAD 3 @x AS y          ; [[x, 1, y, 1]]
                    YIELD_SCORE_AS g LOAD 1 @g               ; [[g, 1]]
                    FORMAT STRING                            ; [[__key, a, __score, 1]]
                    """)
    void shouldReturnOnlyTheColumnsThatTheRequestNames(String steps, String expected) {
        assertThat(rows(client, FOX + "VSIM @v $q COMBINE LINEAR 4 ALPHA 1 BETA 0 " + steps + " LIMIT 0 1"))
                .isEqualTo(expected);
    }

    @Test
    void shouldPreferALoadedFieldWhenTheTextScoreHasItsName() {
        String query = FOX + "YIELD_SCORE_AS g VSIM @v $q COMBINE LINEAR 4 ALPHA 1 BETA 0 LIMIT 0 1";

        assertThat(rows(client, query + " LOAD 1 @g")).isEqualTo("[[g, x]]");
        assertThat(rows(client, query + " LOAD 1 @t")).isEqualTo("[[g, 1, t, fox]]");
    }

    @Test
    void shouldPutTheOlderDocumentFirstWhenFusedScoresTie() {
        assertThat(rows(client, "SEARCH dog VSIM @v $q KNN 2 K 1 FILTER @g:{x} LOAD 1 @__key"))
                .isEqualTo("[[__key, b], [__key, c], [__key, d]]");
    }

    @Test
    void shouldFilterTheFusedRowsWhenAFilterAfterTheVectorScoreReadsAScore() {
        assertThat(rows(client, "SEARCH none VSIM @v $q YIELD_SCORE_AS x FILTER @x>0.4 LOAD 1 @__key"))
                .isEqualTo("[[x, 1, __key, c], [x, 0.5, __key, b]]");
        assertThat(rows(client, "SEARCH none VSIM @v $q KNN 2 K 1 YIELD_SCORE_AS x FILTER @g:{x} LOAD 1 @__key"))
                .isEqualTo("[[x, 0.5, __key, b]]");
    }

    @Test
    void shouldAcceptAPolicyWhenTheFilterExcludesNothing() {
        assertThat(rows(client, "SEARCH none VSIM @v $q KNN 2 K 1 FILTER 3 * POLICY ADHOC LOAD 1 @__key"))
                .isEqualTo("[[__key, c]]");
    }

    @Test
    void shouldAcceptAnyRadius() {
        for (String radius : List.of("1e12", "inf")) {
            assertThat(rows(client, "SEARCH none VSIM @v $q RANGE 2 RADIUS " + radius + " LOAD 1 @__key"))
                    .isEqualTo("[[__key, c], [__key, b], [__key, d], [__key, a]]");
        }
    }

    @Test
    void shouldApplyTheDefaultsOfKWindowAndLimit() {
        try (EmbeddedRedis own = EmbeddedRedis.builder()
                        .version(ServerVersion.REDIS_8_8)
                        .modules(RedisModule.SEARCH)
                        .start();
                LocalClient many = own.client()) {
            send(many, "FT.CREATE i SCHEMA t TEXT v VECTOR FLAT 6 TYPE UINT8 DIM 1 DISTANCE_METRIC L2");
            for (char c = 'z'; c >= 'A'; c--) {
                send(many, "HSET " + c + " t fox v " + c);
            }

            assertThat(counts(many, "SEARCH none VSIM @v $q LIMIT 0 50")).containsExactly(10L, 10L);
            assertThat(counts(many, "SEARCH none VSIM @v $q KNN 2 K 50 LIMIT 0 50"))
                    .containsExactly(20L, 20L);
            assertThat(counts(many, "SEARCH fox VSIM @v $q")).containsExactly(30L, 10L);
            assertThat(rows(many, "SEARCH none VSIM @v $q LIMIT 0 1"))
                    .isEqualTo("[[__key, A, __score, 0.016393442623]]");
        }
    }

    /** The document is (3, 4) and the query (1, 0). LINEAR weighs the similarity with 0.7 by default. */
    @ParameterizedTest
    @CsvSource({"L2, 0.047619", "COSINE, 0.8", "IP, 2"})
    void shouldConvertTheDistanceOfEachMetric(String metric, double similarity) {
        try (EmbeddedRedis own = EmbeddedRedis.builder()
                        .version(ServerVersion.REDIS_8_8)
                        .modules(RedisModule.SEARCH)
                        .start();
                LocalClient one = own.client()) {
            send(one, "FT.CREATE i SCHEMA v VECTOR FLAT 6 TYPE UINT8 DIM 2 DISTANCE_METRIC " + metric);
            one.execute("HSET", "a", "v", "\3\4");
            List<?> reply = (List<?>) send(one, "FT.HYBRID i SEARCH x VSIM @v $q COMBINE LINEAR 0 PARAMS 2 q \1\0");
            List<?> row = (List<?>) ((List<?>) reply.get(3)).get(0);

            assertThat(Double.parseDouble((String) row.get(3))).isCloseTo(0.7 * similarity, within(1e-5));
        }
    }

    @Test
    void shouldReportAPositiveExecutionTime() {
        List<?> reply = (List<?>) send(client, "FT.HYBRID i " + FOX + "VSIM @v $q PARAMS 2 q 0");

        assertThat(Double.parseDouble((String) reply.get(7))).isPositive();
    }

    @Test
    void shouldRepeatTheExecutionTimeWhenASimulationRepeats() {
        List<Double> times = new ArrayList<>();
        Simulation simulation = Simulation.of(EmbeddedCluster.builder()
                        .version(ServerVersion.REDIS_8_8)
                        .modules(RedisModule.SEARCH))
                .faults(FaultMix.none())
                .duration(Duration.ofSeconds(2))
                .workload(run -> {
                    SimulatedClient reader = run.client("reader");
                    reader.execute(
                            "FT.CREATE i SCHEMA v VECTOR FLAT 6 TYPE UINT8 DIM 1 DISTANCE_METRIC L2".split(" ", 0));
                    Object reply = reader.execute("FT.HYBRID i SEARCH fox VSIM @v $q PARAMS 2 q 0".split(" ", 0));
                    times.add(Double.parseDouble(String.valueOf(((List<?>) reply).get(7))));
                });

        assertThat(simulation.runSeed(1).traceHash())
                .isEqualTo(simulation.runSeed(1).traceHash());
        assertThat(times).hasSize(2).containsOnly(times.get(0)).allMatch(time -> time > 0);
    }

    @Test
    void shouldOpenACursorOverEachRanking() {
        assertCursors(client);
    }

    @Test
    void shouldOpenNoCursorWhenOnlyOneFitsTheLimit() {
        try (EmbeddedRedis own = EmbeddedRedis.builder()
                        .version(ServerVersion.REDIS_8_8)
                        .modules(RedisModule.SEARCH)
                        .start();
                LocalClient limited = own.client()) {
            fill(limited);
            send(limited, "CONFIG SET search-index-cursor-limit 1");

            assertThatThrownBy(() -> rows(limited, FOX + "VSIM @v $q WITHCURSOR"))
                    .hasMessageContaining("INDEX_CURSOR_LIMIT");
            assertThat(send(limited, "FT.AGGREGATE i * WITHCURSOR COUNT 1")).isNotNull();
        }
    }

    private static void assertCursors(LocalClient client) {
        List<?> ids = (List<?>)
                send(client, "FT.HYBRID i " + FOX + "VSIM @v $q PARAMS 2 q 0 WITHCURSOR COUNT 3 MAXIDLE 60000");

        assertThat(ids.toString()).matches("\\[SEARCH, [1-9]\\d*, VSIM, [1-9]\\d*]");
        assertThat(send(client, "FT.CURSOR READ i " + ids.get(1)))
                .asString()
                .endsWith(", [__key, a, __score, 1], [__key, b, __score, 0.5]], 0]");
        assertThat(send(client, "FT.CURSOR READ i " + ids.get(3)))
                .asString()
                .endsWith("[__key, c, __score, 1], [__key, b, __score, 0.5], [__key, d, __score, 0.2]], " + ids.get(3)
                        + "]");
        assertThat(send(client, "FT.CURSOR READ i " + ids.get(3))).asString().endsWith("[__key, a, __score, 0.1]], 0]");
    }

    /** Returns {@code total_results} and the number of rows. */
    private static List<Object> counts(LocalClient client, String clauses) {
        List<?> reply = (List<?>) send(client, "FT.HYBRID i " + clauses + " PARAMS 2 q 0");
        return List.of(reply.get(1), (long) ((List<?>) reply.get(3)).size());
    }

    private static String rows(LocalClient client, String clauses) {
        return ((List<?>) send(client, "FT.HYBRID i " + clauses + " PARAMS 2 q 0"))
                .get(3)
                .toString();
    }

    /** Splits a command at its spaces. A tilde stands for a space within an argument. */
    private static Object send(LocalClient client, String command) {
        return client.execute(Stream.of(command.split(" ", 0))
                .map(word -> word.replace('~', ' '))
                .toArray(String[]::new));
    }
}
