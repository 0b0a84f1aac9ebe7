package io.clusterjar.samples.bench;

import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;

/** Writes to an edge machine and to a sidecar in a child JVM, run by {@link DurableSection}. */
final class DurableScenario {
    static final List<Integer> THREADS = List.of(1, 8, 16);
    static final List<Integer> VALUE_BYTES = List.of(100, 16_384);
    static final int BATCH = 100_000;

    static final String IN_PROCESS = " in process";
    static final String SOCKET = " socket";
    static final String SIDECAR = " sidecar";
    static final String CONFIRMED_BATCH = "batch";
    static final String UNCONFIRMED_LOOP = "loop";
    static final String SIDECAR_PIPELINE = "pipeline";

    private static final int KEYS = 1000;
    private static final int WARM_UPS = 5;

    private DurableScenario() {}

    /** Takes {@code DIRECTORY SIDECAR_PORT ROUNDS}. */
    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        int sidecarPort = Integer.parseInt(args[1]);
        int rounds = Integer.parseInt(args[2]);
        try (EdgeRedis edge = EdgeRedis.builder(directory.resolve("confirmed")).start()) {
            for (int lengthBytes : VALUE_BYTES) {
                for (int threads : THREADS) {
                    measureWrites(edge, sidecarPort, threads, lengthBytes, rounds);
                }
            }
            try (EdgeRedis unconfirmed = EdgeRedis.builder(directory.resolve("unconfirmed"))
                            .confirmReplies(false)
                            .start();
                    Jedis sidecar = RedisProcesses.connect(sidecarPort)) {
                measureBatch(edge.client(), unconfirmed.client(), sidecar, rounds);
            }
        }
    }

    static String nameOf(int threads, int lengthBytes) {
        return threads + " threads of " + lengthBytes;
    }

    /** Alternates between the three, so that all meet the same state of the disk and of the machine. */
    private static void measureWrites(EdgeRedis edge, int sidecarPort, int threads, int lengthBytes, int rounds)
            throws InterruptedException, ExecutionException {
        String value = "x".repeat(lengthBytes);
        List<Jedis> sockets = new ArrayList<>();
        List<Jedis> sidecars = new ArrayList<>();
        try {
            for (int i = 0; i < threads; i++) {
                sockets.add(RedisProcesses.connect(edge.port()));
                sidecars.add(RedisProcesses.connect(sidecarPort));
            }
            List<IntConsumer> writers = List.of(
                    i -> edge.client().set("key:" + i % KEYS, value),
                    i -> sockets.get(i % threads).set("key:" + i % KEYS, value),
                    i -> sidecars.get(i % threads).set("key:" + i % KEYS, value));
            List<Samples> rates = List.of(new Samples(), new Samples(), new Samples());
            for (int round = 0; round < WARM_UPS + rounds; round++) {
                for (int i = 0; i < writers.size(); i++) {
                    rates.get(i).add(threads * 1e6 / EdgeScenario.meanUs(threads, writers.get(i)));
                }
            }
            List<String> kinds = List.of(IN_PROCESS, SOCKET, SIDECAR);
            for (int i = 0; i < kinds.size(); i++) {
                ChildJvms.report(
                        nameOf(threads, lengthBytes) + kinds.get(i),
                        rates.get(i).medianAfter(WARM_UPS));
            }
        } finally {
            sockets.forEach(Jedis::close);
            sidecars.forEach(Jedis::close);
        }
    }

    private static void measureBatch(EdgeClient confirmed, EdgeClient unconfirmed, Jedis sidecar, int rounds) {
        String value = "x".repeat(VALUE_BYTES.get(0));
        List<List<String>> commands = IntStream.range(0, BATCH)
                .mapToObj(i -> List.of("SET", "batch:" + i, value))
                .toList();
        Samples batchMs = new Samples();
        Samples loopMs = new Samples();
        Samples pipelineMs = new Samples();
        for (int round = 0; round < WARM_UPS + rounds; round++) {
            long startNs = System.nanoTime();
            confirmed.executeAll(commands).forEach(EdgeClient.Result::value);
            batchMs.addTimeSince(startNs);

            startNs = System.nanoTime();
            commands.forEach(words -> unconfirmed.set(words.get(1), value));
            loopMs.addTimeSince(startNs);

            startNs = System.nanoTime();
            try (Pipeline pipeline = sidecar.pipelined()) {
                commands.forEach(words -> pipeline.set(words.get(1), value));
            }
            pipelineMs.addTimeSince(startNs);
        }
        ChildJvms.report(CONFIRMED_BATCH, batchMs.medianAfter(WARM_UPS));
        ChildJvms.report(UNCONFIRMED_LOOP, loopMs.medianAfter(WARM_UPS));
        ChildJvms.report(SIDECAR_PIPELINE, pipelineMs.medianAfter(WARM_UPS));
    }
}
