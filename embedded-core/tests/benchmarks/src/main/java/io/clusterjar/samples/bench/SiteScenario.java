package io.clusterjar.samples.bench;

import io.clusterjar.edge.EdgeRedis;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.util.KeyValue;

/** One machine of a site in a child JVM, run by {@link SiteSection} and {@link SiteStore}. */
final class SiteScenario {
    static final String CONFIRMED_WRITE = "Confirmed `SET`";
    /** The default for three machines. */
    static final int REPLICAS = 2;

    /** Waits until the health has no reasons. */
    static final String SETTLE = "settle";
    /** {@code PORT BLOCKS}: reports the confirmed write, beside the real master of {@link #KEY} on that port. */
    static final String WRITE = "write";
    /** {@code PEER}: adds a machine. */
    static final String ADD = "add";

    /** A key of the first master, which is on the first machine. */
    private static final String KEY = "b";

    private static final String VALUE = "x".repeat(100);
    private static final int TIMEOUT_MS = 120_000;
    private static final long POLL_MS = 20;

    private SiteScenario() {}

    /** {@code DIRECTORY PORT PEERS [TLS_DIRECTORY]} runs until the input ends. */
    public static void main(String[] args) throws Exception {
        var builder = EdgeRedis.builder(Path.of(args[0]))
                .port(Integer.parseInt(args[1]))
                .peers(args[2].split(",", -1));
        if (args.length > 3) {
            builder = builder.tls(Path.of(args[3]));
        }
        try (EdgeRedis edge = builder.start()) {
            EdgeProcess.serve(edge.port(), words -> {
                switch (words.get(0)) {
                    case SETTLE -> settle(edge);
                    case WRITE -> write(edge, Integer.parseInt(words.get(1)), Integer.parseInt(words.get(2)));
                    case ADD -> edge.addMachine(words.get(1));
                    default -> throw new IllegalArgumentException("Unknown request " + words);
                }
                return 0;
            });
        }
    }

    private static void settle(EdgeRedis edge) throws InterruptedException {
        for (long waitedMs = 0; !edge.health().reasons().isEmpty(); waitedMs += POLL_MS) {
            if (waitedMs > TIMEOUT_MS) {
                throw new IllegalStateException("Timed out waiting for the site: " + edge.health());
            }
            Thread.sleep(POLL_MS);
        }
    }

    private static void write(EdgeRedis edge, int realPort, int blocks)
            throws InterruptedException, ExecutionException {
        try (Jedis real = RedisProcesses.connect(realPort)) {
            EdgeScenario.compare(CONFIRMED_WRITE, blocks, _ -> edge.client().set(KEY, VALUE), _ -> confirm(real));
        }
    }

    private static void confirm(Jedis master) {
        try (Pipeline pipeline = master.pipelined()) {
            Response<String> set = pipeline.set(KEY, VALUE);
            Response<KeyValue<Long, Long>> copies = pipeline.waitAOF(1, 1, TIMEOUT_MS);
            pipeline.sync();
            List<Object> replies = List.of(set.get(), copies.get());
            if (copies.get().getKey() < 1 || copies.get().getValue() < 1) {
                throw new IllegalStateException("SET and WAITAOF returned " + replies);
            }
        }
    }
}
