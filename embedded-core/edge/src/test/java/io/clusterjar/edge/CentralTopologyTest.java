package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose central server is part of a cluster, or fails over. */
class CentralTopologyTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path directory;

    private EdgeRedisBuilder edge() {
        return EdgeRedis.builder(directory.resolve("data"));
    }

    private static void await(EdgeRedis edge, String description, BooleanSupplier condition) {
        edge.machine().deployment().await().until(description, condition);
    }

    private static Upstream withoutInfo(ClusterNode server) {
        server.execute("ACL", "SETUSER", "shop", "on", ">secret", "+ping", "+replconf", "+psync");
        return Upstream.at(HOST, server.port()).user("shop", "secret");
    }

    @ParameterizedTest
    @TieredSource(value = "true", addsSlow = "false")
    void shouldKeepItsDataWhenTheUpstreamIsAClusterNode(boolean hasHello) {
        try (EdgeRedis edge = edge().start()) {
            edge.client().set("price", "5");
        }
        try (EmbeddedCluster central = EmbeddedCluster.builder()
                .engine(NodeEngine.EMBEDDED)
                .config("rename-command", hasHello ? "LOLWUT ART" : "HELLO GREET")
                .start()) {
            ClusterNode master = central.masters().get(0);
            Upstream upstream = hasHello ? withoutInfo(master) : Upstream.at(HOST, master.port());
            try (EdgeRedis edge = edge().replicaOf(upstream).start()) {
                await(
                        edge,
                        "health has the cause and the remedy",
                        () -> edge.health().reasons().stream()
                                .anyMatch(it -> it.contains("is a cluster node") && it.contains("standalone server")));

                assertThat(edge.health().isReady()).isFalse();
                assertThat(edge.client().get("price")).isEqualTo("5");
            }
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"LOLWUT ART", "HELLO GREET"})
    void shouldReplicateWhenTheUpstreamDeniesInfo(String renamed) {
        try (EmbeddedRedis central = EmbeddedRedis.builder()
                        .engine(NodeEngine.EMBEDDED)
                        .config("rename-command", renamed)
                        .start();
                EdgeRedis edge =
                        edge().replicaOf(withoutInfo(central.initialMaster())).start()) {
            await(edge, "the replica is ready", () -> edge.health().isReady());
        }
    }

    /** Every version of Sentinel takes the priority from {@code INFO}, and never promotes a replica that has 0. */
    @Test
    void shouldBeNoCandidateOfAFailoverWhenItsConfigurationHasAPriority() throws IOException {
        try (EmbeddedRedis central =
                EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start()) {
            Path file = Files.writeString(
                    directory.resolve("redis.conf"),
                    "replicaof " + HOST + " " + central.port() + "\nreplica-priority 100\n");
            try (EdgeRedis edge = edge().port(FreePorts.next()).configFile(file).start();
                    RespClient client = new RespClient(new Socket(HOST, edge.port()))) {
                await(edge, "the replica is ready", () -> edge.health().isReady());
                assertThat(client.call("INFO", "replication")).contains("slave_priority:0\r");

                client.call("CONFIG", "SET", "replica-priority", "1");
                String info = client.call("INFO", "replication");
                assertThat(info).contains("slave_priority:0\r");

                String id = info.replaceAll("(?s).*master_replid:(\\w+).*", "$1");
                assertThat(client.call("PSYNC", id, "1", "FAILOVER")).startsWith("-ERR");
                assertThat(client.call("ROLE")).contains("slave");
            }
        }
    }
}
