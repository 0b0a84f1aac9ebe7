package io.clusterjar.timeseries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.store.ModuleInput;
import io.clusterjar.engine.store.ModuleOutput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Loads altered fields, as an untrusted payload can have them. */
class SeriesTypeTest {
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
        assertThatThrownBy(() -> SeriesType.PLAIN.load(save(series(true)), 8))
                .hasMessageContaining("version 8 of TSDB-TYPE");
    }

    @Test
    void shouldRefuseMutatedFieldsOrLoadAUsableSeries() {
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 5000; round++) {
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
        assertThat(refused).isBetween(500, 4500);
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
