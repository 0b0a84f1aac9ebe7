package io.clusterjar.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.FreePorts;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/** The options and arguments of the server jar. */
class CommandLineTest {
    private static final String READY = "Ready to accept connections";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"-v, Redis server v=", "--version, Redis server v=", "-h, Usage:", "--help, Usage:"})
    void shouldPrintAndExitWhenTheOptionIsInformational(String option, String text) throws Exception {
        try (ForkedServer server = ForkedServer.start(directory, option)) {
            assertThat(server.awaitLine(text).awaitExit()).isZero();
        }
    }

    @Tag("slow")
    @Test
    void shouldStartANodePerFileWhenOptionsAndStandardInputAddDirectives() throws Exception {
        List<Integer> ports = ForkedServer.freePorts(2);
        Files.writeString(directory.resolve("a.conf"), "dbfilename a.rdb\nhz 11\nport " + ports.get(0));
        Files.writeString(directory.resolve("b.conf"), "dbfilename b.rdb\nhz 11\nport " + ports.get(1));
        String line = "a.conf b.conf --bind 127.0.0.1 --save --hz 12 --maxmemory-policy=allkeys-lru -";

        try (ForkedServer server = ForkedServer.start(directory, line.split(" "))) {
            try (OutputStream in = server.process.getOutputStream()) {
                in.write("timeout 77\n".getBytes(UTF_8));
            }
            server.awaitLine(READY).awaitLine(READY);

            for (int port : ports) {
                try (Jedis client = ForkedServer.client(port)) {
                    assertThat(client.configGet("*"))
                            .containsEntry("save", "")
                            .containsEntry("hz", "12")
                            .containsEntry("maxmemory-policy", "allkeys-lru")
                            .containsEntry("timeout", "77");
                }
            }
        }
    }

    @Test
    void shouldStartASentinelWhenTheSentinelOptionIsGiven() throws Exception {
        int port = FreePorts.next();
        Files.writeString(directory.resolve("sentinel.conf"), "bind 127.0.0.1\nport " + port + "\n");

        try (ForkedServer server = ForkedServer.start(directory, "sentinel.conf", "--sentinel")) {
            server.awaitLine("Sentinel ID is");

            try (Jedis client = ForkedServer.client(port)) {
                assertThat(client.info("server")).contains("redis_mode:sentinel");
            }
        }
    }
}
