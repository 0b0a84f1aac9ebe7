package io.clusterjar.timeseries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.store.ModuleInput;
import io.clusterjar.engine.store.ModuleOutput;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads altered fields, as an untrusted payload can have them. */
class SeriesTypeTest {
    private static final int CHUNK_SIZE_FIELD = 2;
    private static final int ENCODING_FIELD = 3;
    private static final int SOURCE_FIELD = 8;
    private static final int RULES_FIELD = 12;

    private static final class Corrupt extends RuntimeException {
        private static final long serialVersionUID = 1;

        Corrupt(String reason) {
            super(reason);
        }
    }

    private static final class Fields implements ModuleOutput, ModuleInput {
        private final List<Object> values = new ArrayList<>();
        private int position;

        @Override
        public void unsigned(long value) {
            values.add(value);
        }

        @Override
        public long unsigned() {
            return next(Long.class);
        }

        @Override
        public int count() {
            return (int) Math.min(unsigned() & Long.MAX_VALUE, values.size());
        }

        @Override
        public void float32(float value) {
            values.add(value);
        }

        @Override
        public float float32() {
            return next(Float.class);
        }

        @Override
        public void float64(double value) {
            values.add(value);
        }

        @Override
        public double float64() {
            return next(Double.class);
        }

        @Override
        public void string(byte[] bytes, int offset, int length) {
            values.add(Arrays.copyOfRange(bytes, offset, offset + length));
        }

        @Override
        public byte[] string() {
            return next(byte[].class);
        }

        @Override
        public void reserveMemory(long bytes) {
            assertThat(bytes).isBetween(0L, 10_000L);
        }

        @Override
        public RuntimeException corrupt(String reason) {
            return new Corrupt(reason);
        }

        private <T> T next(Class<T> type) {
            if (position == values.size() || !type.isInstance(values.get(position))) {
                throw corrupt("unexpected field");
            }
            return type.cast(values.get(position++));
        }
    }

    private static Series series(boolean compressed) {
        Series series = new Series(new Settings(0, 48, compressed, DuplicatePolicy.LAST, 0, 0), List.of());
        for (int i = 0; i < 12; i++) {
            series.put(7L * i * i, i / 7.0);
        }
        return series;
    }

    private static Fields save(Series series) {
        Fields fields = new Fields();
        series.save(fields);
        return fields;
    }

    @Test
    void shouldRefuseRulesAndOtherVersionsOfRedisByName() {
        for (int field : List.of(SOURCE_FIELD, RULES_FIELD)) {
            Fields fields = save(series(true));
            fields.values.set(field, 1L);
            assertThatThrownBy(() -> SeriesType.PLAIN.load(fields, 9))
                    .hasMessageContaining("compaction rules in TSDB-TYPE");
        }
        assertThatThrownBy(() -> SeriesType.PLAIN.load(save(series(true)), 10))
                .hasMessageContaining("version 10 of TSDB-TYPE");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8})
    void shouldLoadSeriesOfOlderEncoding(int version) {
        for (boolean compressed : List.of(true, false)) {
            Fields fields = save(series(compressed));
            fields.values.set(CHUNK_SIZE_FIELD, 20L);
            fields.values.set(ENCODING_FIELD, compressed ? 0L : 1L);
            if (version < 8) {
                fields.values.subList(SOURCE_FIELD + 1, SOURCE_FIELD + 3).clear();
            }
            if (version < 3) {
                fields.values.remove(SOURCE_FIELD - 1);
            }

            Series loaded = (Series) SeriesType.PLAIN.load(fields, version);

            Fields expected = save(series(compressed));
            if (version < 3) {
                expected.values.set(SOURCE_FIELD - 1, 0L);
            }
            assertThat(save(loaded).values.toArray()).isEqualTo(expected.values.toArray());
            assertThat(fields.position).isEqualTo(fields.values.size());
        }
    }

    /** The open bucket, 1000 to 1099, has the values 4 and 10 at 1000 and 1010. The source no longer has them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    1  | MIN   | 10.0 4.0
                    2  | MAX   | 10.0 4.0
                    3  | SUM   | 14.0
                    4  | AVG   | 14.0 2.0 0
                    4  | AVG   | 7.0 2.0 1
                    5  | COUNT | 2.0
                    6  | FIRST | 4.0 0
                    7  | LAST  | 10.0
                    8  | RANGE | 10.0 4.0
                    9  | STD_P | 14.0 116.0 2
                    10 | STD_S | 14.0 116.0 2
                    11 | VAR_P | 14.0 116.0 2
                    12 | VAR_S | 14.0 116.0 2
                    13 | TWA   | 70.0 1010 10.0 1000 1100 1000 1010 1 2 0
                    """)
    void shouldContinueOpenBucketOfRuleThatRedisSaved(long number, Aggregator aggregator, String totals) {
        Fields fields = save(series(true));
        List<Object> rule = new ArrayList<>(List.of(new byte[] {'d'}, 100L, 0L, number, 1000L));
        for (String field : totals.split(" ", -1)) {
            rule.add(field.contains(".") ? (Object) Double.valueOf(field) : (Object) Long.valueOf(field));
        }
        fields.values.set(RULES_FIELD, 1L);
        fields.values.addAll(RULES_FIELD + 1, rule);
        Series source = (Series) SeriesType.PLAIN.load(fields, 8);
        Rule loaded = source.rules().get(0);
        Rule expected = new Rule(new byte[] {'d'}, aggregator, new Buckets(100, 0));
        expected.append(source, 1000, 4);
        expected.append(source, 1010, 10);

        assertThat(loaded.aggregator()).isEqualTo(aggregator);
        assertThat(loaded.latest()).isEqualTo(expected.latest());
        loaded.append(source, 1050, 1);
        expected.append(source, 1050, 1);
        assertThat(loaded.append(source, 1150, 3)).isNotNull().isEqualTo(expected.append(source, 1150, 3));
    }

    @Test
    void shouldLoadSourceKeyThatRedisSaved() {
        Fields fields = save(series(true));
        fields.values.set(SOURCE_FIELD, 1L);
        fields.values.add(SOURCE_FIELD + 1, new byte[] {'s'});

        assertThat(((Series) SeriesType.PLAIN.load(fields, 8)).sourceKey()).containsExactly('s');
    }

    @Test
    void shouldRefuseMutatedFieldsOrLoadAUsableSeries() {
        Random random = new Random(1);
        int refused = 0;
        int rounds = Tier.select(1000, 5000);
        for (int round = 0; round < rounds; round++) {
            Series original = series(round % 2 == 0);
            original.setRules(List.of(new Rule(new byte[1], Aggregator.TWA, new Buckets(10, 3))));
            Fields fields = save(original);
            mutate(random, fields.values);
            try {
                assertUsable((Series) SeriesType.LINKED.load(fields, 1));
            } catch (Corrupt e) {
                refused++;
            }
        }
        assertThat(refused).isBetween(rounds / 10, rounds * 9 / 10);
    }

    private static void mutate(Random random, List<Object> values) {
        int index = random.nextInt(values.size());
        if (values.get(index) instanceof byte[] bytes && bytes.length > 0) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        } else if (values.get(index) instanceof Long) {
            values.set(index, random.nextLong() >> random.nextInt(Long.SIZE));
        }
    }

    private static void assertUsable(Series series) {
        series.rules().forEach(rule -> rule.append(series, Long.MAX_VALUE, 1));
        series.put(series.lastTimestamp(), 1);
        series.put(5, 2);
        series.put(Long.MAX_VALUE, 3);
        long previous = -1;
        for (SampleCursor cursor = series.chunks().cursor(0, Long.MAX_VALUE, false); cursor.next(); ) {
            assertThat(cursor.timestamp()).isGreaterThan(previous);
            previous = cursor.timestamp();
        }
        assertThat(previous).isEqualTo(Long.MAX_VALUE);
    }
}
