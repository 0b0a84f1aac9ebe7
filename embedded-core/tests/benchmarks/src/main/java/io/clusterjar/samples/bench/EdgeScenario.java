package io.clusterjar.samples.bench;

import io.clusterjar.edge.EdgeRedis;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;

/** An edge application in a child JVM, run by {@link EdgeSection}. */
final class EdgeScenario {
    static final String READ = "`GET`";
    static final String EMBEDDED = " embedded";
    static final String SIDECAR = " sidecar";

    private static final int KEYS = 1000;
    private static final String VALUE = "x".repeat(100);
    private static final long BLOCK_NS = 200_000_000;
    private static final int WARM_UP_BLOCKS = 3;

    private EdgeScenario() {}

    /** {@code serve DIRECTORY PORT} runs until input ends. {@code latency DIRECTORY SIDECAR_PORT BLOCKS} reports. */
    public static void main(String[] args) throws Exception {
        var builder = EdgeRedis.builder(Path.of(args[1])).config("auto-aof-rewrite-percentage", "0");
        int port = Integer.parseInt(args[2]);
        if (args[0].equals("serve")) {
            try (EdgeRedis edge = builder.port(port).start()) {
                EdgeProcess.serve(edge.port(), _ -> UsedHeap.usedBytes());
            }
        } else {
            try (EdgeRedis edge = builder.start()) {
                measure(edge, port, Integer.parseInt(args[3]));
            }
        }
    }

    private static void measure(EdgeRedis edge, int sidecarPort, int blocks)
            throws InterruptedException, ExecutionException {
        try (Jedis sidecar = RedisProcesses.connect(sidecarPort)) {
            for (int i = 0; i < KEYS; i++) {
                edge.client().set(key(i), VALUE);
                sidecar.set(key(i), VALUE);
            }
            compare(READ, blocks, i -> require(edge.client().get(key(i))), i -> require(sidecar.get(key(i))));
        }
    }

    private static String key(int number) {
        return "key:" + number % KEYS;
    }

    private static void require(@Nullable String value) {
        if (!VALUE.equals(value)) {
            throw new IllegalStateException("GET returned " + value);
        }
    }

    /** Alternates between the servers, so that both meet the same state of the disk and of the machine. */
    static void compare(String name, int blocks, IntConsumer embedded, IntConsumer sidecar)
            throws InterruptedException, ExecutionException {
        Samples embeddedUs = new Samples();
        Samples sidecarUs = new Samples();
        for (int block = 0; block < WARM_UP_BLOCKS + blocks; block++) {
            embeddedUs.add(meanUs(1, embedded));
            sidecarUs.add(meanUs(1, sidecar));
        }
        ChildJvms.report(name + EMBEDDED, embeddedUs.medianAfter(WARM_UP_BLOCKS));
        ChildJvms.report(name + SIDECAR, sidecarUs.medianAfter(WARM_UP_BLOCKS));
    }

    /** Runs one block. Each thread passes the numbers that equal its index modulo {@code threads}. */
    static double meanUs(int threads, IntConsumer request) throws InterruptedException, ExecutionException {
        long startNs = System.nanoTime();
        List<FutureTask<Integer>> tasks = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            int first = thread;
            FutureTask<Integer> task = new FutureTask<>(() -> {
                int count = 0;
                do {
                    request.accept(first + threads * count++);
                } while (System.nanoTime() - startNs < BLOCK_NS);
                return count;
            });
            tasks.add(task);
            new Thread(task).start();
        }
        long requests = 0;
        for (FutureTask<Integer> task : tasks) {
            requests += task.get();
        }
        return (System.nanoTime() - startNs) / 1e3 * threads / requests;
    }
}
