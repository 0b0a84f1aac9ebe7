package io.clusterjar.vectorset.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the limits of filters, and fuzzes their parsers. The recordings cover the language. */
class FilterTest {
    private static Filter parse(String expression) {
        return Filter.parse(Args.of(Bytes.latin1(expression)), 0);
    }

    private static boolean matches(String expression, String attributes) {
        return parse(expression).matches(Bytes.latin1(attributes));
    }

    @Test
    @Tag("slow")
    void shouldAcceptAnyNestingUpToTheSizeLimit() {
        int depth = Filter.MAX_BYTES / 2 - 1;
        String longest = "(".repeat(depth) + ".a" + ")".repeat(depth);

        assertThat(matches(longest, "{\"a\":1}")).isTrue();
        assertThat(matches("1**".repeat(Filter.MAX_BYTES / 3) + "1", "{}")).isTrue();
        assertThatThrownBy(() -> parse(longest + " ")).hasMessageContaining("limit of 262144 bytes");
    }

    @Test
    void shouldReadAnAttributeWhenItsArraysAreDeep() {
        String deepest = "[".repeat(AttributeScanner.MAX_ITEMS - 1) + "]".repeat(AttributeScanner.MAX_ITEMS - 1);

        assertThat(matches("2 in .a", "{\"a\":[" + deepest + ",2]}")).isTrue();
        assertThatThrownBy(() -> matches("2 in .a", "{\"a\":[[" + deepest + "],2]}"))
                .hasMessageContaining("more than 100000 array items");
    }

    @Test
    void shouldValidateNestedArraysButNotSearchThem() {
        assertThat(matches("3 in .a and not (2 in .a)", "{\"a\":[ [ ], [2, [\"]\"]] , 3 ]}"))
                .isTrue();
        for (String invalid : new String[] {"[[1,]]", "[[1]", "[[1][2]]", "[[{}]]", "[,]", "[[],]", "["}) {
            assertThat(matches(".a", "{\"a\":" + invalid + "}")).as(invalid).isFalse();
        }
    }

    @Test
    void shouldRefuseAnAttributeWithTooManyItems() {
        String items = "true,".repeat(AttributeScanner.MAX_ITEMS - 1);

        assertThat(matches("2 in .a", "{\"a\":[" + items + "2]}")).isTrue();
        assertThatThrownBy(() -> matches("2 in .a", "{\"a\":[" + items + "2,3]}"))
                .hasMessageContaining("more than 100000 array items");
    }

    @Tag("slow")
    @Test
    void shouldLimitTheValuesThatWaitForAnOperator() {
        String attributes = "{\"a\":\"" + "x".repeat(Filter.MAX_HELD_BYTES / 8) + "\"}";

        assertThat(matches(".a and ".repeat(9) + "1", attributes)).isTrue();
        assertThatThrownBy(() -> matches("(.a and ".repeat(9) + "1" + ")".repeat(9), attributes))
                .hasMessageContaining("of attribute values at once");
    }

    @Test
    void shouldCountTheWorkOfAllElements() {
        Filter filter = parse("'" + "b".repeat(40_000) + "' in .s");
        byte[] attributes = Bytes.latin1("{\"s\":\"" + "a".repeat(100_000) + "\"}");

        assertThat(filter.matches(attributes)).isFalse();
        assertThatThrownBy(() -> filter.matches(attributes)).hasMessageContaining("limit of 500000000 steps");
    }

    @Test
    void shouldEvaluateOrRefuseRandomText() {
        SplittableRandom random = new SplittableRandom(1);
        String[] tokens = ".a .a .b 1 1 -2.5 1e 'x' \" \\ [ ] , ( ) ! not in and || == < + - ** % null . \0 \u00ff"
                .split(" ", -1);
        String[] fragments = "1 -e true nul \"x\" \"\\ \\ \" [ [ ] { } , : ,\"b\": \u00ff".split(" ", -1);
        int matched = 0;
        int refused = 0;
        int rounds = Tier.select(6_000, 30_000);
        for (int i = 0; i < rounds; i++) {
            String attributes = "{\"a\":" + text(random, fragments);
            matched += matches(".a or .b", attributes) ? 1 : 0;
            try {
                matched += matches(text(random, tokens), attributes) ? 1 : 0;
            } catch (CommandError error) {
                assertThat(error.text()).startsWith("ERR syntax error in FILTER expression near: ");
                refused++;
            }
        }
        assertThat(matched).isGreaterThan(100);
        assertThat(refused).isGreaterThan(100);
    }

    private static String text(SplittableRandom random, String[] parts) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(7); i >= 0; i--) {
            text.append(parts[random.nextInt(parts.length)]).append(random.nextBoolean() ? " " : "");
        }
        return text.toString();
    }
}
