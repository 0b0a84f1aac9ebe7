package io.clusterjar.samples.bench;

import io.clusterjar.EmbeddedRedis;
import java.io.IOException;

/** A standalone node with default options in a child JVM, controlled by {@link Servers}. Uses only released API. */
final class ServerScenario {
    private ServerScenario() {}

    /** Prints the port, then the live heap in bytes for each byte of input. Exits at the end of the input. */
    public static void main(String[] args) throws IOException, InterruptedException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            System.out.println(redis.port());
            while (System.in.read() >= 0) {
                System.out.println(UsedHeap.usedBytes());
            }
        }
    }
}
