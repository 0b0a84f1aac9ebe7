package io.clusterjar.search.hybrid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** FT.HYBRID has no recordings, so the expected scores follow from its formulas. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HybridTest {
    private static final String FOX = "SEARCH fox SCORER DOCSCORE ";

    private final EmbeddedRedis redis =
            EmbeddedRedis.builder().modules(RedisModule.SEARCH).start();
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
                .hasToString("[total_results, 4, results, [[__key, a, __score, 1.25], [__key, b, __score, 1]],"
                        + " warnings, [], execution_time, 0]");
    }

    @Test
    void shouldWeighScoresAndYieldThemByName() {
        assertThat(rows(
                        client,
                        FOX + "YIELD_SCORE_AS ts VSIM @v $q KNN 4 K 2 EF_RUNTIME 5 YIELD_SCORE_AS vs"
                                + " COMBINE LINEAR 6 ALPHA 1 BETA 4 YIELD_SCORE_AS all"))
                .isEqualTo(
                        "[[__key, c, vs, 1, all, 4], [__key, b, ts, 0.5, vs, 0.5, all, 2.5], [__key, a, ts, 1, all, 1]]");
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
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().modules(RedisModule.SEARCH).start();
                LocalClient clusterClient = cluster.client()) {
            fill(clusterClient);

            assertThat(rows(clusterClient, query))
                    .isEqualTo(
                            "[[__key, b, __score, 0.666666666667], [__key, a, __score, 0.5], [__key, c, __score, 0.5]]");
        }
    }

    @Test
    void shouldRefuseByName() {
        assertThat(rows(client, FOX + "VSIM @v $q COMBINE RRF 2 WINDOW " + Fusion.MAX_WINDOW))
                .contains("__key, d");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q COMBINE RRF 2 WINDOW " + (Fusion.MAX_WINDOW + 1)))
                .hasMessageContaining("WINDOW");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q KNN 2 YIELD_DISTANCE_AS 0.5"))
                .hasMessageContaining("YIELD_DISTANCE_AS");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @v $q WITHCURSOR")).hasMessageContaining("WITHCURSOR");
        assertThatThrownBy(() -> rows(client, FOX + "VSIM @t $q")).hasMessageContaining("VECTOR field `t`");
    }

    private static String rows(LocalClient client, String clauses) {
        return ((List<?>) send(client, "FT.HYBRID i " + clauses + " PARAMS 2 q 0"))
                .get(3)
                .toString();
    }

    private static Object send(LocalClient client, String command) {
        return client.execute(command.split(" ", 0));
    }
}
