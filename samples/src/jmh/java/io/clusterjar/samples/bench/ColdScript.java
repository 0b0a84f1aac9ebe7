package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import java.io.IOException;

/** What the first script costs in a JVM that has run none: from the request over TCP to its reply. */
public final class ColdScript {
    private static final String REQUEST =
            "EVAL \"if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end\" 1 k v";

    private ColdScript() {}

    /** Prints the milliseconds; a SET has been answered before. */
    public static void main(String[] args) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().name("cold").start()) {
            ColdStart.write(redis.initialMaster().socketAddress(), "k");
            long startNs = System.nanoTime();
            String answer = ColdStart.ask(redis.initialMaster().socketAddress(), REQUEST);
            System.out.println((System.nanoTime() - startNs) / 1e6);
            if (!answer.equals(":1")) {
                throw new IllegalStateException("Unexpected script reply: " + answer);
            }
        }
    }
}
