package io.clusterjar.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the snippets of the pages about real Redis, data exchange and configuration files. */
class InteroperabilityPagesTest {
    @Test
    void shouldFailOverWhenNodesAreProcesses() {
        RealRedis.require(RealServer.REDIS_7_0);
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(1))
                .engine(NodeEngine.PROCESS)
                .start()) {
            ClusterNode master = cluster.masterOf("cart:42");
            master.crash(); // SIGKILL
            cluster.await().masterOf("cart:42").isNot(master); // waits in real time
        }
    }

    @Test
    void shouldListenOnTheBusPortWhenTheBusIsOpen() throws IOException {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).openBus().start()) {
            try (Socket bus = new Socket(cluster.node(0).host(), cluster.node(0).port() + 10_000)) {
                assertThat(bus.isConnected()).isTrue();
            }
        }
    }

    @Test
    void shouldCopyDataWhenReplicatingFromAnotherServer() {
        try (EmbeddedRedis source = EmbeddedRedis.builder().password("secret").start()) {
            source.initialMaster().execute("SET", "cart:42", "book");
            String sourcePort = String.valueOf(source.initialMaster().port());

            try (EmbeddedRedis redis =
                    EmbeddedRedis.builder().config("masterauth", "secret").start()) {
                ClusterNode node = redis.initialMaster();
                node.execute("REPLICAOF", "127.0.0.1", sourcePort);
                redis.await()
                        .until(
                                "the initial sync",
                                () -> String.valueOf(node.execute("INFO", "replication"))
                                        .contains("master_link_status:up"));
                node.execute("REPLICAOF", "NO", "ONE"); // keeps the data and accepts writes

                assertThat(node.execute("GET", "cart:42")).isEqualTo("book");
            }
        }
    }

    @Test
    void shouldLoadAnRdbFileWhenItIsInTheNodeDirectory(@TempDir Path origin, @TempDir Path directory)
            throws IOException {
        try (EmbeddedRedis source = EmbeddedRedis.builder().directory(origin).start()) {
            source.initialMaster().execute("SET", "cart:42", "book");
            source.initialMaster().execute("SAVE");
        }
        Path rdbFile = origin.resolve("node-1/dump.rdb");

        Path nodeDirectory = Files.createDirectories(directory.resolve("node-1"));
        Files.copy(rdbFile, nodeDirectory.resolve("dump.rdb"));
        try (EmbeddedRedis redis = EmbeddedRedis.builder().directory(directory).start()) {
            assertThat(redis.initialMaster().execute("GET", "cart:42")).isEqualTo("book");
        }
    }

    @Test
    void shouldUnquoteValuesWhenTheyAreCopiedFromRedisConf() {
        EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("notify-keyspace-events", "\"\"") // the empty value
                .config("appendfilename", "\"shop.aof\"") // shop.aof
                .config("lua-replicate-commands", "yes") // deprecated: ignored
                .start();
        try (redis) {
            assertThat(redis.initialMaster().execute("CONFIG", "GET", "appendfilename"))
                    .isEqualTo(List.of("appendfilename", "shop.aof"));
            assertThat(redis.initialMaster().execute("CONFIG", "GET", "notify-keyspace-events"))
                    .isEqualTo(List.of("notify-keyspace-events", ""));
        }
    }
}
