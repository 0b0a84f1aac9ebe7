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
            InlineCommand.expect(redis.initialMaster().socketAddress(), "SET k v", "+OK");
            long startNs = System.nanoTime();
            InlineCommand.expect(redis.initialMaster().socketAddress(), REQUEST, ":1");
            System.out.println((System.nanoTime() - startNs) / 1e6);
        }
    }
}
