package io.clusterjar.timeseries;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random requests must parse or fail with an error reply. */
class QueryParserFuzzTest {
    private static final String[] OPTIONS =
            ("LATEST;COUNT;COUNT 2;AGGREGATION;AGGREGATION count 5;sum,twa;,;ALIGN;-;+;0"
                            + ";-1;9223372036854775807;nan;EMPTY;BUCKETTIMESTAMP;FILTER_BY_TS;FILTER_BY_VALUE;WITHLABELS"
                            + ";SELECTED_LABELS;FILTER;FILTER a=1;FILTER a=1;GROUPBY;GROUPBY a REDUCE;max")
                    .split(";", -1);

    private final Random random = new Random(1);

    @Test
    void shouldParseOrRefuseRandomFilters() {
        assertSomeParse(() -> "a=1 " + join("", "a b = = ! != ( ) , \u00ff".split(" ", -1)), args -> {
            LabelFilter.parse(args, 0, args.count());
        });
    }

    @Test
    @Tag("slow")
    void shouldParseOrRefuseRandomOptions() {
        assertSomeParse(() -> "TS.MRANGE 1 + " + join(" ", OPTIONS), args -> MultiRangeQuery.parse(args, false));
        assertSomeParse(() -> "TS.MGET " + join(" ", OPTIONS), MultiGetQuery::parse);
    }

    private String join(String separator, String[] parts) {
        List<String> chosen = new ArrayList<>();
        for (int left = 1 + random.nextInt(6); left > 0; left--) {
            chosen.add(parts[random.nextInt(parts.length)]);
        }
        return String.join(separator, chosen);
    }

    private static void assertSomeParse(Supplier<String> lines, Consumer<Args> parser) {
        int parsed = 0;
        int rounds = Tier.select(2_000, 10_000);
        for (int i = 0; i < rounds; i++) {
            String line = lines.get();
            byte[][] words =
                    List.of(line.split(" ", -1)).stream().map(Bytes::latin1).toArray(byte[][]::new);
            try {
                parser.accept(Args.of(words));
                parsed++;
            } catch (CommandError e) {
                assertThat(e.text()).as(line).startsWith("ERR ");
            }
        }
        assertThat(parsed).isBetween(rounds / 100, rounds * 99 / 100);
    }
}
