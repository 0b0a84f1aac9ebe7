package io.clusterjar.timeseries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Seeded range queries on a series with many chunks, gaps and NaN, which the recordings do not combine. */
class RangeModelTest {
    private static final int QUERIES = Tier.select(60, 300);
    private static final int SPAN_MS = 2000;

    private final EmbeddedRedis redis =
            EmbeddedRedis.builder().modules(RedisModule.TIMESERIES).start();
    private final LocalClient client = redis.client();
    private final Random random = new Random(7);
    private final NavigableMap<Long, Double> samples = new TreeMap<>();

    @BeforeEach
    void fill() {
        client.execute("TS.CREATE", "k", "CHUNK_SIZE", "48", "DUPLICATE_POLICY", "LAST");
        while (samples.size() < 200) {
            long timestamp = 100L + random.nextInt(SPAN_MS - 200);
            double value = random.nextInt(5) == 0 ? Double.NaN : random.nextInt(100);
            if (samples.putIfAbsent(timestamp, value) == null) {
                client.execute("TS.ADD", "k", "" + timestamp, Double.isNaN(value) ? "nan" : "" + value);
            }
        }
    }

    @AfterEach
    void stop() {
        client.close();
        redis.close();
    }

    @Test
    void shouldSumAndCountAsSortedMapDoes() {
        for (int i = 0; i < QUERIES; i++) {
            long from = random.nextInt(SPAN_MS);
            long to = from + random.nextInt(500);
            int duration = 1 + random.nextInt(60);
            int alignment = random.nextInt(SPAN_MS);
            NavigableMap<Long, List<Double>> expected = new TreeMap<>();
            samples.subMap(from, true, to, true).forEach((timestamp, value) -> {
                long start = Math.max(0, timestamp - Math.floorMod(timestamp - alignment, duration));
                List<Double> row =
                        expected.computeIfAbsent(start, key -> new ArrayList<>(List.of(1.0 * key, 0.0, 0.0)));
                row.set(1, row.get(1) + (value.isNaN() ? 0 : value));
                row.set(2, row.get(2) + 1);
            });

            String query = " k " + from + " " + to + " ALIGN " + alignment + " AGGREGATION sum,countAll " + duration;
            assertThat(rows("TS.RANGE" + query)).as(query).isEqualTo(List.copyOf(expected.values()));
        }
    }

    @Test
    void shouldReadSameBucketsInBothDirections() {
        for (int i = 0; i < QUERIES; i++) {
            int from = random.nextInt(SPAN_MS);
            String query = " k " + from + " " + (from + random.nextInt(300))
                    + (random.nextInt(3) == 0 ? " FILTER_BY_VALUE 20 60" : "")
                    + " ALIGN " + random.nextInt(SPAN_MS) + " AGGREGATION twa,avg,range,countNaN "
                    + (1 + random.nextInt(40)) + (random.nextBoolean() ? " EMPTY" : "");
            List<List<Double>> forward = rows("TS.RANGE" + query);
            List<List<Double>> backward = rows("TS.REVRANGE" + query);
            Collections.reverse(backward);

            assertThat(flatten(backward)).as(query).containsExactly(flatten(forward), within(1e-9));
        }
    }

    private static double[] flatten(List<List<Double>> rows) {
        return rows.stream()
                .flatMap(List::stream)
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    private List<List<Double>> rows(String query) {
        List<List<Double>> rows = new ArrayList<>();
        for (Object row : (List<?>) client.execute(query.split(" "))) {
            rows.add(((List<?>) row)
                    .stream().map(cell -> Double.valueOf(cell.toString())).toList());
        }
        return rows;
    }
}
