package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A start skips the handshakes of the cluster bus and of Sentinel. When it returns, servers must already report the
 * state that these protocols would have produced.
 */
class SettledAtStartTest {
    /** Binding 127.0.0.2 needs an interface alias on macOS, so these set-ups run in virtual time only. */
    private static final String TWO_HOSTS = "127.0.0.1 127.0.0.2";

    enum Setup {
        CLUSTER(SettledAtStartTest::cluster),
        CLUSTER_TLS(() -> cluster().tls()),
        CLUSTER_NAMES(() -> named(cluster())),
        CLUSTER_IP(() -> cluster().config("bind", TWO_HOSTS).config("cluster-announce-ip", "127.0.0.2")),
        CLUSTER_IP_SOURCE(() -> cluster().config("bind", "127.0.0.2 127.0.0.1")),
        CLUSTER_PORTS(() -> EmbeddedCluster.builder()
                .config("cluster-announce-port", "7777")
                .config("cluster-announce-tls-port", "7778")),
        STANDALONE(() -> EmbeddedRedis.builder()
                .replicas(2)
                .minReplicasToWrite(1)
                .config("replica-priority", "7")
                .config("replica-announce-ip", "localhost")),
        STANDALONE_TLS(() -> EmbeddedRedis.builder().replicas(1).tls()),
        SENTINEL(() -> EmbeddedSentinel.builder().masters("a", "b").config("replica-priority", "7")),
        SENTINEL_TLS(() -> EmbeddedSentinel.builder().tls()),
        SENTINEL_HIDDEN_REPLICAS(() -> EmbeddedSentinel.builder().config("replica-announced", "no")),
        SENTINEL_NAMES(() -> EmbeddedSentinel.builder()
                .config("replica-announce-ip", "localhost")
                .sentinelConfig("announce-ip", "localhost")
                .sentinelConfig("resolve-hostnames", "yes")
                .sentinelConfig("announce-hostnames", "yes")),
        SENTINEL_IP(() -> EmbeddedSentinel.builder()
                .config("bind", TWO_HOSTS)
                .config("replica-announce-ip", "127.0.0.2")
                .sentinelConfig("bind", TWO_HOSTS)
                .sentinelConfig("announce-ip", "127.0.0.2"));

        private final Supplier<DeploymentBuilder<?>> builder;

        Setup(Supplier<DeploymentBuilder<?>> builder) {
            this.builder = builder;
        }
    }

    private static EmbeddedClusterBuilder cluster() {
        return EmbeddedCluster.builder().replicas(1);
    }

    private static EmbeddedClusterBuilder named(EmbeddedClusterBuilder builder) {
        return builder.config("cluster-announce-hostname", "localhost")
                .config("cluster-preferred-endpoint-type", "hostname")
                .config("cluster-announce-human-nodename", "cache")
                .config("cluster-replica-no-failover", "yes");
    }

    private static void assertSettled(RedisDeployment deployment, String after) {
        Map<String, String> first = TopologyReports.of(deployment);
        deployment.clock().advance(Duration.ofMinutes(1));
        Map<String, String> later = TopologyReports.of(deployment);
        later.forEach((request, reply) ->
                assertThat(first.get(request)).as("%s after %s", request, after).isEqualTo(reply));
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource
    void shouldReportTheFinalTopologyWhenStartedExtendedOrReset(Setup setup) {
        try (RedisDeployment deployment = setup.builder.get().spec().startStepped(1)) {
            assertSettled(deployment, "start");
            if (deployment instanceof EmbeddedCluster cluster) {
                ClusterNode added = cluster.addMaster();
                assertSettled(cluster, "addMaster");
                if (setup != Setup.CLUSTER_PORTS) { // A replica cannot sync through a port on which nothing listens.
                    cluster.addReplica(added);
                    assertSettled(cluster, "addReplica of a master without slots");
                    cluster.addReplica(cluster.node(0));
                    assertSettled(cluster, "addReplica");
                }
                cluster.removeNode(added);
                assertSettled(cluster, "removeNode");
            }
            deployment.reset();
            assertSettled(deployment, "reset");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = {"CLUSTER_NAMES", "CLUSTER_TLS", "STANDALONE", "SENTINEL_NAMES"})
    void shouldReportTheFinalTopologyWhenADirectoryIsReopened(Setup setup, @TempDir Path directory) {
        DeploymentSpec spec = setup.builder.get().directory(directory).spec();
        spec.start().close();
        try (RedisDeployment deployment = spec.start()) {
            assertSettled(deployment, "reopening");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER", "SENTINEL_HIDDEN_REPLICAS"})
    void shouldReportTheFinalTopologyWhenClosedRightAfterAFailover(Setup setup, @TempDir Path directory) {
        DeploymentSpec spec = setup.builder.get().directory(directory).spec();
        try (RedisDeployment deployment = spec.start()) {
            ClusterNode replica = deployment.replicasOf(deployment.node(0)).get(0);
            deployment.node(0).crash();
            deployment
                    .await()
                    .fastForward()
                    .masterOf(setup == Setup.CLUSTER ? "b" : "mymaster")
                    .is(replica);
        }
        try (RedisDeployment deployment = spec.start()) {
            assertThat(deployment.node(0).isMaster()).isFalse();
            assertSettled(deployment, "reopening");
        }
    }

    @Test
    void shouldReportNewNamesWhenADirectoryIsReopenedWithOtherSettings(@TempDir Path directory) {
        cluster().directory(directory).start().close();
        try (EmbeddedCluster cluster = named(cluster()).directory(directory).start()) {
            assertThat(TopologyReports.of(cluster).get("node-1 GET a"))
                    .isEqualTo("MOVED 15495 localhost:" + cluster.node(2).port());
            assertSettled(cluster, "reopening");
        }
    }

    @Test
    void shouldReportItsAnnouncedPortWhenASingleNodeStarts() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(1)
                .config("cluster-announce-port", "7777")
                .startStepped(1)) {
            assertThat(TopologyReports.of(cluster).get("node-1 CLUSTER SLOTS"))
                    .contains(cluster.node(0).host() + ", 7777");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER_IP", "SENTINEL_IP"})
    void shouldTrackAFailoverWhenNodesAnnounceAnotherOfTheirAddresses(Setup setup) {
        try (RedisDeployment deployment = setup.builder.get().spec().startStepped(1)) {
            ClusterNode old = deployment.node(0);
            ClusterNode replica = deployment.replicasOf(old).get(0);
            String key = deployment instanceof EmbeddedCluster ? "b" : "mymaster";

            old.crash();
            deployment.await().fastForward().masterOf(key).is(replica);
            assertThat(replica.seesFailed(old)).isEqualTo(deployment instanceof EmbeddedCluster);
            old.restart();
            deployment.await().fastForward().node(old).isReplicaOf(replica);
        }
    }
}
