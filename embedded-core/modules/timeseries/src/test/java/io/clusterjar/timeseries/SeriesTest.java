package io.clusterjar.timeseries;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares a series with a sorted map. */
class SeriesTest {
    private static Series series(boolean compressed, int chunkBytes) {
        return new Series(new Settings(0, chunkBytes, compressed, DuplicatePolicy.LAST, 0, 0), List.of());
    }

    private static List<Sample> read(SampleCursor cursor) {
        List<Sample> samples = new ArrayList<>();
        while (cursor.next()) {
            samples.add(new Sample(cursor.timestamp(), cursor.value()));
        }
        return samples;
    }

    private static List<Sample> samples(Map<Long, Double> map) {
        return map.entrySet().stream()
                .map(entry -> new Sample(entry.getKey(), entry.getValue()))
                .toList();
    }

    @Test
    void shouldReadLikeSortedMapAfterRandomWrites() {
        Random random = new Random(1);
        int rounds = Tier.select(6, 24);
        for (int round = 0; round < rounds; round++) {
            Series series = series(round % 2 == 0, round % 3 == 0 ? 8192 : 48 + 8 * round);
            TreeMap<Long, Double> model = new TreeMap<>();
            for (int step = 0; step < 800; step++) {
                write(random, series, model);
            }
            long from = random.nextLong(series.lastTimestamp() + 1);
            long to = from + random.nextLong(series.lastTimestamp() + 1);
            NavigableMap<Long, Double> part = model.subMap(from, true, to, true);

            assertThat(read(series.copy().cursor(0, Long.MAX_VALUE, false))).isEqualTo(samples(model));
            assertThat(read(series.cursor(0, Long.MAX_VALUE, true))).isEqualTo(samples(model.descendingMap()));
            assertThat(read(series.cursor(from, to, false))).isEqualTo(samples(part));
            assertThat(read(series.cursor(from, to, true))).isEqualTo(samples(part.descendingMap()));
            assertThat(series.chunks().samples()).isEqualTo(model.size());
            assertThat(series.chunks().memoryBytes())
                    .isEqualTo(series.chunks().all().stream()
                            .mapToLong(Chunk::memoryBytes)
                            .sum());
        }
    }

    private static void write(Random random, Series series, TreeMap<Long, Double> model) {
        long last = series.lastTimestamp();
        long timestamp = switch (random.nextInt(8)) {
            case 0 -> random.nextLong(last + 1);
            case 1 -> last;
            case 2 -> Objects.requireNonNullElse(model.floorKey(random.nextLong(last + 1)), 0L);
            default -> last + random.nextLong(1L << random.nextInt(40));
        };
        if (random.nextInt(40) == 0) {
            long to = timestamp + random.nextLong(last / 8 + 1);
            Map<Long, Double> deleted = model.subMap(timestamp, true, to, true);
            assertThat(series.delete(timestamp, to)).isEqualTo(deleted.size());
            deleted.clear();
        } else {
            double value = random.nextBoolean() ? random.nextInt(4) : Double.longBitsToDouble(random.nextLong());
            series.put(timestamp, value);
            model.put(timestamp, value);
        }
    }

    @Test
    void shouldKeepChunksSmallWhenEverySampleIsLate() {
        Series series = series(true, 128);
        for (int timestamp = 5000; timestamp > 0; timestamp--) {
            series.put(timestamp, timestamp / 7.0);
        }

        assertThat(series.chunks().all()).allMatch(chunk -> chunk.usedBytes() <= 160 && chunk.count() > 1);
    }

    @Test
    void shouldAppendAndReplaceLastSampleWithoutEncodingTheChunkAgain() {
        Series series = series(true, Settings.MAX_CHUNK_BYTES);
        series.put(0, 0);
        Chunk chunk = series.chunks().all().iterator().next();
        for (int timestamp = 1; timestamp < 50_000; timestamp++) {
            series.put(timestamp, 1);
            series.put(timestamp, 2);
        }

        assertThat(series.chunks().all()).containsExactly(chunk);
        assertThat(chunk.count()).isEqualTo(50_000);
    }
}
