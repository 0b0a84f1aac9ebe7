package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

@Tag("slow")
class SentinelRunnerTest {
    @TempDir
    private Path directory;

    private Path write(String... lines) throws IOException {
        return Files.write(directory.resolve("watch.conf"), List.of(lines));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX signals")
    void shouldFailOverAndPersistNewMaster() throws Exception {
        int port = FreePorts.next();
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .password("W\u00f6rter")
                .engine(NodeEngine.EMBEDDED)
                .start()) {
            ClusterNode master = redis.initialMaster();
            ClusterNode replica = redis.replicas().get(0);
            Path file = write(
                    "# kept",
                    "port " + port,
                    "sentinel monitor cart 127.0.0.1 " + master.port() + " 1",
                    "sentinel auth-pass cart W\u00f6rter",
                    "user jos\u00e9 on >x +@all",
                    "sentinel down-after-milliseconds cart 60000",
                    "sentinel failover-timeout cart 1000");
            try (ForkedServer sentinel = ForkedServer.start(directory, "watch.conf", "--sentinel")
                            .awaitLine("* +slave slave 127.0.0.1:" + replica.port());
                    Jedis jedis = ForkedServer.client(port)) {
                redis.await()
                        .until(
                                "it has asked the replica",
                                () -> jedis.sentinelReplicas("cart")
                                        .get(0)
                                        .get("master-link-status")
                                        .equals("ok"));
                // not earlier, or a stall could trigger a failover
                jedis.sentinelSet("cart", Map.of("down-after-milliseconds", "300"));
                master.crash();
                sentinel.awaitLine("# +switch-master cart 127.0.0.1 " + master.port() + " 127.0.0.1 " + replica.port());

                redis.await().node(replica).isMaster();
                assertThat(jedis.sentinelGetMasterAddrByName("cart"))
                        .containsExactly("127.0.0.1", Integer.toString(replica.port()));
                sentinel.process.toHandle().destroy();
                assertThat(sentinel.awaitExit()).isZero();
                assertThat(sentinel.printed)
                        .anyMatch(line -> line.matches("\\d+:X .* \\* Running mode=sentinel, port=" + port + "\\."))
                        .last()
                        .asString()
                        .endsWith("# Sentinel is now ready to exit, bye bye...");
            }
            assertThat(file)
                    .content(StandardCharsets.UTF_8)
                    .startsWith("# kept\nport " + port + "\n")
                    .contains(
                            "sentinel monitor cart 127.0.0.1 " + replica.port() + " 1\n",
                            "sentinel myid ",
                            "sentinel auth-pass cart W\u00f6rter\n",
                            "\nuser jos\u00e9 on ");
        }
    }

    @Test
    @Tag("long")
    void shouldCrashWhenFailureIsSimulated() throws Exception {
        int port = FreePorts.next();
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).engine(NodeEngine.EMBEDDED).start()) {
            write(
                    "port " + port,
                    "sentinel monitor cart 127.0.0.1 " + redis.initialMaster().port() + " 1",
                    "sentinel known-replica cart 127.0.0.1 "
                            + redis.replicas().get(0).port());
            try (ForkedServer sentinel = ForkedServer.start(directory, "watch.conf", "--sentinel")
                            .awaitLine("# +monitor master cart");
                    Jedis jedis = ForkedServer.client(port)) {
                redis.await()
                        .until(
                                "it has asked the replica",
                                () -> jedis.sentinelReplicas("cart")
                                        .get(0)
                                        .get("master-link-status")
                                        .equals("ok"));
                jedis.sendCommand(Protocol.Command.SENTINEL, "SIMULATE-FAILURE", "crash-after-election");
                jedis.sentinelFailover("cart");

                assertThat(sentinel.awaitExit()).isEqualTo(99);
                assertThat(sentinel.printed)
                        .last()
                        .asString()
                        .endsWith("# Sentinel CRASH because of SENTINEL simulate-failure");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--sentinel, sentinel monitor cart 127.0.0.1 7000 0, Quorum must be 1 or greater.",
        "--sentinel, sentinel quorum cart 2, No such master with specified name.",
        "--save, sentinel monitor cart 127.0.0.1 7000 1, sentinel directive while not in sentinel mode"
    })
    @Tag("long")
    void shouldReportInvalidLine(String option, String line, String reason) throws Exception {
        write("port " + FreePorts.next(), line);
        try (ForkedServer sentinel = ForkedServer.start(directory, "watch.conf", option)) {
            assertThat(sentinel.awaitExit()).isEqualTo(1);
            assertThat(sentinel.printed)
                    .containsSequence("Reading the configuration file, at line 2", ">>> '" + line + "'", reason);
        }
    }

    @Test
    @Tag("long")
    void shouldNotRunWithoutAFile() throws Exception {
        try (ForkedServer sentinel = ForkedServer.start(directory, "--sentinel")) {
            assertThat(sentinel.awaitExit()).isEqualTo(1);
            assertThat(sentinel.printed)
                    .last()
                    .asString()
                    .endsWith("# Sentinel needs config file on disk to save state. Exiting...");
        }
    }
}
