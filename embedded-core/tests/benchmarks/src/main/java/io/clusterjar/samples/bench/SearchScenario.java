package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ChildJvms.report;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures the cost of indexing and of queries. Runs in a child JVM. */
final class SearchScenario {
    static final int DIMENSIONS = 1536;
    static final int WORDS_PER_DOCUMENT = 20;
    static final int MATCHES = 10;

    private static final int VOCABULARY = 20_000;
    private static final int CATEGORIES = 20;
    private static final int SELECTIVE_CALLS = 2000;
    private static final int BROAD_CALLS = 10;
    private static final int WARM_UP_ROUNDS = 2;

    private final int rounds;
    private final LocalClient client;
    private final SplittableRandom random = new SplittableRandom(1);

    private SearchScenario(int rounds, LocalClient client) {
        this.rounds = rounds;
        this.client = client;
    }

    /** Returns the size of the larger document set. The smaller one, and the set of vectors, are a tenth of it. */
    static int documents(int keys) {
        return keys / 10;
    }

    /** Takes the number of rounds and the number of keys. */
    public static void main(String[] args) {
        int documents = documents(Integer.parseInt(args[1]));
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .modules(RedisModule.JSON, RedisModule.SEARCH)
                .config("search-timeout", "0")
                .start()) {
            SearchScenario scenario = new SearchScenario(Integer.parseInt(args[0]), redis.client());
            for (int count : List.of(documents, documents / 10)) { // the first size warms up the JVM
                scenario.indexing(count);
                scenario.queries(count);
            }
            scenario.vectors(documents / 10);
        }
    }

    /** Returns the name of a figure that is measured for both sizes. */
    static String figure(String title, int documents) {
        return title + "@" + documents;
    }

    /** Leaves the hashes and their index behind. */
    private void indexing(int count) {
        List<String[]> hashes = new ArrayList<>();
        List<String[]> documents = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String text = text() + " rare" + i % (count / MATCHES);
            String category = "c" + i % CATEGORIES;
            hashes.add(new String[] {"HSET", "d:" + i, "body", text, "category", category, "price", "" + i});
            String json = "{\"body\":\"%s\",\"category\":\"%s\",\"price\":%d}".formatted(text, category, i);
            documents.add(new String[] {"JSON.SET", "d:" + i, "$", json});
        }
        String jsonSchema = "ON JSON SCHEMA $.body AS body TEXT $.category AS category TAG $.price AS price NUMERIC";
        write("`JSON.SET` without an index", "", documents);
        write("`JSON.SET` with an index", jsonSchema, documents);
        write("`HSET` without an index", "", hashes);
        write("`HSET` with an index", "SCHEMA body TEXT category TAG price NUMERIC SORTABLE", hashes);
    }

    /** Returns words whose frequencies fall steeply, as in natural text. */
    private String text() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < WORDS_PER_DOCUMENT; i++) {
            text.append(" word").append((int) Math.pow(VOCABULARY, random.nextDouble()));
        }
        return text.substring(1);
    }

    private void write(String title, String definition, List<String[]> commands) {
        Samples ms = new Samples();
        for (int round = 0; round < 1 + rounds; round++) {
            client.execute("FLUSHALL");
            if (!definition.isEmpty()) {
                client.execute(("FT.CREATE docs " + definition).split(" ", -1));
            }
            long startNs = System.nanoTime();
            commands.forEach(client::execute);
            ms.addTimeSince(startNs);
        }
        report(figure(title, commands.size()), 1000 * ms.medianAfter(1) / commands.size());
    }

    private void queries(int count) {
        int groups = count / MATCHES;
        report(figure("A rare word", count), micros(SELECTIVE_CALLS, i -> search(MATCHES, "rare" + i % groups)));
        report(
                figure("A rare word, a tag and a range of all documents", count),
                micros(
                        SELECTIVE_CALLS,
                        i -> search(
                                1,
                                "rare" + i % groups + " @category:{c" + i % groups % CATEGORIES + "} @price:[0 inf]")));
        report(
                figure("A narrow numeric range", count),
                micros(
                        SELECTIVE_CALLS,
                        i -> search(MATCHES, "@price:[" + i % groups + " (" + (i % groups + MATCHES) + "]")));
        report(figure("A word of most documents, scored", count), micros(BROAD_CALLS, _ -> search(count / 2, "word1")));
        report(
                figure("All documents, sorted", count),
                micros(BROAD_CALLS, _ -> search(count, "*", "SORTBY", "price", "DESC")));
        String[] aggregate = "FT.AGGREGATE docs * GROUPBY 1 @category REDUCE AVG 1 @price AS mean".split(" ", -1);
        report(
                figure("`FT.AGGREGATE` of all documents by a tag", count),
                micros(BROAD_CALLS, _ -> requireMatches(CATEGORIES, client.execute(aggregate))));
    }

    private void search(int minMatches, String... query) {
        requireMatches(
                minMatches,
                client.execute(Stream.concat(Stream.of("FT.SEARCH", "docs"), Stream.of(query))
                        .toArray(String[]::new)));
    }

    private static void requireMatches(int minMatches, @Nullable Object reply) {
        long matches = (Long) ((List<?>) Objects.requireNonNull(reply)).get(0);
        if (matches < minMatches) {
            throw new IllegalStateException("A query had " + matches + " matches instead of " + minMatches);
        }
    }

    private void vectors(int count) {
        client.execute("FLUSHALL");
        client.execute(
                ("FT.CREATE docs SCHEMA v VECTOR HNSW 6 TYPE FLOAT32 DIM " + DIMENSIONS + " DISTANCE_METRIC COSINE")
                        .split(" ", -1));
        int[][] arrays = new int[count][DIMENSIONS];
        for (int i = 0; i < count; i++) {
            ByteBuffer vector = vector();
            vector.asIntBuffer().get(arrays[i]);
            client.executeBytes(bytes("HSET"), bytes("v:" + i), bytes("v"), vector.array());
        }
        byte[][] query = Stream.of(
                        "FT.SEARCH",
                        "docs",
                        "*=>[KNN " + MATCHES + " @v $q]",
                        "NOCONTENT",
                        "DIALECT",
                        "2",
                        "PARAMS",
                        "2",
                        "q",
                        "")
                .map(SearchScenario::bytes)
                .toArray(byte[][]::new);
        query[query.length - 1] = vector().array();
        report("knn", micros(BROAD_CALLS, _ -> requireMatches(MATCHES, client.executeBytes(query))) / 1000);
        long[] sum = new long[1];
        report("read", micros(BROAD_CALLS, _ -> sum[0] += sum(arrays)) / 1000);
        report("checksum", (double) sum[0]); // keeps the JIT compiler from removing the reads
    }

    private ByteBuffer vector() {
        ByteBuffer vector = ByteBuffer.allocate(DIMENSIONS * Float.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < DIMENSIONS; i++) {
            vector.putFloat(i * Float.BYTES, (float) random.nextGaussian());
        }
        return vector;
    }

    /** Reads every element once. A sum of integers is limited by memory; one of floats waits for each addition. */
    private static int sum(int[][] arrays) {
        int sum = 0;
        for (int[] array : arrays) {
            for (int element : array) {
                sum += element;
            }
        }
        return sum;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the median of the rounds' mean times of a call. */
    private double micros(int calls, IntConsumer call) {
        Samples ms = new Samples();
        for (int round = 0; round < WARM_UP_ROUNDS + rounds; round++) {
            long startNs = System.nanoTime();
            for (int i = 0; i < calls; i++) {
                call.accept(i);
            }
            ms.addTimeSince(startNs);
        }
        return 1000 * ms.medianAfter(WARM_UP_ROUNDS) / calls;
    }
}
