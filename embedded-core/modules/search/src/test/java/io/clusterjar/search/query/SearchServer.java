package io.clusterjar.search.query;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** A server with Search, and a client that queries its index {@code i}. */
final class SearchServer implements AutoCloseable {
    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .version(ServerVersion.REDIS_7_2)
            .modules(RedisModule.SEARCH)
            .start();
    private final RespClient client;

    SearchServer() {
        try {
            client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()));
        } catch (IOException e) {
            redis.close();
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the raw reply. */
    String call(String... request) {
        return client.call(request);
    }

    /** Runs a request that must succeed. */
    void run(String... request) {
        String reply = call(request);
        assertFalse(reply.startsWith("-"), reply);
    }

    /** Empties the server and creates the index. */
    void createIndex(String schema) {
        run("FLUSHALL");
        run(("FT.CREATE i SCHEMA " + schema).split(" "));
    }

    /** Returns the keys in the order of writing and separated by spaces, or the error with its minus sign. */
    String search(String query, String... options) {
        List<String> request = new ArrayList<>(List.of("FT.SEARCH", "i", query));
        request.addAll(List.of("NOCONTENT SCORER DOCSCORE LIMIT 0 1000 DIALECT 2".split(" ")));
        request.addAll(List.of(options));
        String reply = call(request.toArray(String[]::new));
        if (reply.startsWith("-")) {
            return reply.strip();
        }
        return String.join(
                " ", reply.lines().skip(2).filter(line -> !line.startsWith("$")).toList());
    }

    @Override
    public void close() {
        client.close();
        redis.close();
    }
}
