package io.clusterjar.docs;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import java.nio.file.Path;

public class EdgeApp {
    public static void main(String[] args) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .storage(ChronicleStorage.at(Path.of(args[0])).expecting(100_000, 500))
                        .config("appendfsync", "always")
                        .start();
                LocalClient client = redis.client()) {
            System.out.println("Start number " + client.execute("INCR", "starts"));
        }
    }
}
