package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.simulation.client.NotReachedException;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.client.UnknownOutcomeException;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How clients and other nodes observe a power loss, compared with a process crash. */
class PowerLossTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(1).startStepped(7);
    private final SimulatedClient client = SimulatedClient.of(cluster, "c1");
    private final ClusterNode master = cluster.masterOf("k");

    @AfterEach
    void close() {
        cluster.close();
    }

    private void assertWriteFails(String message) {
        assertThatThrownBy(() -> client.set("k", "during"))
                .isInstanceOfAny(UnknownOutcomeException.class, NotReachedException.class)
                .hasMessageContaining(message);
    }

    private static long clientCount(ClusterNode node) {
        return String.valueOf(node.execute("CLIENT", "LIST", "TYPE", "normal"))
                .lines()
                .count();
    }

    /** Counts the cluster bus links of {@code node} in one direction. */
    private static long busLinks(ClusterNode node, String direction) {
        return ((List<?>) node.execute("CLUSTER", "LINKS"))
                .stream()
                        .map(String::valueOf)
                        .filter(link -> link.contains(direction))
                        .count();
    }

    @Test
    void shouldNotRespondAfterAPowerLoss() {
        client.set("k", "before");
        cluster.await().replicated();
        master.crash(CrashMode.POWER_LOSS);
        assertWriteFails("no reply arrived within 2s");
        assertWriteFails("reached no node within 2s");

        cluster.await().masterOf("k").isNot(master);
        cluster.await().clusterOk();
        assertThat(client.get("k")).isEqualTo("before");
        master.restart();
        cluster.await().converged();
        assertThat(client.get("k")).isEqualTo("before");
    }

    @Test
    void shouldCloseConnectionsImmediatelyWhenOnlyTheProcessCrashes() {
        client.set("k", "before");
        cluster.await().replicated();
        master.crash(CrashMode.PROCESS);
        assertWriteFails("the connection was closed");
        master.restart();
        cluster.await().converged();
        assertThat(client.get("k")).isNull();
    }

    @Test
    void shouldCloseLinksFromASilentNodeByKeepAlive() {
        ClusterNode other = cluster.masters().stream()
                .filter(node -> node != master)
                .findFirst()
                .orElseThrow();
        cluster.clock().advance(Duration.ofSeconds(5));
        assertThat(busLinks(other, "from")).isEqualTo(5);
        master.crash(CrashMode.POWER_LOSS);
        cluster.clock().advance(Duration.ofSeconds(59));
        assertThat(busLinks(other, "from")).isEqualTo(5);
        cluster.clock().advance(Duration.ofSeconds(1));
        assertThat(busLinks(other, "from"))
                .as("twice the node timeout of 15 s, and thrice a third of it")
                .isEqualTo(4);
    }

    @Test
    void shouldCloseClientsThatAreUnreachableForTenMinutes() {
        client.set("k", "v");
        long before = clientCount(master);
        cluster.network().isolate(client.view());
        cluster.clock().advance(Duration.ofSeconds(599));
        assertThat(clientCount(master)).isEqualTo(before);
        cluster.clock().advance(Duration.ofSeconds(1));
        assertThat(clientCount(master)).as("tcp-keepalive is 300 s").isEqualTo(before - 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 256, Integer.MAX_VALUE})
    void shouldRejectTcpRetriesOutsideTheLinuxRange(int retries) {
        assertThatThrownBy(() -> cluster.network().tcpRetries(retries))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("retries=" + retries + " must be between 0 and 255");
    }

    @Test
    void shouldRunTheSameWhenTheSeedIsTheSame() {
        long[] hashes = new long[2];
        for (int i = 0; i < 2; i++) {
            hashes[i] = Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
                    .faults(FaultPlan.parse("""
                            @5000+40000 crash master(k) mode=POWER_LOSS
                            @7000+30000 cut node-2 rest
                            """))
                    .workload(new BusyClients())
                    .duration(Duration.ofSeconds(60))
                    .runSeed(5)
                    .traceHash();
        }
        assertThat(hashes[1]).isEqualTo(hashes[0]);
    }
}
