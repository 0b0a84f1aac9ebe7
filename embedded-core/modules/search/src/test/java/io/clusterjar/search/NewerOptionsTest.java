package io.clusterjar.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Options that the clients offer, but that the recordings lack. */
class NewerOptionsTest {
    private static final String VAMANA = "VECTOR SVS-VAMANA 10 TYPE FLOAT16 DIM 1 DISTANCE_METRIC L2";

    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_7_2)
            .modules(RedisModule.SEARCH)
            .startStepped(1);

    NewerOptionsTest() {
        run("FT.CREATE i SCORE_FIELD s SCHEMA t TEXT n NUMERIC SORTABLE v " + VAMANA
                + " COMPRESSION lvq4x8 GRAPH_MAX_DEGREE 40");
        run("HSET a t lamp s 0.5 n 1 v AA");
        run("HSET b t lamp s 1 v AB");
    }

    @AfterEach
    void close() {
        redis.close();
    }

    @Test
    void shouldSearchAVamanaFieldExactly() {
        assertThat(run("FT.INFO i"))
                .contains(
                        "algorithm, SVS-VAMANA",
                        "graph_max_degree, 40, construction_window_size, 200, compression, LVQ4x8");
        assertThat(nearest("SEARCH_WINDOW_SIZE~5~USE_SEARCH_HISTORY~auto")).isEqualTo("[1, b]");
        assertThatThrownBy(() -> nearest("EF_RUNTIME~5")).hasMessageContaining("Invalid option");
        assertThatThrownBy(() -> run("FT.CREATE x SCHEMA v " + VAMANA + " COMPRESSION zip REDUCE 1"))
                .hasMessageContaining("SVS-VAMANA index `COMPRESSION`");
        assertThatThrownBy(() -> run("FT.CREATE x SCHEMA v " + VAMANA + " TYPE INT8 REDUCE 1"))
                .hasMessageContaining("Expected FLOAT16 or FLOAT32");
    }

    @Test
    void shouldCheckTheShardRatio() {
        assertThat(nearest("SHARD_K_RATIO~0.5")).isEqualTo("[1, b]");
        assertThat(run("FT.HYBRID i SEARCH none VSIM @v $q KNN 4 K 1 SHARD_K_RATIO 0.5 PARAMS 2 q AB"))
                .contains("[[__key, b,");
        assertThatThrownBy(() -> nearest("SHARD_K_RATIO~2")).hasMessageContaining("at most 1");
    }

    @Test
    void shouldDivideScoresByTheBestOne() {
        assertThat(run("FT.HYBRID i SEARCH lamp SCORER BM25STD.NORM YIELD_SCORE_AS x VSIM @v $q PARAMS 2 q AB"))
                .contains("x, 0.5");
        assertThatThrownBy(() -> run("FT.AGGREGATE i lamp SCORER BM25STD.NORM")).hasMessageContaining("unavailable");
        run("CONFIG SET search-enable-unstable-features yes");

        assertThat(run("FT.SEARCH i lamp NOCONTENT WITHSCORES SCORER BM25STD.NORM"))
                .isEqualTo("[2, b, 1, a, 0.5]");
        assertThat(run("FT.SEARCH i lamp WITHSCORES EXPLAINSCORE SCORER BM25STD.NORM"))
                .contains("Final BM25STD.NORM");
        assertThat(run("FT.AGGREGATE i lamp ADDSCORES SCORER BM25STD.NORM LIMIT 0 1"))
                .contains("[__score, 0.5]");
    }

    @Test
    void shouldEvaluateOnlyTheChosenBranchOfCase() {
        assertThat(run("FT.AGGREGATE i * APPLY case(exists(@n),@n*2,'none') AS r"))
                .isEqualTo("[1, [n, 1, r, 2], [r, none]]");
    }

    @Test
    void shouldRejectWhatRedisRejects() {
        String field = "FT.CREATE x SCHEMA v VECTOR SVS-VAMANA 8 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 ";
        run("FT.CREATE trie SCHEMA t TEXT u TEXT WITHSUFFIXTRIE");
        Map.of(
                        "FT.AGGREGATE i * APPLY @n+1 AS r",
                        "Syntax error at offset 2 near '+1'",
                        "FT.AGGREGATE i * APPLY 10-2 AS r",
                        "Syntax error at offset 2 near '-2'",
                        "FT.CREATE x FILTER @n+1>2 SCHEMA n NUMERIC",
                        "Syntax error at offset 2 near '+1'",
                        "FT.SEARCH i lamp|desk|@t:rug DIALECT 2",
                        "Syntax error at offset 10 near t",
                        "FT.SEARCH trie @t:*set DIALECT 2",
                        "Contains query on fields without WITHSUFFIXTRIE support",
                        field + "TRAINING_THRESHOLD 2048",
                        "TRAINING_THRESHOLD is irrelevant",
                        field + "REDUCE 1",
                        "REDUCE is irrelevant")
                .forEach((request, error) ->
                        assertThatThrownBy(() -> run(request), request).hasMessageContaining(error));
        assertThatThrownBy(() -> run("FT.ALIASLIST i")).hasMessageContaining("unknown command");
    }

    @Test
    void shouldSpellCheckWithWordsAfterTheDictionary() {
        run("FT.DICTADD own kettle");

        assertThat(run("FT.SPELLCHECK i limp TERMS INCLUDE own lump far DISTANCE 1"))
                .isEqualTo("[[TERM, limp, [[1, lamp], [0, lump]]]]");
        assertThat(run("FT.SPELLCHECK i limp TERMS EXCLUDE own limp")).isEqualTo("[]");
    }

    private String nearest(String attributes) {
        return run("FT.SEARCH i *=>[KNN~1~@v~$q~" + attributes + "] PARAMS 2 q AB NOCONTENT DIALECT 2");
    }

    /** Runs a request in which a tilde stands for a space inside an argument. */
    private String run(String line) {
        String[] words = List.of(line.split(" ")).stream()
                .map(word -> word.replace('~', ' '))
                .toArray(String[]::new);
        return String.valueOf(redis.node(0).execute(words));
    }
}
