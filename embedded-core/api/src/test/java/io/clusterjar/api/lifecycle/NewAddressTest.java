package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.OldAddress;
import io.clusterjar.SentinelNode;
import io.clusterjar.Twemproxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Verifies {@code restartAtNewAddress} in each topology. */
class NewAddressTest {
    private static EmbeddedCluster cluster() {
        return EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1);
    }

    private static void assertKnownEverywhere(EmbeddedCluster cluster, ClusterNode node) {
        for (ClusterNode peer : cluster.nodes()) {
            assertThat(peer.execute("CLUSTER", "NODES")).asString().contains(node.id() + " " + node.address() + "@");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepIdentityAndDataAndSpreadTheAddressWhenAMasterMoves(OldAddress oldAddress) {
        try (EmbeddedCluster cluster = cluster()) {
            ClusterNode master = cluster.masterOf("key");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            master.execute("SET", "key", "value");
            String id = master.id();
            String old = master.address();

            Fault fault = master.restartAtNewAddress(oldAddress);

            assertThat(cluster.addresses()).contains(master.address()).doesNotContain(old);
            assertThat(cluster.faults()).containsExactly(fault.description());
            cluster.await().converged();
            assertKnownEverywhere(cluster, master);
            assertThat(master.id()).isEqualTo(id);
            assertThat(master.execute("GET", "key")).isEqualTo("value");
            assertThat(replica.isLinkedTo(master)).isTrue();
            assertThat(cluster.timeline().jsonLines()).contains(fault.description());

            fault.close();

            cluster.await().converged();
            assertThat(master.address()).isEqualTo(old);
            assertKnownEverywhere(cluster, master);
            assertThat(master.execute("GET", "key")).isEqualTo("value");
            assertThat(cluster.faults()).isEmpty();
        }
    }

    @Test
    void shouldApplyFaultsByNodeWhenPeersKnowOnlyTheOldAddress() {
        try (EmbeddedCluster cluster = cluster()) {
            ClusterNode node = cluster.replicas().get(0);
            Fault isolation = cluster.network().isolate(node);

            node.restartAtNewAddress(OldAddress.REFUSED);

            cluster.await().node(cluster.node(0)).seesFailed(node);
            assertThat(cluster.node(0).execute("CLUSTER", "NODES")).asString().doesNotContain(node.address());
            isolation.close();
            cluster.await().fastForward().converged();
            assertKnownEverywhere(cluster, node);
        }
    }

    @ParameterizedTest
    @CsvSource({"close", "closeSuccessor", "healAll", "reset"})
    void shouldRestoreBothAddressesWhenAnotherNodeHadTakenOne(String undo) {
        try (EmbeddedCluster cluster = cluster()) {
            List<String> original = cluster.addresses();
            ClusterNode first = cluster.node(0);
            ClusterNode second = cluster.node(1);

            Fault fault = first.restartAtNewAddress(second);

            assertThat(cluster.node(original.get(0))).isSameAs(second);
            cluster.await().fastForward().converged();
            assertKnownEverywhere(cluster, first);
            assertKnownEverywhere(cluster, second);
            switch (undo) {
                case "close" -> fault.close();
                case "closeSuccessor" ->
                    second.restartAtNewAddress(OldAddress.SILENT).close();
                case "healAll" -> cluster.healAll();
                default -> cluster.reset();
            }
            assertThat(second.address()).isEqualTo(original.get(1));
            fault.close();
            assertThat(cluster.addresses()).isEqualTo(original);
            assertThat(cluster.faults()).isEmpty();
            cluster.await().fastForward().converged();
        }
    }

    @Test
    void shouldRestoreTheAddressWhenTheMovedNodeIsDownOrRemoved() {
        try (EmbeddedCluster cluster = cluster()) {
            List<String> original = cluster.addresses();
            ClusterNode crashed = cluster.node(3);
            ClusterNode removed = cluster.node(4);
            removed.restartAtNewAddress(OldAddress.SILENT);
            cluster.await().converged();
            cluster.removeNode(removed);
            Fault fault = crashed.restartAtNewAddress(OldAddress.SILENT);
            crashed.crash();

            fault.close();

            assertThat(crashed.state()).isEqualTo(NodeState.DOWN);
            assertThat(crashed.address()).isEqualTo(original.get(3));
            assertThat(cluster.faults()).containsExactly("crash node-4");
            assertThatThrownBy(() -> removed.restartAtNewAddress(OldAddress.REFUSED))
                    .hasMessageContaining("node-5 was removed");
            cluster.reset();
            assertThat(cluster.addresses()).isEqualTo(original);
            assertThat(cluster.isConverged()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, false", "SILENT, true"})
    void shouldOrphanReplicasUntilReplicaofWhenAStandaloneMasterMoves(OldAddress oldAddress, boolean hangs) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            ClusterNode master = redis.initialMaster();
            ClusterNode replica = redis.node(1);

            master.restartAtNewAddress(oldAddress);
            redis.clock().advance(Duration.ofMillis(10_550));

            assertThat(replica.master()).isEmpty();
            assertThat(((List<?>) replica.execute("ROLE")).get(3)).isEqualTo(hangs ? "connecting" : "connect");
            replica.execute("REPLICAOF", master.host(), Integer.toString(redis.port()));
            redis.await().node(replica).isReplicaOf(master);
        }
    }

    @Test
    void shouldDiscoverReplicasAndSentinelsAndFailOverMastersWhenTheyMove() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder().startStepped(1)) {
            List<String> original = redis.sentinelAddresses();
            ClusterNode master = redis.masterNamed("mymaster");
            ClusterNode replica = redis.node(1);
            SentinelNode sentinel = redis.sentinel(0);

            replica.restartAtNewAddress(OldAddress.SILENT);
            sentinel.restartAtNewAddress(OldAddress.SILENT);
            redis.clock().advance(Duration.ofSeconds(15));

            assertThat(redis.sentinel(1).execute("SENTINEL", "SENTINELS", "mymaster"))
                    .asString()
                    .contains(Integer.toString(sentinel.port()));
            Fault fault = master.restartAtNewAddress(OldAddress.REFUSED);
            redis.await().fastForward().masterNamed("mymaster").is(replica);
            redis.clock().advance(Duration.ofSeconds(30));
            assertThat(master.isMaster()).as("no sentinel knows it").isTrue();
            fault.close();
            redis.await().fastForward().node(master).isReplicaOf(replica);
            redis.reset();
            assertThat(redis.sentinelAddresses()).isEqualTo(original);
            assertThat(redis.isConverged()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, java.net.ConnectException", "SILENT, java.net.SocketTimeoutException"})
    @EnabledOnOs(OS.LINUX) // elsewhere a refusing port is not reserved, or a silent one refuses
    void shouldMoveRealPortsAndViewsWhenTheNodeMoves(OldAddress oldAddress, Class<?> failure) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            ClusterNode node = redis.initialMaster();
            ClientView view = redis.clientView("app");
            List<Integer> old = List.of(node.port(), view.portOf(node));

            node.restartAtNewAddress(oldAddress);

            for (int port : old) {
                assertThatThrownBy(() -> connect(port, failure == SocketTimeoutException.class ? 100 : 0))
                        .isInstanceOf(failure);
            }
            connect(node.port(), 0);
            connect(view.portOf(node), 0);
            redis.reset();
            assertThat(List.of(node.port(), view.portOf(node))).isEqualTo(old);
            for (int port : old) {
                connect(port, 0);
            }
        }
    }

    private static void connect(int port, int timeoutMs) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), timeoutMs);
        }
    }

    @Test
    void shouldRestoreReplicationWhenADirectoryIsReopenedAfterAMove(@TempDir Path directory) {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).directory(directory).start()) {
            redis.initialMaster().execute("SET", "key", "value");
            redis.initialMaster().restartAtNewAddress(OldAddress.REFUSED);
            redis.node(1).restart();
        }
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).directory(directory).start()) {
            assertThat(redis.node(1).isLinkedTo(redis.node(0))).isTrue();
            assertThat(redis.node(1).execute("GET", "key")).isEqualTo("value");
        }
    }

    @Test
    void shouldNotLoadStaleDataWhenANodeWithoutPersistenceCrashesAfterAMove() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "key", "value");
            node.restartAtNewAddress(OldAddress.REFUSED);
            assertThat(node.keyCount()).isOne();

            node.crash().close();

            assertThat(node.keyCount()).isZero();
        }
    }

    @Test
    void shouldRepointEndpointsAndReplicasWhenAManagedMasterMoves() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .managedFailover(Duration.ofSeconds(5))
                .startStepped(1)) {
            ClusterNode master = redis.initialMaster();

            Fault fault = master.restartAtNewAddress(OldAddress.SILENT);

            redis.await().node(redis.node(1)).isReplicaOf(master);
            assertThat(redis.primaryEndpoint().nodes()).containsExactly(master);
            fault.close();
            redis.await().node(redis.node(1)).isReplicaOf(master);
            redis.node(1).restart();
            redis.await().node(redis.node(1)).isReplicaOf(master);
        }
    }

    @Test
    void shouldRejectTheMoveWhenItCannotWork() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("replica-announce-port", "7100").startStepped(1)) {
            ClusterNode node = redis.initialMaster();

            assertThatThrownBy(() -> node.restartAtNewAddress(node)).hasMessageContaining("must be another node");
            assertThatThrownBy(() -> node.restartAtNewAddress(OldAddress.REFUSED))
                    .hasMessageContaining("replica-announce-port=7100");
            assertThatThrownBy(() -> redis.proxy(Twemproxy.defaults()).restartAtNewAddress(OldAddress.REFUSED))
                    .isInstanceOf(UnsupportedOperationException.class);
            assertThat(redis.faults()).isEmpty();
        }
    }
}
