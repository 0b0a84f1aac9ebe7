package io.clusterjar.search.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaTest {
    private static final List<String> WORDS = words("ON JSON HASH PREFIX FILTER @a>1 LANGUAGE german SCORE STOPWORDS"
            + " TEMPORARY NOHL INDEXALL SCHEMA AS TEXT TAG NUMERIC GEO GEOSHAPE VECTOR FLAT HNSW TYPE DIM WEIGHT"
            + " SEPARATOR PHONETIC dm:en SORTABLE UNF NOINDEX INDEXMISSING a b $.a $[ 0 1 2 6 -1 nan"
            + " 9223372036854775807 2147483648 ");

    @ParameterizedTest
    @CsvSource({"TAG, 1024, 1024 fields", "TEXT, 128, 128 TEXT fields"})
    void shouldRefuseFieldWhenSchemaIsFull(String type, int limit, String error) {
        Schema full = Schema.parse("i", words("SCHEMA " + numbered(limit, " " + type)));

        assertThat(full.fields()).hasSize(limit);
        assertThatThrownBy(() -> full.with(List.of("last", type))).hasMessage("Schema is limited to " + error);
    }

    @ParameterizedTest
    @CsvSource({"PREFIX, 1024", "STOPWORDS, 1024"})
    void shouldRefuseListWhenTooLong(String option, int limit) {
        assertThat(withList(option, limit).fields()).hasSize(1);
        assertThatThrownBy(() -> withList(option, limit + 1)).hasMessageContaining("limited to " + limit);
    }

    private static Schema withList(String option, int count) {
        return Schema.parse("i", words(option + " " + count + " " + numbered(count, "") + " SCHEMA t TEXT"));
    }

    @Test
    void shouldGiveEachTextFieldItsOwnMask() {
        Schema schema = Schema.parse("i", words("SCHEMA " + numbered(FieldMask.CAPACITY, " TEXT")));

        FieldMask seen = FieldMask.NONE;
        for (Field field : schema.fields()) {
            assertThat(field.mask().intersects(seen)).isFalse();
            seen = seen.or(field.mask());
        }
        assertThat(seen).isEqualTo(FieldMask.ALL);
    }

    @Test
    void shouldThrowOnlyCommandErrorsWhenDefinitionIsMutated() {
        List<String> valid = words("ON JSON PREFIX 1 a FILTER @a>1 STOPWORDS 1 b SCHEMA $.a AS a TEXT WEIGHT 2 SORTABLE"
                + " b TAG SEPARATOR ; v VECTOR HNSW 8 TYPE FLOAT32 DIM 2 DISTANCE_METRIC L2 M 4 s GEOSHAPE FLAT");
        Random random = new Random(1);
        int accepted = 0;
        int rounds = Tier.select(1000, 5000);
        for (int round = 0; round < rounds; round++) {
            List<String> mutated = new ArrayList<>(valid.subList(0, valid.size() - random.nextInt(8)));
            mutated.remove(random.nextInt(mutated.size()));
            mutated.add(random.nextInt(mutated.size()), WORDS.get(random.nextInt(WORDS.size())));
            mutated.set(random.nextInt(mutated.size()), WORDS.get(random.nextInt(WORDS.size())));
            try {
                accepted += Schema.parse("i", mutated).fields().isEmpty() ? 0 : 1;
            } catch (CommandError e) {
                assertThat(e.text()).isNotBlank();
            }
        }
        assertThat(accepted).isPositive();
    }

    private static String numbered(int count, String suffix) {
        return IntStream.range(0, count).mapToObj(i -> "f" + i + suffix).collect(Collectors.joining(" "));
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }
}
