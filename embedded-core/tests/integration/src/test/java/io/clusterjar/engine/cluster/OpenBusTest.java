package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.Fault;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OpenBusTest {
    private static int bus(ClusterNode node) {
        return node.port() + Address.BUS_PORT_OFFSET;
    }

    /** Joins the nodes with {@code CLUSTER MEET}. */
    private static void join(ClusterNode first, ClusterNode... others) {
        for (ClusterNode other : others) {
            assertThat(other.execute("CLUSTER", "MEET", first.host(), "" + first.port()))
                    .isEqualTo("OK");
        }
    }

    @Test
    void shouldListenOnNoBusPortUnlessAsked() throws IOException {
        try (EmbeddedCluster closed = EmbeddedCluster.builder().start();
                EmbeddedCluster open = EmbeddedCluster.builder().openBus().start()) {
            // An unrelated process may use one of these ports, but not all.
            assertThat(closed.nodes()).anySatisfy(node -> Ports.assertFree(bus(node)));
            for (ClusterNode node : open.nodes()) {
                new Socket(InetAddress.getLoopbackAddress(), bus(node)).close();
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldJoinNodesOfTwoClustersThatMeetOverTcp() {
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder().unformed(2).openBus();
        try (EmbeddedCluster local = builder.start();
                EmbeddedCluster remote = builder.start()) {
            join(local.node(0), local.node(1), remote.node(0), remote.node(1));
            local.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
            remote.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");

            local.await().clusterOk();
            remote.await().clusterOk();

            remote.await()
                    .until(
                            "all know the master here",
                            () -> remote.nodes().stream()
                                    .allMatch(node -> Handles.server(node)
                                            .knows(local.node(0).id())));
            remote.node(1).execute("CLUSTER", "REPLICATE", local.node(0).id());
            local.node(0).client().set("k2", "follows"); // slot 449
            remote.await().until("the write has crossed", () -> remote.node(1).keyCount() == 1);

            assertThatIllegalStateException()
                    .isThrownBy(() -> local.clock().advance(Duration.ofSeconds(20)))
                    .withMessageContaining("that node runs in real time");
            assertThatIllegalStateException()
                    .isThrownBy(() -> remote.masterOf("k2"))
                    .withMessageContaining("outside");
        }
    }

    @Test
    @Tag("slow")
    void shouldIsolateExternalPeersWhileTheBusIsCut() {
        EmbeddedClusterBuilder builder =
                EmbeddedCluster.builder().unformed(1).openBus().nodeTimeout(Duration.ofMillis(500));
        try (EmbeddedCluster local = builder.start();
                EmbeddedCluster remote = builder.start()) {
            join(local.node(0), remote.node(0));
            local.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
            remote.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
            local.await().clusterOk();
            remote.await().clusterOk();

            Fault cut = local.network().isolate(local.node(0));
            local.await().node(local.node(0)).isClusterDown();
            remote.await().node(remote.node(0)).isClusterDown();

            cut.close();

            local.await().clusterOk();
            remote.await().clusterOk();
            assertThat(local.timeline().jsonLines()).contains("outside");
        }
    }

    @Test
    void shouldKeepServingWhenTheBusReceivesGarbage() throws IOException {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().openBus().start()) {
            try (Socket intruder = new Socket(InetAddress.getLoopbackAddress(), bus(cluster.node(0)))) {
                intruder.getOutputStream()
                        .write("GET / HTTP/1.1\r\n\r\n".getBytes(java.nio.charset.StandardCharsets.US_ASCII));

                assertThatThrownBy(() -> intruder.getInputStream().readNBytes(1))
                        .isInstanceOf(SocketException.class)
                        .hasMessage("Connection reset");
            }
            cluster.client().set("k", "v");
            assertThat(cluster.isConverged()).isTrue();
        }
    }

    @Test
    void shouldReturnToUnformedNodesWhenReset() {
        try (EmbeddedCluster nodes = EmbeddedCluster.builder().unformed(3).start()) {
            List<String> ids = nodes.nodes().stream().map(ClusterNode::id).toList();
            assertThat(nodes.masters()).hasSize(3).allMatch(node -> node.slots().isEmpty());
            assertThat(nodes.isClusterOk()).isFalse();

            join(nodes.node(0), nodes.node(1), nodes.node(2));
            nodes.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            nodes.await().fastForward().clusterOk();
            nodes.await()
                    .until(
                            "node-3 knows the master",
                            () -> Handles.server(nodes.node(2)).knows(ids.get(0)));
            nodes.node(2).execute("CLUSTER", "REPLICATE", ids.get(0));
            nodes.client().set("k", "v");
            Object shard = nodes.node(0).execute("CLUSTER", "MYSHARDID");
            nodes.await()
                    .until(
                            "node-3 has heard of its master's shard",
                            () -> shard.equals(nodes.node(2).execute("CLUSTER", "MYSHARDID")));

            nodes.reset();

            assertThat(nodes.node(2).execute("CLUSTER", "MYSHARDID"))
                    .isNotEqualTo(nodes.node(0).execute("CLUSTER", "MYSHARDID"));

            assertThat(nodes.nodes()).extracting(ClusterNode::id).containsExactlyElementsOf(ids);
            assertThat(nodes.masters()).hasSize(3).allMatch(node -> node.slots().isEmpty());
            assertThat(nodes.node(0).execute("CLUSTER", "INFO").toString()).contains("cluster_known_nodes:1");
            assertThat(nodes.node(0).keyCount()).isZero();
        }
    }

    @Test
    void shouldRejectAnInvalidNumberOfUnformedNodes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedCluster.builder().unformed(0))
                .withMessage("unformed=0 is not within 1 to 1000");
        assertThat(EmbeddedCluster.builder().unformed(6).spec()).hasToString("unformed=6");
    }
}
