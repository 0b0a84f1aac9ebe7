package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ChildJvms.report;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Measures a node with Chronicle storage. Runs in a child JVM, whose working directory receives the store. */
final class ChronicleScenario {
    static final int VALUE_BYTES = 100;

    private static final Path DIRECTORY = Path.of("chronicle");
    private static final byte[] SET = "SET".getBytes(US_ASCII);
    private static final byte[] GET = "GET".getBytes(US_ASCII);

    private final int rounds;
    private final int values;

    private ChronicleScenario(int rounds, int values) {
        this.rounds = rounds;
        this.values = values;
    }

    /** Takes the number of rounds and the number of values. */
    public static void main(String[] args) throws IOException, InterruptedException {
        ChronicleScenario scenario = new ChronicleScenario(Integer.parseInt(args[0]), Integer.parseInt(args[1]));
        scenario.fill();
        report("Start after a clean shutdown, in ms", scenario.startMs(false));
        report("Start after a crash, in ms", scenario.startMs(true));
    }

    private EmbeddedRedis start() {
        return EmbeddedRedis.builder()
                .storage(ChronicleStorage.at(DIRECTORY).expecting(values, VALUE_BYTES))
                .start();
    }

    private void fill() throws IOException, InterruptedException {
        try (EmbeddedRedis redis = start();
                LocalClient client = redis.client()) {
            long beforeBytes = UsedHeap.usedBytes();
            long startNs = System.nanoTime();
            for (int i = 0; i < values; i++) {
                client.executeBytes(SET, key(i), value(i));
            }
            report("`SET` per second", values * 1e9 / (System.nanoTime() - startNs));
            report("`GET` per second", readsPerSecond(client));
            report("Heap per value, in bytes", (UsedHeap.usedBytes() - beforeBytes) / (double) values);
        }
        try (Stream<Path> files = Files.walk(DIRECTORY)) {
            long bytes = files.filter(Files::isRegularFile)
                    .mapToLong(file -> file.toFile().length())
                    .sum();
            report("Disk per value, including the AOF, in bytes", bytes / (double) values);
        }
    }

    /** The warm-up covers the JIT's work, and a checkpoint or an AOF rewrite that the writes have started. */
    private double readsPerSecond(LocalClient client) {
        Samples rates = new Samples();
        int count = values / 5;
        for (int i = 0; i < 2 * rounds; i++) {
            long startNs = System.nanoTime();
            read(client, count, i);
            rates.add(count * 1e9 / (System.nanoTime() - startNs));
        }
        return rates.medianAfter(rounds);
    }

    private void read(LocalClient client, int count, long seed) {
        new SplittableRandom(seed).ints(count, 0, values).forEach(number -> {
            if (!(client.executeBytes(GET, key(number)) instanceof byte[] found
                    && Arrays.equals(found, value(number)))) {
                throw new IllegalStateException("Key " + number + " has an unexpected value");
            }
        });
    }

    private double startMs(boolean afterCrash) throws InterruptedException {
        Samples times = new Samples();
        for (int i = 0; i < 2 * rounds; i++) {
            if (afterCrash) {
                try (EmbeddedRedis redis = start()) {
                    redis.client().set("another", "value " + i);
                    var _ = redis.initialMaster().crash();
                }
            }
            UsedHeap.usedBytes(); // collects the previous node's garbage
            long startNs = System.nanoTime();
            try (EmbeddedRedis redis = start()) {
                times.addTimeSince(startNs);
                read(redis.client(), 1000, i);
            }
        }
        return times.medianAfter(rounds);
    }

    private static byte[] key(int number) {
        return ("key:" + BulkLoad.digits(number, 12)).getBytes(US_ASCII);
    }

    private static byte[] value(int number) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }
}
