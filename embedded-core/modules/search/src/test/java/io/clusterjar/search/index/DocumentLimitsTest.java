package io.clusterjar.search.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a valid document is either found, or named by an error. */
class DocumentLimitsTest {
    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .modules(RedisModule.JSON, RedisModule.SEARCH)
            .startStepped(1);
    private final ClusterNode node = redis.initialMaster();

    @AfterEach
    void close() {
        redis.close();
    }

    @Tag("slow")
    @Test
    void shouldFindDocumentWithVeryManyWordsAndTags() {
        run("FT.CREATE i SCHEMA t TEXT g TAG");

        run("HSET large t " + "x,".repeat(1_000_000) + "last g " + "x,".repeat(100_000) + "end");

        assertThat(run("FT.SEARCH i last@g:{end} NOCONTENT")).isEqualTo(List.of(1L, "large"));
    }

    @Tag("slow")
    @Test
    void shouldFailSortingUntilDocumentPastTheWorkLimitChanges() {
        run("FT.CREATE i SCHEMA"
                + IntStream.range(0, 1000)
                        .mapToObj(i -> " f AS f" + i + " TAG SORTABLE UNF NOINDEX")
                        .collect(Collectors.joining()));

        run("HSET large f " + "x".repeat(160_000));
        assertRefused("* SORTBY f999", "large", "limited to " + DocumentBudget.MAX_STEPS);
        run("RENAME large moved");
        assertRefused("* SORTBY f999", "moved", "limited to " + DocumentBudget.MAX_STEPS);
        run("HSET moved f x");

        assertThat(run("FT.SEARCH i * NOCONTENT SORTBY f999")).isEqualTo(List.of(1L, "moved"));
    }

    @Test
    void shouldFailQueriesWhenPathHasUnsupportedRegularExpression() {
        run("JSON.SET doc $ {\"a\":[{\"k\":\"x\"}]}");
        run("FT.CREATE i ON JSON SCHEMA $.n AS n NUMERIC");

        run("FT.ALTER i SCHEMA ADD $.a[?(@.k=~'[a-z&&x]')].k AS k TAG");

        assertRefused("@k:{x}", "doc", "not supported in a regular expression");
    }

    @Test
    void shouldDeleteShapePastTheLimitWithItsIndex() {
        run("FT.CREATE i SCHEMA s GEOSHAPE FLAT");
        node.execute("HSET", "coast", "s", "POLYGON((0 0," + "1 0,".repeat(Shape.MAX_POINTS) + "1 1,0 0))");
        assertThat(run("FT.INFO i").toString()).contains("hash_indexing_failures, 1", Shape.MAX_POINTS + " points");

        run("FT.DROPINDEX i DD");

        assertThat(node.keyCount()).isZero();
    }

    @Test
    @Tag("slow")
    void shouldIndexTheFieldsAroundTextPastTheWorkLimit() {
        run("FT.CREATE i SCHEMA before TEXT body TEXT after TEXT g TAG");

        run("HSET large before one body " + "x,".repeat((int) DocumentBudget.MAX_STEPS) + " after two g red");

        assertThat(run("FT.SEARCH i (@before:one)(@after:two)@g:{red} NOCONTENT"))
                .isEqualTo(List.of(1L, "large"));
        assertThat(run("FT.INFO i").toString()).contains("num_terms, 2,");
        assertRefused("three", "large", "limited to " + DocumentBudget.MAX_STEPS);
    }

    @Test
    void shouldFailOnlyMatchingQueriesWhenTheFilterCannotBeEvaluated() {
        run("FT.CREATE i ON JSON FILTER @k=='x' SCHEMA $.g AS g TAG $.a[?(@.k=~'[a-z&&x]')].k AS k TAG");

        run("JSON.SET doc $ {\"g\":\"red\",\"a\":[{\"k\":\"x\"}]}");

        assertThat(run("FT.SEARCH i @g:{blue}")).isEqualTo(List.of(0L));
        assertRefused("@g:{red}", "doc", "regular expression");
        assertThatThrownBy(() -> run("FT.TAGVALS i g")).hasMessageContaining("cannot hold the key doc");
    }

    @Test
    void shouldOnlyCountFailureWhenRedisRejectsTheValueToo() {
        run("FT.CREATE i SCHEMA n NUMERIC");

        run("HSET bad n many");

        assertThat(run("FT.SEARCH i *")).isEqualTo(List.of(0L));
    }

    private void assertRefused(String query, String key, String reason) {
        assertThatThrownBy(() -> run("FT.SEARCH i " + query))
                .hasMessageContainingAll("cannot hold the key " + key, reason);
        assertThat(run("FT.INFO i").toString()).contains(reason);
    }

    private Object run(String command) {
        return Objects.requireNonNull(node.execute(command.split(" ", -1)));
    }
}
