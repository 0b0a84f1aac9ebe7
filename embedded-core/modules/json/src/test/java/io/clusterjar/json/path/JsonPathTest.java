package io.clusterjar.json.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.json.value.JsonParser;
import io.clusterjar.json.value.JsonValue;
import io.clusterjar.json.value.RandomValues;
import io.clusterjar.testing.ByteMutator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JsonPathTest {
    private static JsonValue json(String text) {
        return JsonParser.parse(Bytes.utf8(text));
    }

    @Test
    void shouldEvaluateOrRefuseMutatedPaths() {
        List<String> paths = List.of(
                "$..a[0,-1]['b',\"c\"]",
                "a.*[1:5:2]..[*]",
                "$[?(@.a>=-1.5&&(@..b!=$.c||@[?@=='x\\'']))].b",
                "$..[?@=~\"(?i)^(a|[^b-d[:alpha:]]){1,3}.*$\"]");
        RandomValues values = new RandomValues(1);
        ByteMutator mutator = new ByteMutator(1);
        int refused = 0;
        for (int i = 0; i < 10_000; i++) {
            JsonPath path;
            try {
                path = JsonPath.compile(mutator.mutate(Bytes.utf8(paths.get(i % paths.size()))));
            } catch (CommandError invalid) {
                refused++;
                continue;
            }
            JsonValue root = values.value(3);
            assertThat(path.locate(root, new Work()).stream().map(Match::value).toList())
                    .isEqualTo(path.select(root));
        }
        assertThat(refused).isBetween(1000, 9800);
    }

    @Test
    void shouldLimitTheLength() {
        String longest = "$." + "a".repeat(JsonPath.MAX_LENGTH_BYTES - 2);
        assertThat(JsonPath.compile(longest).isStatic()).isTrue();
        assertThatThrownBy(() -> JsonPath.compileIfValid(Bytes.utf8(longest + "a")))
                .hasMessageContaining("65536 bytes");
    }

    @Test
    void shouldLimitNesting() {
        int filters = PathParser.MAX_NESTED_FILTERS;
        JsonValue deep = json("[".repeat(JsonValue.MAX_DEPTH) + "1" + "]".repeat(JsonValue.MAX_DEPTH));
        assertThat(JsonPath.compile("$" + "..[?$".repeat(filters) + "]".repeat(filters))
                        .select(deep))
                .hasSize(JsonValue.MAX_DEPTH);
        assertThatThrownBy(() -> JsonPath.compile("$" + "[?@".repeat(filters + 1)))
                .hasMessageContaining("8 nested filters");

        int parentheses = PathParser.MAX_NESTED_PARENTHESES;
        assertThat(JsonPath.compile("$[?" + "(".repeat(parentheses) + "@" + ")".repeat(parentheses) + "]")
                        .select(deep))
                .hasSize(1);
        assertThatThrownBy(() -> JsonPath.compile("$[?" + "(".repeat(parentheses + 1)))
                .hasMessageContaining("64 nested parentheses");
    }

    @Tag("slow")
    @Test
    void shouldLimitTheMatches() {
        JsonValue root = json("[[null]]");
        String path = "$[" + "0,".repeat(999) + "0][" + "0,".repeat(Work.MAX_MATCHES / 1000 - 1);
        assertThat(JsonPath.compile(path + "0]").select(root).size()).isEqualTo(Work.MAX_MATCHES);
        assertThatThrownBy(() -> JsonPath.compile(path + "0,0]").select(root)).hasMessageContaining("2000000 matches");
    }

    @Test
    void shouldLimitTheSteps() {
        Work work = new Work();
        work.spend(Work.MAX_STEPS);
        assertThatThrownBy(() -> work.spend(1)).hasMessageContaining("50000000 steps");

        JsonValue deep = json("[".repeat(100) + "]".repeat(100));
        Work little = new Work();
        little.spend(Work.MAX_STEPS - 100_000);
        assertThatThrownBy(
                        () -> JsonPath.compile("$" + "..*".repeat(20) + ".none").select(deep, little))
                .hasMessageContaining("50000000 steps");
    }
}
