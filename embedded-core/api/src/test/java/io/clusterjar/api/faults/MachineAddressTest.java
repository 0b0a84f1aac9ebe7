package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.testing.Precondition;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Groups of nodes that move to another host, or exchange their addresses. */
class MachineAddressTest {
    private static EmbeddedClusterBuilder sixNodes() {
        return EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(2));
    }

    private static Fault inject(RedisDeployment deployment, String text) {
        return deployment.inject(FaultSpec.parse(text));
    }

    private static List<String> addresses(EmbeddedCluster cluster) {
        return cluster.nodes().stream().map(ClusterNode::address).toList();
    }

    @Test
    void shouldKeepThePortsAndBeFoundByGossipWhenTheHostChanges() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1)) {
            List<String> before = addresses(cluster);
            int port = cluster.node(0).port();
            cluster.node(0).execute("SET", "b", "kept");

            for (String host : List.of("127.0.0.2", "127.0.0.3")) {
                inject(cluster, "address node-1,node-5 oldAddress=silent host=" + host);
                cluster.clock().advance(Duration.ofSeconds(10));

                assertThat(cluster.node(0).address()).isEqualTo(host + ":" + port);
                assertThat((String) cluster.node(2).execute("CLUSTER", "NODES")).contains(host + ":" + port + "@");
                assertThat(cluster.masterOf("b").execute("GET", "b")).isEqualTo("kept");
            }

            cluster.healAll();
            cluster.await().converged();
            assertThat(addresses(cluster)).isEqualTo(before);
            assertThat(cluster.faults()).isEmpty();
        }
    }

    @Test
    void shouldListenOnTheNewHostWhenSocketsAreReal() throws IOException {
        Precondition.require(SourceAddresses.isLocal("127.0.0.2"), "this machine has only one loopback address");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            int port = redis.node(0).port();

            inject(redis, "address node-1 host=127.0.0.2");

            try (RespClient client = new RespClient(new Socket("127.0.0.2", port))) {
                assertThat(client.call("PING")).startsWith("+PONG");
            }
            redis.reset();
            assertThat(redis.node(0).address()).isEqualTo("127.0.0.1:" + port);
        }
    }

    @Test
    void shouldKeepIdentitiesAndLeaveStoppedNodesDownWhenSwapped() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1)) {
            List<String> before = addresses(cluster);
            String id = cluster.node(0).id();
            cluster.node(3).crash(CrashMode.POWER_LOSS);

            Fault swap = inject(cluster, "address node-1,node-2 swapWith=node-3,node-4");

            assertThat(addresses(cluster)).startsWith(before.get(2), before.get(3), before.get(0), before.get(1));
            assertThat(cluster.node(0).id()).isEqualTo(id);
            assertThat(cluster.nodes()).filteredOn(node -> !node.isRunning()).containsExactly(cluster.node(3));

            swap.close();
            assertThat(addresses(cluster)).isEqualTo(before);
            assertThat(cluster.faults()).containsExactly("crash node-4 powerLoss=true");
        }
    }

    @Test
    void shouldHealEverythingWhenSwapsOverlapOrCancelOut() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1)) {
            List<String> before = addresses(cluster);
            for (String other : List.of("node-2", "node-2", "node-3", "node-4", "node-4")) {
                inject(cluster, "address node-1 swapWith=" + other);
            }
            inject(cluster, "address node-5 swapWith=node-6");
            inject(cluster, "address node-5 swapWith=node-6");

            cluster.healAll();

            assertThat(addresses(cluster)).isEqualTo(before);
            assertThat(cluster.faults()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            address node-1 host=localhost                 | must be a loopback address
            address node-1 host=127.0.0.256               | must be a loopback address
            address node-1 host=127.0.0.2 swapWith=node-2 | host cannot be combined with swapWith
            address node-1 swapWith=node-2,node-3         | must be as many nodes as node-1
            address node-1 swapWith=node-1                | and none of them
            """)
    void shouldChangeNothingWhenTheArgumentsAreInvalid(String text, String message) {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1)) {
            assertThatThrownBy(() -> inject(cluster, text))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining(message);
            assertThatThrownBy(() -> cluster.chaos(FaultPlan.parse("@0s+1s " + text)))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThat(cluster.faults()).isEmpty();
        }
    }

    @Test
    void shouldRefuseANewHostWhenTheNodeAnnouncesItsOwn() {
        try (EmbeddedCluster cluster =
                sixNodes().config("cluster-announce-ip", "127.0.0.1").startStepped(1)) {
            assertThatThrownBy(() -> inject(cluster, "address node-1 host=127.0.0.2"))
                    .hasMessageContaining("set no cluster-announce-ip");
            assertThat(cluster.node(0).isRunning()).isTrue();
        }
    }
}
