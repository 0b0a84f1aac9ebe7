package io.clusterjar.samples.bench;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Measures a node with Chronicle storage in this JVM's heap: write and read throughput, heap and disk use per value,
 * and start-up time after a clean shutdown and after a crash.
 *
 * <p>{@code java -Xmx512m -cp samples/target/clusterjar-samples.jar io.clusterjar.samples.bench.ChronicleSpeed [values]
 * [bytes of each] [directory] [bytes on the heap]}, with the flags of docs/getting-started/edge.md.
 */
public final class ChronicleSpeed {
    private static final int VALUES = 1_000_000;
    private static final int VALUE_BYTES = 200;
    private static final int READS = 200_000;
    private static final int OPENINGS = 25;
    private static final double GIGABYTE = 1e9;

    private ChronicleSpeed() {}

    /** Prints the results. */
    public static void main(String[] args) throws IOException, InterruptedException {
        int values = args.length > 0 ? Integer.parseInt(args[0]) : VALUES;
        int valueBytes = args.length > 1 ? Integer.parseInt(args[1]) : VALUE_BYTES;
        Path directory =
                args.length > 2 ? Files.createDirectories(Path.of(args[2])) : Files.createTempDirectory("edge");
        ChronicleStorage storage = ChronicleStorage.at(directory).expecting(values, valueBytes);
        if (args.length > 3) {
            storage = storage.onHeap(Long.parseLong(args[3]));
        }
        System.out.printf(
                Locale.ROOT,
                "%d values of %d bytes, %.2f GB, in a heap of %.2f GB%n",
                values,
                valueBytes,
                (double) values * valueBytes / GIGABYTE,
                Runtime.getRuntime().maxMemory() / GIGABYTE);
        try {
            fill(storage, values, valueBytes, directory);
            open("after a clean shutdown", storage, values, valueBytes, false);
            open("after a crash", storage, values, valueBytes, true);
        } finally {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    private static EmbeddedRedis start(ChronicleStorage storage) {
        return EmbeddedRedis.builder().name("edge").storage(storage).start();
    }

    private static void fill(ChronicleStorage storage, int values, int valueBytes, Path directory)
            throws IOException, InterruptedException {
        try (EmbeddedRedis redis = start(storage)) {
            long before = UsedHeap.usedBytes();
            byte[][] set = {bytes("SET"), bytes(key(0)), new byte[valueBytes]};
            long beganNs = System.nanoTime();
            try (LocalClient client = redis.client()) {
                for (int i = 0; i < values; i++) {
                    set[1] = bytes(key(i));
                    set[2] = value(i, valueBytes);
                    client.executeBytes(set);
                }
            }
            double writes = values / ((System.nanoTime() - beganNs) / 1e9);
            double reads = reads(redis, values, valueBytes);
            System.out.printf(
                    Locale.ROOT,
                    "SET %.0f/s, GET %.0f/s; per value: %.0f bytes of heap%n",
                    writes,
                    reads,
                    (UsedHeap.usedBytes() - before) / (double) values);
        }
        System.out.printf(
                Locale.ROOT, "and %.0f bytes on disk, including the AOF%n", size(directory) / (double) values);
    }

    /** Reads random keys, verifies their values and returns the reads per second. */
    private static double reads(EmbeddedRedis redis, int values, int valueBytes) {
        SplittableRandom random = new SplittableRandom(1);
        long beganNs = System.nanoTime();
        try (LocalClient client = redis.client()) {
            for (int i = 0; i < READS; i++) {
                int number = random.nextInt(values);
                Object value = client.executeBytes(bytes("GET"), bytes(key(number)));
                if (!(value instanceof byte[] found) || !Arrays.equals(found, value(number, valueBytes))) {
                    throw new IllegalStateException(key(number) + " has an unexpected value");
                }
            }
        }
        return READS / ((System.nanoTime() - beganNs) / 1e9);
    }

    private static void open(String when, ChronicleStorage storage, int values, int valueBytes, boolean crashed)
            throws InterruptedException {
        double[] tookMs = new double[OPENINGS];
        double[] cpuMs = new double[OPENINGS];
        for (int i = 0; i < OPENINGS; i++) {
            if (crashed) {
                try (EmbeddedRedis redis = start(storage)) {
                    redis.client().set("another", "value " + i);
                    redis.initialMaster().crash();
                }
            }
            UsedHeap.usedBytes(); // collect the previous node's garbage before timing
            long beganNs = System.nanoTime();
            try (EmbeddedRedis redis = start(storage)) {
                tookMs[i] = (System.nanoTime() - beganNs) / 1e6;
                cpuMs[i] = LoopThreads.cpuNs() / 1e6; // the loop has only loaded data so far
                if (i == 0) {
                    reads(redis, values, valueBytes);
                }
            }
        }
        Arrays.sort(tookMs);
        Arrays.sort(cpuMs);
        System.out.printf(
                Locale.ROOT,
                "opens %s in %.0f ms (%.0f to %.0f), %.0f ms of CPU%n",
                when,
                tookMs[OPENINGS / 2],
                tookMs[0],
                tookMs[OPENINGS - 1],
                cpuMs[OPENINGS / 2]);
    }

    private static String key(int i) {
        return String.format(Locale.ROOT, "key:%012d", i);
    }

    private static byte[] value(int i, int length) {
        byte[] value = new byte[length];
        new SplittableRandom(i).nextBytes(value);
        return value;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static long size(Path directory) throws IOException {
        long blocks = 0;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                blocks += Files.size(file);
            }
        }
        return blocks;
    }
}
