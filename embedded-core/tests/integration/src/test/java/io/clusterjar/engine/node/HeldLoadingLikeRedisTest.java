package io.clusterjar.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LoadCause;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares a node that is held in {@code LOADING} with a {@code redis-server} under {@code key-load-delay}. */
class HeldLoadingLikeRedisTest {
    /** At 10 ms per key, {@code redis-server} is still loading after the last request. */
    private static final int KEYS = 3000;

    private static final List<String> REQUESTS = List.of(
            "PING",
            "GET k1",
            "SET k1 v",
            "DBSIZE",
            "SELECT 0",
            "CONFIG GET timeout",
            "REPLICAOF no one",
            "PUBLISH a b",
            "EVAL return 0",
            "SAVE",
            "MULTI",
            "GET k1",
            "EXEC",
            "PSYNC ? -1");

    @ParameterizedTest
    @EnumSource
    void shouldReplyLikeRedisWhenHeld(LoadCause cause, @TempDir Path directory) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .config("rdbcompression", "no")
                .directory(directory)
                .start()) {
            ClusterNode master = redis.initialMaster();
            master.execute("DEBUG", "POPULATE", Integer.toString(KEYS), "k", "1000");
            master.execute("SAVE");
            List<String> expected = observeRedis(cause, master, directory);
            ClusterNode node = redis.node(cause == LoadCause.RESTART ? 0 : 1);

            node.holdLoading(cause);

            try (RespClient client = new RespClient(new Socket(node.host(), node.port()))) {
                assertThat(observe(client)).containsExactlyElementsOf(expected);
            }
        }
    }

    private static List<String> observeRedis(LoadCause cause, ClusterNode master, Path directory) {
        List<String> options = new ArrayList<>(
                List.of("--key-load-delay", "10000", "--loading-process-events-interval-bytes", "1024"));
        options.addAll(
                cause == LoadCause.RESTART
                        ? List.of("--dir", directory.resolve(master.name()).toString())
                        : List.of("--replicaof", master.host(), Integer.toString(master.port())));
        try (RealRedis real = RealRedis.start(options.toArray(String[]::new));
                RespClient client = real.connect()) {
            master.deployment()
                    .await()
                    .until("redis-server is loading", () -> client.call("PING").startsWith("-LOADING"));
            return observe(client);
        }
    }

    /** Returns the replies, the names of the {@code INFO} fields and the values that describe the state. */
    private static List<String> observe(RespClient client) {
        List<String> seen = new ArrayList<>();
        for (String request : REQUESTS) {
            seen.add(request + " " + client.call(request.split(" ")));
        }
        client.call("INFO", "persistence", "replication")
                .lines()
                .filter(line -> line.matches("(async_)?loading.*|role:.*|master_(sync|link_status).*"))
                .map(line -> line.matches("(loading|async_loading|role|master_link_status|master_sync_in_progress):.*")
                        ? line
                        : line.substring(0, line.indexOf(':')))
                .forEach(seen::add);
        return seen;
    }
}
