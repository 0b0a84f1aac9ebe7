package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import java.io.IOException;

/** Measures the latency of the first script in a JVM, over TCP. */
public final class ColdScript {
    private static final String REQUEST =
            "EVAL \"if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end\" 1 k v";

    private ColdScript() {}

    /** Prints the latency in milliseconds. A {@code SET} warms up the request path first. */
    public static void main(String[] args) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().name("cold").start()) {
            ColdStart.write(redis.initialMaster().socketAddress(), "k");
            long startNs = System.nanoTime();
            String answer = ColdStart.send(redis.initialMaster().socketAddress(), REQUEST);
            System.out.println((System.nanoTime() - startNs) / 1e6);
            if (!answer.equals(":1")) {
                throw new IllegalStateException("Unexpected script reply: " + answer);
            }
        }
    }
}
