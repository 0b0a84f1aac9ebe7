package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.client.JavaReply;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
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
    private static final String THEIRS = "{a}"; // slot 15495
    private static final String OURS = "{k2}"; // slot 449

    private static EmbeddedCluster cluster;
    private static RealRedis real;
    private static RespClient ours;
    private static RespClient theirs;

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @BeforeAll
    static void meet() throws IOException {
        real = RealRedis.start(
                RealServer.REDIS_7_2, "--cluster-enabled", "yes", "--cluster-port", Integer.toString(freePort()));
        theirs = real.connect();
        cluster = EmbeddedCluster.builder()
                .unformed(1)
                .openBus()
                .engine(NodeEngine.EMBEDDED)
                .start();
        ours = new RespClient(
                new Socket(InetAddress.getLoopbackAddress(), cluster.node(0).port()));
        ours.call("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
        theirs.call("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
        ours.call("CLUSTER", "SET-CONFIG-EPOCH", "1");
        theirs.call("CLUSTER", "SET-CONFIG-EPOCH", "2");
        theirs.call(
                "CLUSTER",
                "MEET",
                "127.0.0.1",
                "" + cluster.node(0).port(),
                "" + (cluster.node(0).port() + 10_000));
        cluster.await()
                .until(
                        "both serve",
                        () -> ours.call("CLUSTER", "INFO").contains("cluster_state:ok")
                                && theirs.call("CLUSTER", "INFO").contains("cluster_state:ok"));
    }

    @AfterAll
    static void part() {
        if (cluster != null) {
            cluster.close();
        }
        if (real != null) {
            real.close();
        }
    }

    @BeforeEach
    void announceNothing() throws IOException {
        tellBoth("cluster-announce-hostname", "");
        tellBoth("cluster-preferred-endpoint-type", "ip");
        tellBoth("cluster-announce-port", "0");
        tellBoth("cluster-announce-ip", "");
        tellBoth("cluster-announce-bus-port", "0");
    }

    private static void tellBoth(String name, String value) throws IOException {
        for (RespClient each : List.of(ours, theirs)) {
            assertThat(each.call("CONFIG", "SET", name, value)).isEqualTo("+OK\r\n");
        }
    }

    /** Returns the shards sorted, because Redis does not define their order. */
    private static List<String> shards(RespClient client) throws IOException {
        byte[] reply = client.call("CLUSTER", "SHARDS").getBytes(StandardCharsets.UTF_8);
        List<String> shards = new ArrayList<>();
        if (JavaReply.decode(reply, IllegalStateException::new) instanceof List<?> all) {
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

    private static void assertSameOfBoth(String when) throws IOException {
        cluster.await().atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
            try {
                assertThat(ours.call("CLUSTER", "SLOTS")).as(when).isEqualTo(theirs.call("CLUSTER", "SLOTS"));
                assertThat(shards(ours)).as(when).isEqualTo(shards(theirs));
                assertThat(nodes(ours)).as(when).hasSize(2).isEqualTo(nodes(theirs));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        String sentToThem = ours.call("GET", THEIRS);
        String sentToUs = theirs.call("GET", OURS);
        assertThat(sentToThem)
                .as(when)
                .startsWith("-MOVED 15495 ")
                .isEqualTo(sentToUs.replace(" 449 ", " 15495 ")
                        .replace(":" + cluster.node(0).port(), ":" + real.port()));
    }

    @Test
    void shouldTellClientsTheSameHostNamesAndPorts() throws IOException {
        for (List<String> wanted : List.of(
                List.of("cluster-announce-hostname", ""),
                List.of("cluster-preferred-endpoint-type", "hostname"),
                List.of("cluster-announce-hostname", "node.example"),
                List.of("cluster-preferred-endpoint-type", "unknown-endpoint"),
                List.of("cluster-preferred-endpoint-type", "ip"),
                List.of("cluster-announce-port", "7777"),
                List.of("cluster-announce-port", "0"))) {
            tellBoth(wanted.get(0), wanted.get(1));
            assertSameOfBoth("after " + wanted);
        }
    }

    /** Checks only each node's own line, because its peer cannot reach the announced address. */
    @Test
    void shouldShowItselfWhereItSaysItIs() throws IOException {
        for (List<String> wanted : List.of(
                List.of("cluster-announce-ip", "10.1.2.3"),
                List.of("cluster-announce-bus-port", "17777"),
                List.of("cluster-announce-port", "7777"),
                List.of("cluster-announce-hostname", "node.example"))) {
            tellBoth(wanted.get(0), wanted.get(1));
            assertThat(place(ours)).as("after %s", wanted).isEqualTo(place(theirs));
        }
    }

    /** Returns the node's own address, with placeholders for ports that are not announced. */
    private static String place(RespClient client) throws IOException {
        String line = client.call("CLUSTER", "NODES")
                .lines()
                .filter(each -> each.contains("myself"))
                .findFirst()
                .orElseThrow();
        return line.split(" ")[1].replaceAll(":(?!7777)\\d+", ":P").replaceAll("@(?!17777)\\d+", "@B");
    }
}
