package io.clusterjar.chronicle.internal;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.StartFailedException;
import java.nio.file.Path;

/** A program that offloads a value, reads it back and prints its length, or prints why start-up failed. */
final class OffloadApp {
    private OffloadApp() {}

    public static void main(String[] args) {
        ChronicleStorage storage =
                ChronicleStorage.at(Path.of(args[0])).expecting(1000, 1000).onHeap(1 << 20);
        try (EmbeddedRedis redis = EmbeddedRedis.builder().storage(storage).start();
                LocalClient client = redis.client()) {
            for (int i = 0; i < 2000; i++) {
                client.set("key" + i, "x".repeat(1000));
            }
            System.out.println("read " + String.valueOf(client.get("key0")).length());
        } catch (StartFailedException e) {
            System.out.println(e.getMessage());
        }
    }
}
