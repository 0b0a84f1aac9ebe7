package io.clusterjar.edge.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.Storage;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.testing.Poll;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** Real servers skip the checksums in the files of an edge node. */
@Tag("slow")
class RealServerLoadsFilesTest {
    @TempDir
    Path directory;

    private RealRedis startInDirectoryOfNode(RealServer version, String clustered) {
        return RealRedis.start(
                version,
                "--dir",
                directory.resolve("node-1").toString(),
                "--appendonly",
                "yes",
                "--appendfsync",
                "always",
                "--aof-load-truncated",
                "no",
                "--cluster-enabled",
                clustered);
    }

    @ParameterizedTest
    @TieredSource(
            value = "REDIS_7_2",
            addsLong = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldLoadTheAofAndAppendWhatTheMachineLoads(RealServer version) throws Exception {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            edge.client().set("stock", "7");
            edge.client().execute("EVAL", "redis.call('INCR', 'a') redis.call('INCR', 'b')", "0");
        }
        assertThat(directory.resolve("node-1/appendonlydir/appendonly.aof.1.incr.aof"))
                .content()
                .contains("#cj1", "MULTI");

        try (RealRedis real = startInDirectoryOfNode(version, "no");
                RespClient client = real.connect()) {
            Poll.until("it has loaded", () -> client.call("INFO", "persistence").contains("\nloading:0"));
            assertThat(client.call("DBSIZE")).startsWith(":3");
            client.call("INCR", "stock");
        }

        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.client().get("stock")).isEqualTo("8");
            assertThat(edge.client().get("b")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "REDIS_7_2",
            addsLong = {"REDIS_8_8", "VALKEY_9_1"})
    void shouldAdoptTheIdentityOfANodeOfASite(RealServer version) throws Exception {
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder()
                .unformed(1)
                .engine(NodeEngine.EMBEDDED)
                .storage(Storage.directory(directory))
                .config("appendonly", "yes");
        Handles.settings(builder)
                .addCompletion(resolved -> resolved.config().edge(new EdgeSettings.Site(1, false, null)));
        String id;
        try (EmbeddedCluster cluster = builder.start()) {
            try (var driver = cluster.nodes().get(0).client()) {
                driver.execute("REPLCONF", "clusterjar-machine", "DRIVE");
                driver.execute("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            }
            id = String.valueOf(cluster.nodes().get(0).execute("CLUSTER", "MYID"));
        }
        assertThat(Files.readString(directory.resolve("node-1/nodes.conf"))).contains("cjChecksum1");

        try (RealRedis real = startInDirectoryOfNode(version, "yes");
                RespClient client = real.connect()) {
            Poll.until("it has loaded", () -> client.call("INFO", "persistence").contains("\nloading:0"));
            assertThat(client.call("CLUSTER", "NODES")).contains(id, "0-16383");
        }
    }
}
