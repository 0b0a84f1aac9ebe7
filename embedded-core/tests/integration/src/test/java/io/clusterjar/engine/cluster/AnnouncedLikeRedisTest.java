package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.NodeEngine;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the {@code cluster-announce-*} parameters in a cluster of one embedded node and one redis-server. */
class AnnouncedLikeRedisTest {
    private static final String REAL_KEY = "{a}"; // slot 15495
    private static final String EMBEDDED_KEY = "{k2}"; // slot 449

    private static EmbeddedCluster cluster;
    private static RealRedis real;
    private static RespClient embeddedClient;
    private static RespClient realClient;

    @BeforeAll
    static void startCluster() throws IOException {
        real = RealRedis.start(
                RealServer.REDIS_7_2, "--cluster-enabled", "yes", "--cluster-port", Integer.toString(FreePorts.next()));
        realClient = real.connect();
        cluster = EmbeddedCluster.builder()
                .unformed(1)
                .openBus()
                .engine(NodeEngine.EMBEDDED)
                .start();
        embeddedClient = new RespClient(
                new Socket(InetAddress.getLoopbackAddress(), cluster.node(0).port()));
        embeddedClient.call("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
        realClient.call("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
        embeddedClient.call("CLUSTER", "SET-CONFIG-EPOCH", "1");
        realClient.call("CLUSTER", "SET-CONFIG-EPOCH", "2");
        realClient.call(
                "CLUSTER",
                "MEET",
                "127.0.0.1",
                "" + cluster.node(0).port(),
                "" + (cluster.node(0).port() + 10_000));
        cluster.await()
                .until(
                        "both serve",
                        () -> embeddedClient.call("CLUSTER", "INFO").contains("cluster_state:ok")
                                && realClient.call("CLUSTER", "INFO").contains("cluster_state:ok"));
    }

    @AfterAll
    static void stopCluster() {
        if (cluster != null) {
            cluster.close();
        }
        if (real != null) {
            real.close();
        }
    }

    @BeforeEach
    void resetAnnouncements() throws IOException {
        configureBoth("cluster-announce-hostname", "");
        configureBoth("cluster-preferred-endpoint-type", "ip");
        configureBoth("cluster-announce-port", "0");
        configureBoth("cluster-announce-ip", "");
        configureBoth("cluster-announce-bus-port", "0");
    }

    private static void configureBoth(String name, String value) throws IOException {
        for (RespClient each : List.of(embeddedClient, realClient)) {
            assertThat(each.call("CONFIG", "SET", name, value)).isEqualTo("+OK\r\n");
        }
    }

    /** Returns the shards sorted, because Redis does not define their order. */
    private static List<String> shards(RespClient client) throws IOException {
        byte[] reply = client.call("CLUSTER", "SHARDS").getBytes(StandardCharsets.UTF_8);
        List<String> shards = new ArrayList<>();
        if (JavaReplyDecoder.decode(reply, IllegalStateException::new) instanceof List<?> all) {
            all.forEach(shard -> shards.add(String.valueOf(shard).replaceAll("replication-offset, \\d+", "")));
        }
        shards.sort(null);
        return shards;
    }

    /** Returns the lines of {@code CLUSTER NODES} without the {@code myself} flag and the ping times. */
    private static List<String> nodes(RespClient client) throws IOException {
        return client.call("CLUSTER", "NODES")
                .lines()
                .filter(line -> line.contains(" connected"))
                .map(line -> line.replace("myself,", "").replaceAll(" - \\d+ \\d+ ", " - "))
                .sorted()
                .toList();
    }

    private static void assertSameTopology(String when) throws IOException {
        cluster.await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
            try {
                assertThat(embeddedClient.call("CLUSTER", "SLOTS"))
                        .as(when)
                        .isEqualTo(realClient.call("CLUSTER", "SLOTS"));
                assertThat(shards(embeddedClient)).as(when).isEqualTo(shards(realClient));
                assertThat(nodes(embeddedClient)).as(when).hasSize(2).isEqualTo(nodes(realClient));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        String redirectToReal = embeddedClient.call("GET", REAL_KEY);
        String redirectToEmbedded = realClient.call("GET", EMBEDDED_KEY);
        assertThat(redirectToReal)
                .as(when)
                .startsWith("-MOVED 15495 ")
                .isEqualTo(redirectToEmbedded
                        .replace(" 449 ", " 15495 ")
                        .replace(":" + cluster.node(0).port(), ":" + real.port()));
    }

    @Test
    void shouldReportTheSameHostNamesAndPorts() throws IOException {
        for (List<String> setting : List.of(
                List.of("cluster-announce-hostname", ""),
                List.of("cluster-preferred-endpoint-type", "hostname"),
                List.of("cluster-announce-hostname", "node.example"),
                List.of("cluster-preferred-endpoint-type", "unknown-endpoint"),
                List.of("cluster-preferred-endpoint-type", "ip"),
                List.of("cluster-announce-port", "7777"),
                List.of("cluster-announce-port", "0"))) {
            configureBoth(setting.get(0), setting.get(1));
            assertSameTopology("after " + setting);
        }
    }

    /** Checks only each node's own line, because its peer cannot reach the announced address. */
    @Test
    void shouldReportItsOwnAnnouncedAddress() throws IOException {
        for (List<String> setting : List.of(
                List.of("cluster-announce-ip", "10.1.2.3"),
                List.of("cluster-announce-bus-port", "17777"),
                List.of("cluster-announce-port", "7777"),
                List.of("cluster-announce-hostname", "node.example"))) {
            configureBoth(setting.get(0), setting.get(1));
            assertThat(ownAddress(embeddedClient)).as("after %s", setting).isEqualTo(ownAddress(realClient));
        }
    }

    /** Returns the node's own address, with placeholders for ports that are not announced. */
    private static String ownAddress(RespClient client) throws IOException {
        String line = client.call("CLUSTER", "NODES")
                .lines()
                .filter(each -> each.contains("myself"))
                .findFirst()
                .orElseThrow();
        return line.split(" ")[1].replaceAll(":(?!7777)\\d+", ":P").replaceAll("@(?!17777)\\d+", "@B");
    }
}
