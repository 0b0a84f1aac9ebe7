package io.clusterjar.search.aggregate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** What the recordings of FT.AGGREGATE cannot show: the lifetime of cursors, the limits and the refused options. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AggregateTest {
    private EmbeddedRedis redis;
    private LocalClient client;

    @BeforeAll
    void start() {
        redis = EmbeddedRedis.builder()
                .version(ServerVersion.REDIS_7_2)
                .modules(RedisModule.SEARCH)
                .start();
        client = redis.client();
    }

    @AfterAll
    void stop() {
        client.close();
        redis.close();
    }

    @BeforeEach
    void fill() {
        send("FLUSHALL");
        send("CONFIG SET search-on-timeout return");
        send("FT.CREATE i SCHEMA n NUMERIC SORTABLE t TEXT");
        for (int n = 1; n <= 4; n++) {
            send("HSET d" + n + " n " + n + " t running");
        }
    }

    @Test
    void shouldDeleteACursorWhenItIsIdleForTooLong() {
        long id = openCursor("MAXIDLE 200000");

        redis.clock().advance(Duration.ofSeconds(120));
        assertThat(read(id)).isEqualTo("[1, [n, 2]]");
        redis.clock().advance(Duration.ofSeconds(120));
        assertThat(read(id)).isEqualTo("[1, [n, 3]]");
        redis.clock().advance(Duration.ofSeconds(201));
        assertThatThrownBy(() -> read(id)).hasMessageContaining("Cursor not found, id: " + id);
    }

    @Test
    void shouldCapMaxIdleAtTheConfiguredValue() {
        long id = openCursor("MAXIDLE 900000");

        redis.clock().advance(Duration.ofSeconds(301));

        assertThatThrownBy(() -> read(id)).hasMessageContaining("Cursor not found");
    }

    @Test
    void shouldLimitTheCursorsOfAnIndex() {
        long first = openCursor("");
        IntStream.range(1, 128).forEach(i -> openCursor(""));

        assertThat(send("FT.INFO i")).asString().contains("global_total, 128", "index_total, 128");
        assertThatThrownBy(() -> openCursor("")).hasMessageContaining("INDEX_CURSOR_LIMIT of 128");
        send("FT.CURSOR DEL i " + first);
        assertThat(openCursor("")).isPositive();
    }

    @Test
    void shouldKeepACursorWithTheIndexThatOpenedIt() {
        long id = openCursor("");
        send("FT.CREATE other SCHEMA n NUMERIC");

        assertThatThrownBy(() -> send("FT.CURSOR READ other " + id)).hasMessageContaining("Cursor not found");
        assertThat(read(id)).isEqualTo("[1, [n, 2]]");
        send("FT.DROPINDEX i");
        send("FT.CREATE i SCHEMA n NUMERIC");
        assertThatThrownBy(() -> read(id)).hasMessageContaining("Cursor not found");
    }

    @Test
    void shouldReadDocumentsAsTheyWereWhenTheCursorWasOpened() {
        long id = openCursor("");
        send("DEL d2");

        assertThat(read(id)).isEqualTo("[1, [n, 2]]");
    }

    @Test
    void shouldDeleteACursorWhoseExpressionFails() {
        send("HDEL d2 n");
        send("DEL d3 d4");
        long id = openCursor("APPLY @n*2 AS twice");

        assertThatThrownBy(() -> read(id)).hasMessageContaining("consider using EXISTS if applicable for n");
        assertThatThrownBy(() -> read(id)).hasMessageContaining("Cursor not found");
    }

    @Test
    void shouldJoinOneGroupForEachCombinationOfListElements() {
        assertThat(aggregate("APPLY split('a,b') AS x APPLY split('c,d') AS y GROUPBY 2 @x @y REDUCE SUM 1 @n AS s"))
                .isEqualTo("[4, [x, a, y, c, s, 10], [x, a, y, d, s, 10], [x, b, y, c, s, 10], [x, b, y, d, s, 10]]");
    }

    @Test
    void shouldReverseTiesWhenDescending() {
        assertThat(aggregate("LOAD 1 @n SORTBY 2 @t DESC MAX 2"))
                .isEqualTo("[4, [n, 4, t, running], [n, 3, t, running]]");
    }

    @Test
    void shouldCountAllMatchesWithCount() {
        assertThat(aggregate("LOAD 1 @n LIMIT 0 1 WITHCOUNT")).isEqualTo("[4, [n, 1]]");
        assertThat(aggregate("LOAD 1 @n LIMIT 0 1 WITHOUTCOUNT")).isEqualTo("[1, [n, 1]]");
    }

    @Test
    void shouldLetExpressionsReadTheSchemaAfterLoadAll() {
        assertThat(aggregate("LOAD * FILTER @t=='running'&&@n>3")).isEqualTo("[4, [t, running, n, 4]]");
    }

    @Test
    void shouldRefuseOptionsByName() {
        for (String option : List.of("WITHSCORES", "WITHSCHEMA", "NOCONTENT", "FORMAT EXPAND")) {
            assertThatThrownBy(() -> aggregate(option)).hasMessageContaining(option + " is not supported");
        }
    }

    @Test
    void shouldLimitStepsKeysAndReducers() {
        assertThat(aggregate("FILTER 0 ".repeat(StepParser.MAX_STEPS))).isEqualTo("[4]");
        assertThatThrownBy(() -> aggregate("FILTER 0 ".repeat(StepParser.MAX_STEPS + 1)))
                .hasMessageContaining("Too many steps in an aggregation: the limit is 256");
        assertThat(aggregate("SORTBY 256 " + "@n ".repeat(256) + "MAX 1")).isEqualTo("[4, [n, 1]]");
        assertThatThrownBy(() -> aggregate("SORTBY 257 " + "@n ".repeat(257)))
                .hasMessageContaining("Too many properties in SORTBY");
        assertThatThrownBy(() -> aggregate("GROUPBY 257 " + "@n ".repeat(257)))
                .hasMessageContaining("Too many properties in GROUPBY");
        assertThatThrownBy(() -> aggregate("GROUPBY 0 " + "REDUCE COUNT 0 ".repeat(257)))
                .hasMessageContaining("Too many reducers in GROUPBY");
    }

    @Test
    @Tag("slow")
    void shouldLimitGroups() {
        String pairs = "APPLY " + list(1000) + " AS x APPLY " + list(Grouper.MAX_GROUPS / 1000 + 1) + " AS y";

        assertThatThrownBy(() -> aggregate(pairs + " GROUPBY 2 @x @y"))
                .hasMessageContaining("Too many groups in GROUPBY: the limit is 1000000");
    }

    @Test
    void shouldStopAtTheTimeout() {
        String same = "split('" + "a,".repeat(1000) + "')";

        assertThatThrownBy(() -> aggregate(
                        "APPLY " + same + " AS x APPLY @x AS y APPLY @x AS z " + "GROUPBY 3 @x @y @z TIMEOUT 5"))
                .hasMessageContaining("Timeout limit was reached");
    }

    @Test
    void shouldLoadNoDocumentPastALeadingLimit() {
        send("HSET large unindexed " + "x".repeat(4_000_000));

        assertThat(aggregate("LOAD * LIMIT 3 1 TIMEOUT 1")).isEqualTo("[4, [n, 4, t, running]]");
        assertThatThrownBy(() -> aggregate("LOAD * LIMIT 3 2 TIMEOUT 1"))
                .hasMessageContaining("Timeout limit was reached");
    }

    @Test
    void shouldKeepTheRowsBeforeATimeoutUnlessConfiguredToFail() {
        String costly = ("FILTER strlen('" + "x".repeat(60_000) + "') ").repeat(20) + "LOAD 1 @n TIMEOUT 1";

        assertThat(aggregate(costly)).isEqualTo("[1, [n, 1], [n, 2]]");
        send("CONFIG SET search-on-timeout fail");
        assertThatThrownBy(() -> aggregate(costly)).hasMessageContaining("Timeout limit was reached");
    }

    @Test
    @Tag("slow")
    void shouldRunOrRefuseRandomPipelines() {
        String[] clauses =
                ("LOAD *;LOAD 3 @t AS x;LOAD 1 @__key;APPLY @n%2 AS x;APPLY split('a,b') AS x;APPLY NULL AS n;"
                                + "APPLY matched_terms() AS x;FILTER @x;FILTER @n>1;GROUPBY 1 @x;GROUPBY 1 @n REDUCE COUNT 0 AS x;"
                                + "GROUPBY 0 REDUCE TOLIST 1 @x AS x REDUCE QUANTILE 2 @n 1 AS n;SORTBY 2 @x DESC MAX 2;"
                                + "GROUPBY 0 REDUCE RANDOM_SAMPLE 2 @x 2 AS x REDUCE FIRST_VALUE 3 @n BY @x AS n;SORTBY 1 @n;"
                                + "LIMIT 1 2;LIMIT 0 0;ADDSCORES;WITHCOUNT;WITHCURSOR COUNT 99;DIALECT 3")
                        .split(";", 0);
        String[] noise = {"0", "-1", "9223372036854775807", "AS", "@", "REDUCE", "nan", "*"};
        Random random = new Random(1);
        int answered = 0;
        for (int i = 0; i < 3000; i++) {
            List<String> words = new ArrayList<>();
            random.ints(1 + random.nextInt(5), 0, clauses.length)
                    .forEach(clause -> words.addAll(List.of(clauses[clause].split(" ", 0))));
            if (i % 3 == 0) {
                words.set(random.nextInt(words.size()), noise[random.nextInt(noise.length)]);
            }
            try {
                assertThat(aggregate(String.join(" ", words))).startsWith("[");
                answered++;
            } catch (RedisErrorException refusal) {
                assertThat(refusal.getMessage()).as("%s", words).doesNotStartWith("ERR");
            }
        }
        assertThat(answered).isBetween(500, 2500);
    }

    private static String list(int size) {
        return IntStream.range(0, size).mapToObj(Integer::toString).collect(Collectors.joining(",", "split('", "')"));
    }

    private long openCursor(String options) {
        return (Long) ((List<?>) send("FT.AGGREGATE i * LOAD 1 @n WITHCURSOR COUNT 1 " + options)).get(1);
    }

    private String read(long id) {
        return ((List<?>) send("FT.CURSOR READ i " + id)).get(0).toString();
    }

    private String aggregate(String steps) {
        return send("FT.AGGREGATE i * " + steps).toString();
    }

    private Object send(String command) {
        return Objects.requireNonNull(client.execute(command.split(" ", 0)));
    }
}
