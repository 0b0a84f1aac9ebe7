package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Measures {@code VADD} and both kinds of {@code VSIM} beside Redis, with the same vectors. */
final class VectorSetSection {
    private static final int DIMENSIONS = 384;

    /** The number of directions that a vector mixes. Independent components would leave it no near neighbours. */
    private static final int DIRECTIONS = 32;

    private static final int PIPELINE = 20;
    private static final int GRAPH_QUERIES_PER_ROUND = 400;
    private static final int EXACT_QUERIES_PER_ROUND = 40;
    private static final String KEY = "vectors";

    private final Random random = new Random(1);
    private final float[][] directions =
            Stream.generate(this::noise).limit(DIRECTIONS).toArray(float[][]::new);
    private final int small;
    private final int large;
    private final int rounds;
    private final List<List<String>> rows = new ArrayList<>();

    /** One server's milliseconds for each pipeline, and its replies. */
    private record Run(Samples pipelinesMs, List<Object> replies) {
        /** Returns the median time of a command, without the first half of the run. */
        double micros() {
            return pipelinesMs.medianAfter(replies.size() / PIPELINE / 2) * 1000 / PIPELINE;
        }
    }

    private record Comparison(Run own, Run redis) {}

    private record Clients(Jedis own, Jedis redis) {}

    VectorSetSection(Sizes sizes) {
        small = sizes.keys() / 100;
        large = sizes.keys() / 1000 * 85;
        rounds = sizes.rounds();
    }

    void write(Report report) throws IOException, InterruptedException {
        report.heading("Vector sets");
        report.method("""
                The time of one command with vectors of %d dimensions and default options, as the median of the second
                half of a run. The servers are standalone processes, and take turns with pipelines of %d commands. Each
                vector is a random mix of %d directions, plus noise. Exact search is `TRUTH`.
                Every `VSIM` has `NOTHREAD`. Recall is the share of the exact 10 results that graph search finds.
                """.formatted(DIMENSIONS, PIPELINE, DIRECTIONS));
        if (!Servers.isInstalled(Servers.REDIS, report)) {
            return;
        }
        rows.add(List.of("Vectors", "Figure", "clusterjar", Servers.nameOf(Servers.REDIS), "Ratio"));
        try (RedisProcesses servers = new RedisProcesses()) {
            int redisPort = servers.start(Servers.REDIS);
            int ownPort = servers.startEmbedded("--server-version", "redis-8.8", "--modules", "vectorset");
            servers.awaitPongs();
            try (Jedis own = RedisProcesses.connect(ownPort);
                    Jedis redis = RedisProcesses.connect(redisPort)) {
                Clients clients = new Clients(own, redis);
                measure(clients, "Q8", small, large);
                measure(clients, "NOQUANT", small);
                measure(clients, "BIN", small);
            }
        }
        report.table(rows);
    }

    /** Grows one set to each of the sizes, and searches it there. */
    private void measure(Clients clients, String quantization, int... sizes) {
        int size = 0;
        for (int next : sizes) {
            int first = size;
            String title = Report.count(next) + " `" + quantization + "`";
            Comparison added =
                    compare(clients, "VADD", next - first, i -> arguments(vector(), "e" + (first + i), quantization));
            addRow(title, "`VADD`", added);
            measureSearches(clients, title);
            size = next;
        }
        clients.own().del(KEY);
        clients.redis().del(KEY);
    }

    private void measureSearches(Clients clients, String title) {
        List<byte[]> queries = Stream.generate(this::vector)
                .limit((long) rounds * GRAPH_QUERIES_PER_ROUND)
                .toList();
        Comparison graph = compare(clients, "VSIM", queries.size(), i -> arguments(queries.get(i), "NOTHREAD"));
        Comparison exact = compare(
                clients, "VSIM", rounds * EXACT_QUERIES_PER_ROUND, i -> arguments(queries.get(i), "NOTHREAD", "TRUTH"));
        addRow(title, "`VSIM`, exact", exact);
        addRow(title, "`VSIM`, graph", graph);
        rows.add(List.of(title, "Recall", recall(graph.own(), exact.own()), recall(graph.redis(), exact.redis()), ""));
    }

    private void addRow(String title, String figure, Comparison times) {
        double own = times.own().micros();
        double redis = times.redis().micros();
        rows.add(List.of(
                title, figure, Report.rounded(own) + " µs", Report.rounded(redis) + " µs", Report.ratio(own, redis)));
    }

    private static Comparison compare(Clients clients, String command, int count, IntFunction<byte[][]> arguments) {
        Run own = new Run(new Samples(), new ArrayList<>());
        Run redis = new Run(new Samples(), new ArrayList<>());
        for (int from = 0; from < count; from += PIPELINE) {
            List<byte[][]> requests = IntStream.range(from, Math.min(count, from + PIPELINE))
                    .mapToObj(arguments)
                    .toList();
            send(clients.own(), command, requests, own);
            send(clients.redis(), command, requests, redis);
        }
        return new Comparison(own, redis);
    }

    private static void send(Jedis client, String command, List<byte[][]> requests, Run run) {
        long startNs = System.nanoTime();
        try (Pipeline pipeline = client.pipelined()) {
            var responses = requests.stream()
                    .map(arguments -> pipeline.sendCommand(() -> ascii(command), arguments))
                    .toList();
            pipeline.sync();
            run.pipelinesMs().addTimeSince(startNs);
            responses.forEach(response -> run.replies().add(response.get())); // throws an error reply
        }
    }

    private static String recall(Run graph, Run exact) {
        long found = 0;
        long expected = 0;
        for (int i = 0; i < exact.replies().size(); i++) {
            Set<String> best = names(exact.replies().get(i));
            expected += best.size();
            found += names(graph.replies().get(i)).stream()
                    .filter(best::contains)
                    .count();
        }
        return Report.format("%.1f%%", 100.0 * found / expected);
    }

    private static Set<String> names(Object reply) {
        return ((List<?>) reply)
                .stream()
                        .map(name -> new String((byte[]) name, StandardCharsets.US_ASCII))
                        .collect(Collectors.toSet());
    }

    private static byte[][] arguments(byte[] vector, String... rest) {
        return Stream.concat(
                        Stream.of(ascii(KEY), ascii("FP32"), vector),
                        Arrays.stream(rest).map(VectorSetSection::ascii))
                .toArray(byte[][]::new);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private byte[] vector() {
        float[] values = noise();
        for (float[] direction : directions) {
            float weight = (float) random.nextGaussian();
            for (int i = 0; i < DIMENSIONS; i++) {
                values[i] += weight * direction[i];
            }
        }
        ByteBuffer blob = ByteBuffer.allocate(DIMENSIONS * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        blob.asFloatBuffer().put(values);
        return blob.array();
    }

    private float[] noise() {
        float[] values = new float[DIMENSIONS];
        for (int i = 0; i < DIMENSIONS; i++) {
            values[i] = (float) random.nextGaussian();
        }
        return values;
    }
}
