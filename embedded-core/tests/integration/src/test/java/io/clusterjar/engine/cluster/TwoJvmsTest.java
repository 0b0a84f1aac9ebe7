package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.access.Handles;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RespClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Forms one cluster from three nodes in each of two JVMs, and checks that it survives the loss of one JVM. */
@Tag("slow")
class TwoJvmsTest {
    /** The other two nodes become replicas. */
    private static final int MASTERS = 4;

    private static EmbeddedCluster nodes() {
        return EmbeddedCluster.builder()
                .unformed(3)
                .openBus()
                .nodeTimeout(Duration.ofMillis(1000))
                .config("cluster-replica-no-failover", "yes") // Prevents an early failover on a busy machine.
                .start();
    }

    /** Starts three nodes, prints their addresses and runs until it is killed. */
    static final class RemoteJvm {
        private RemoteJvm() {}

        public static void main(String[] args) throws IOException {
            try (EmbeddedCluster nodes = nodes()) {
                System.out.println(String.join(" ", nodes.addresses()));
                System.in.read();
            }
        }
    }

    private static String call(int port, String line) {
        try (RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), port))) {
            return client.call(line.split(" "));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the ID and epoch of each master in the output of {@code CLUSTER NODES}. */
    private static Set<String> epochs(String nodes) {
        return nodes.lines()
                .map(line -> line.split(" "))
                .filter(fields -> fields.length > 7 && fields[2].contains("master"))
                .map(fields -> fields[0] + " " + fields[6])
                .collect(Collectors.toSet());
    }

    @Test
    void shouldTakeOverWhenTheOtherJvmIsKilled() throws Exception {
        Process other = OtherJvm.start(
                System.getProperty("java.home"),
                List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                RemoteJvm.class);
        try (EmbeddedCluster local = nodes();
                BufferedReader out =
                        new BufferedReader(new InputStreamReader(other.getInputStream(), StandardCharsets.UTF_8))) {
            int[] remotePorts = List.of(out.readLine().split(" ")).stream()
                    .mapToInt(address -> Integer.parseInt(address.substring(address.indexOf(':') + 1)))
                    .toArray();
            ClusterNode replica = local.node(2);
            for (int port : remotePorts) {
                assertThat(call(port, "CLUSTER MEET 127.0.0.1 " + local.node(0).port()))
                        .isEqualTo("+OK\r\n");
            }
            local.node(1)
                    .execute("CLUSTER", "MEET", "127.0.0.1", "" + local.node(0).port());
            replica.execute("CLUSTER", "MEET", "127.0.0.1", "" + local.node(0).port());
            local.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "0", "5000");
            local.node(1).execute("CLUSTER", "ADDSLOTSRANGE", "5001", "10000");
            call(remotePorts[0], "CLUSTER ADDSLOTSRANGE 10001 16383");
            local.await().clusterOk();
            String master = call(remotePorts[0], "CLUSTER MYID")
                    .lines()
                    .skip(1)
                    .findFirst()
                    .orElseThrow();
            local.await()
                    .until(
                            "all know each other",
                            () -> local.nodes().stream()
                                    .allMatch(node -> Handles.server(node).knows(master)
                                            && node.execute("CLUSTER", "INFO")
                                                    .toString()
                                                    .contains("cluster_known_nodes:6")));
            replica.execute("CLUSTER", "REPLICATE", master);
            call(remotePorts[1], "CLUSTER REPLICATE " + local.node(0).id());
            local.await()
                    .until(
                            "the other JVM serves",
                            () -> call(remotePorts[0], "CLUSTER INFO").contains("state:ok"));
            // Until then a candidate could send a stale config epoch and get no votes, as in Redis.
            local.await().until("all agree about the epochs of masters", () -> {
                Set<String> epochs = epochs(call(remotePorts[0], "CLUSTER NODES"));
                return epochs.stream()
                                        .map(node -> node.split(" ")[1])
                                        .distinct()
                                        .count()
                                == MASTERS
                        && local.nodes().stream()
                                .allMatch(node -> epochs.equals(
                                        epochs(node.execute("CLUSTER", "NODES").toString())));
            });
            // slot 12706
            local.await()
                    .until(
                            "the other JVM takes it",
                            () -> call(remotePorts[0], "SET {k1}a kept").equals("+OK\r\n"));
            local.await().until("the write has crossed", () -> replica.keyCount() == 1);

            replica.execute("CONFIG", "SET", "cluster-replica-no-failover", "no");
            other.destroyForcibly();

            local.await().masterOfSlot(12706).is(replica);
            local.await().clusterOk();
            assertThat(replica.client().get("{k1}a")).isEqualTo("kept");
        } finally {
            other.destroyForcibly();
        }
    }
}
