package io.clusterjar.engine.command.generic;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CallFixture;
import io.clusterjar.engine.command.hash.HashCommands;
import io.clusterjar.engine.command.set.SetCommands;
import io.clusterjar.engine.command.string.StringCommands;
import io.clusterjar.engine.command.zset.SortedSetCommands;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.Tier;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a scan returns each lasting element exactly once, despite other changes. */
class ScansTest {
    private final CallFixture node = new CallFixture(
            new GenericCommands(),
            new StringCommands(),
            new HashCommands(),
            new SetCommands(),
            new SortedSetCommands());

    @Test
    void shouldShowEveryKeyThatStaysWhenTheTableGrows() {
        for (int i = 0; i < 300; i++) {
            node.run("SET stays" + i + " v");
        }
        Set<String> seen = scan("SCAN ", "COUNT 7", page -> {
            for (int i = 0; page < 30 && i < 100; i++) { // from 300 to 3,300 keys, so the table doubles three times
                node.run("SET comes" + page + "-" + i + " v");
            }
        });
        assertThat(seen).containsAll(names("stays", 300));
    }

    @Tag("slow")
    @Test
    void shouldShowEveryKeyThatStaysWhenTheTableShrinks() {
        for (int i = 0; i < 4000; i++) {
            node.run("SET goes" + i + " v");
        }
        for (int i = 0; i < 50; i++) {
            node.run("SET stays" + i + " v");
        }
        SplittableRandom random = new SplittableRandom(3);
        Set<String> seen = scan("SCAN ", "COUNT 5", page -> {
            for (int i = 0; i < 200; i++) {
                node.run("DEL goes" + random.nextInt(4000));
            }
        });
        assertThat(seen).containsAll(names("stays", 50));
    }

    @Test
    void shouldShowEveryFieldThatStaysWhenAHashGrows() {
        node.run("HSET h big " + "x".repeat(100));
        for (int i = 0; i < 200; i++) {
            node.run("HSET h stays" + i + " v");
        }
        Set<String> seen = scan("HSCAN h ", "COUNT 3 MATCH stays*", page -> {
            node.run("HSET h comes" + page + " v");
            node.run("HDEL h comes" + (page - 5));
        });
        seen.remove("v");
        assertThat(seen).containsExactlyInAnyOrderElementsOf(names("stays", 200));
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "SET %s v, DEL %s, SCAN",
        "SET %s v, PEXPIREAT %s 1, SCAN",
        "HSET c %s v, HDEL c %s, HSCAN c",
        "SADD c %s, SREM c %s, SSCAN c",
        "ZADD c 1 %s, ZREM c %s, ZSCAN c"
    })
    void shouldReturnEachElementOnceWhenEachPageIsDeleted(String write, String delete, String command) {
        for (int count : Tier.isLong() ? List.of(1, 10, 100, 1000) : List.of(1, 100)) {
            Set<String> names = names("e", 3333);
            names.forEach(name -> node.run(write.formatted(name)));
            List<String> seen = new ArrayList<>();
            List<String> kept = new ArrayList<>();
            String cursor = "0";
            do {
                List<String> page = page(command + " " + cursor + " COUNT " + count);
                cursor = page.get(0);
                for (String name : page.stream().filter(names::contains).toList()) {
                    seen.add(name);
                    if (name.endsWith("0")) { // only an element that stays can be returned again
                        kept.add(name);
                    } else {
                        node.run(delete.formatted(name));
                    }
                }
            } while (!cursor.equals("0"));
            assertThat(seen).as("COUNT " + count).hasSameSizeAs(names);
            assertThat(new LinkedHashSet<>(seen)).isEqualTo(names);
            kept.forEach(name -> node.run(delete.formatted(name)));
        }
    }

    private List<String> page(String request) {
        return Stream.of(RespText.bulkStrings(node.run(RespText.splitArgs(request))))
                .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                .toList();
    }

    @Test
    void shouldAdvanceCursorWhenPageHasNoMatch() {
        for (int i = 0; i < 100; i++) {
            node.run("SET s" + i + " v");
        }
        node.run("HSET h f v");
        assertThat(scan("SCAN ", "COUNT 10 TYPE hash", page -> {})).containsExactly("h");
        assertThat(scan("SCAN ", "COUNT 10 MATCH s55", page -> {})).containsExactly("s55");
        assertThat(node.run("SCAN 0 COUNT 10 MATCH none")).doesNotStartWith("*2\\r\\n$1\\r\\n0");
    }

    @Test
    void shouldNeitherShowNorKeepExpiredKeysWhenScanned() {
        node.run("SET a v PX 10");
        node.run("SET b v");
        node.clearEffects();
        node.nowMs(node.nowMs() + 11);
        assertThat(scan("SCAN ", "COUNT 100", page -> {})).containsExactly("b");
        assertThat(node.run("DBSIZE")).isEqualTo(":1\\r\\n");
        assertThat(node.events()).containsExactly("expired a");
        assertThat(node.propagated()).containsExactly("DEL a");
    }

    /** The ranges cover what Redis needs with different hash seeds. */
    @ParameterizedTest
    @CsvSource({
        "SET k%d v, SCAN, 12, 10, 2, 2",
        "SET k%d v, SCAN, 7, 4, 2, 2",
        "SET k%d v, SCAN, 100, 1, 60, 80",
        "SET k%d v, SCAN, 1000, 10, 90, 100",
        "SET k%d v, SCAN, 1000, 2000, 1, 1",
        "HSET c f%d v, HSCAN c, 1000, 1, 600, 680",
        "HSET c f%d v, HSCAN c, 100, 1, 1, 1",
        "SADD c m%d, SSCAN c, 1000, 3, 265, 300",
        "SADD c %d, SSCAN c, 500, 3, 1, 1",
        "ZADD c 1 m%d, ZSCAN c, 1000, 10, 90, 100"
    })
    void shouldNeedAsManyPagesAsRedisWhenCountIsGiven(
            String write, String command, int size, int count, int minPages, int maxPages) {
        for (int i = 0; i < size; i++) {
            node.run(write.formatted(i));
        }
        int[] pages = {1};
        Set<String> seen = scan(command + " ", "COUNT " + count, page -> pages[0]++);
        assertThat(pages[0]).isBetween(minPages, maxPages);
        assertThat(seen).hasSizeGreaterThanOrEqualTo(size);
    }

    private static Set<String> names(String prefix, int count) {
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < count; i++) {
            names.add(prefix + i);
        }
        return names;
    }

    private Set<String> scan(String command, String options, Consumer<Integer> betweenPages) {
        Set<String> seen = new LinkedHashSet<>();
        String cursor = "0";
        for (int page = 0; page < 10_000; page++) {
            List<String> words = page(command + cursor + " " + options);
            seen.addAll(words.subList(1, words.size()));
            cursor = words.get(0);
            if (cursor.equals("0")) {
                return seen;
            }
            betweenPages.accept(page);
        }
        throw new AssertionError("the scan does not end, cursor=" + cursor);
    }
}
