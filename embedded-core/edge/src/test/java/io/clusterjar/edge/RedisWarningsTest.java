package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis' warnings, which an edge machine logs and a test deployment does not. */
class RedisWarningsTest {
    private static final String LIMIT = "client-output-buffer-limit";
    private static final String LARGE = "x".repeat(100_000);

    @TempDir
    Path directory;

    @Test
    void shouldNameSizeAndLimitOfADroppedReplicaWhenClientsHaveUsedUpTheirWarnings() throws IOException {
        try (EdgeRedis edge = EdgeRedis.builder(directory)
                        .config(LIMIT, "normal 50000 0 0 replica 60000 0 0")
                        .config("repl-backlog-size", "16384")
                        .config("repl-diskless-sync", "no")
                        .config("rdb-key-save-delay", "100000000")
                        .start();
                Socket replica = new Socket("127.0.0.1", edge.port())) {
            edge.client().set("k", LARGE);
            for (char name = 'a'; name < 'k'; name++) {
                sendUntilClosed(edge.port(), "CLIENT SETNAME " + name + "\r\nGET k\r\n");
            }
            assertThat(CapturedLog.nodeWarnings()).hasSize(5);
            replica.getOutputStream().write("PSYNC ? -1\r\n".getBytes(ISO_8859_1));
            while (replica.getInputStream().read() == '\n') {
                continue; // keepalives precede +FULLRESYNC
            }

            edge.client().set("k", LARGE);

            awaitWarning(edge, "this replica \\(100\\d{3} bytes so far\\) exceeds the hard limit of 60000 .*" + LIMIT);
            edge.client().del("k");
        }
    }

    @Test
    void shouldStaySilentWhenATestDeploymentDropsAClient() throws IOException {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config(LIMIT, "normal 50000 0 0").start()) {
            redis.client().set("k", LARGE);
            sendUntilClosed(redis.port(), "GET k\r\n");
        }

        assertThat(CapturedLog.lines()).isEmpty();
    }

    @Test
    void shouldWarnWhenAClientDoesNotUseTls() throws Exception {
        Path tls = TlsDirectory.create(directory.resolve("tls")).path();
        try (EdgeRedis edge =
                EdgeRedis.builder(directory.resolve("data")).tls(tls).start()) {
            sendUntilClosed(edge.port(), "AUTH secret\r\n");

            awaitWarning(edge, "Error accepting a client connection: .*addr=127.0.0.1");
        }
        assertThat(CapturedLog.lines()).noneMatch(line -> line.contains("secret"));
    }

    @Test
    void shouldOmitThePasswordWhenTheMasterQuotesIt() throws IOException {
        Path file = Files.writeString(directory.resolve("redis.conf"), "rename-command AUTH LOGIN\n");
        try (EmbeddedRedis central = EmbeddedRedis.builder().configFile(file).start();
                EdgeRedis edge = EdgeRedis.builder(directory.resolve("data"))
                        .replicaOf(Upstream.at("127.0.0.1", central.port()).password("secret"))
                        .start()) {
            awaitWarning(edge, "Unable to AUTH to MASTER: -ERR unknown command");
        }
        assertThat(CapturedLog.lines()).noneMatch(line -> line.contains("secret"));
    }

    private static void awaitWarning(EdgeRedis edge, String pattern) {
        edge.machine()
                .handle()
                .await()
                .untilAsserted(() -> assertThat(CapturedLog.nodeWarnings())
                        .anySatisfy(line -> assertThat(line).containsPattern(pattern)));
    }

    private static void sendUntilClosed(int port, String requests) throws IOException {
        try (Socket client = new Socket("127.0.0.1", port)) {
            client.getOutputStream().write(requests.getBytes(ISO_8859_1));
            client.getInputStream().readAllBytes();
        }
    }
}
