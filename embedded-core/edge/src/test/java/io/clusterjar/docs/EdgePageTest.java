package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippets of docs/getting-started/edge.md. */
class EdgePageTest {
    @TempDir
    Path directory;

    @Test
    void shouldKeepTheCounterWhenTheApplicationRestarts() {
        EdgeApp.main(new String[] {directory.toString()});
        EdgeApp.main(new String[] {directory.toString()});

        try (EmbeddedRedis redis = open();
                LocalClient client = redis.client()) {
            assertThat(client.get("starts")).isEqualTo("2");
        }
    }

    @Test
    void shouldServeReadsWhenTheCentralServerIsGone() {
        try (EmbeddedRedis redis = open();
                LocalClient client = redis.client()) {
            try (EmbeddedRedis centre = EmbeddedRedis.builder().start()) {
                centre.initialMaster().execute("SET", "price", "5");
                String host = centre.initialMaster().host();
                int port = centre.port();

                client.execute("REPLICAOF", host, String.valueOf(port));
                redis.await().until("the replica is in sync", () -> isLinkUp(redis));
            }
            redis.await().until("the link is down", () -> !isLinkUp(redis));

            assertThat(client.get("price")).isEqualTo("5");
        }
    }

    static boolean isLinkUp(EmbeddedRedis redis) {
        Object info = redis.initialMaster().execute("INFO", "replication");
        return String.valueOf(info).contains("master_link_status:up");
    }

    private EmbeddedRedis open() {
        return EmbeddedRedis.builder()
                .storage(ChronicleStorage.at(directory).expecting(100_000, 500))
                .start();
    }
}
