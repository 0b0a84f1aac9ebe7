package io.clusterjar.control.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.control.ApiFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FailoverRoutesTest {
    @Test
    void shouldSwapRolesWithoutLosingWriteWhenClusterClockRunsOrIsFrozen() {
        EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            ClusterNode replica = cluster.replicaOf("b");
            cluster.masterOf("b").execute("SET", "b", "v");
            assertThat(failover(api, "{}")).isEqualTo(replica.name());
            assertThat(replica.execute("GET", "b")).isEqualTo("v");
            assertThat(cluster.node("node-1").isLinkedTo(replica)).isTrue();

            cluster.clock().freeze();
            ClusterNode other = cluster.replicaOf("a");
            assertThat(failover(api, "{'key':'a'}")).isEqualTo(other.name());
            assertThat(cluster.masterOf("a")).isSameAs(other);
            assertThat(cluster.clock().isFrozen()).isTrue();
        }
    }

    @Test
    void shouldWinElectionWhenMigrationHasNotReachedReplica() {
        EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            cluster.clock().freeze();
            cluster.reshard(1).from(cluster.node("node-1")).to(cluster.node("node-2"));
            cluster.reshard(1).from(cluster.node("node-3")).to(cluster.node("node-1"));
            ClusterNode replica = cluster.replicaOf("b");

            assertThat(failover(api, "{'key':'b','mode':'force'}")).isEqualTo(replica.name());
            assertThat(cluster.masterOf("b")).isSameAs(replica);
        }
    }

    @Test
    void shouldRequireTakeoverWhenMajorityOfMastersIsDown() {
        EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).start();
        try (ApiFixture api = new ApiFixture(cluster)) {
            ClusterNode replica = cluster.replicaOf("b");
            cluster.clock().freeze();
            cluster.node("node-1").crash();
            cluster.node("node-2").crash();

            assertThat(refusal(api, "{'node':'node-1'}")).isEqualTo("The master node-1 is down; use `mode=force`");
            assertThat(refusal(api, "{'node':'node-1','mode':'force'}")).contains("within 15s", "majority");
            assertThat(replica.isMaster()).isFalse();
            assertThat(failover(api, "{'node':'node-1','mode':'takeover'}")).isEqualTo(replica.name());
            assertThat(replica.isMaster()).isTrue();
        }
    }

    @Tag("slow")
    @Test
    void shouldPromoteNamedReplicaWhenSentinelsMonitorSeveral() {
        EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .masters("first", "second")
                .replicas(2)
                .start();
        try (ApiFixture api = new ApiFixture(redis)) {
            redis.clock().freeze();
            ClusterNode old = redis.masterNamed("second");
            assertThat(failover(api, "{'masterName':'second'}"))
                    .isEqualTo(redis.masterNamed("second").name())
                    .isNotEqualTo(old.name());

            List<ClusterNode> replicas = redis.replicasOf(redis.masterNamed("first"));
            ClusterNode disfavoured = replicas.get(1);
            disfavoured.execute("CONFIG", "SET", "replica-priority", "200");
            failover(api, "{'node':'" + disfavoured.name() + "'}");
            assertThat(redis.masterNamed("first")).isSameAs(disfavoured);
            assertThat(String.valueOf(disfavoured.execute("CONFIG", "GET", "replica-priority")))
                    .contains("200");
            assertThat(refusal(api, "{'mode':'force'}")).contains("`mode=force` is not supported");
            assertThat(api.post("/v1/reshard", "{'to':'node-1','slots':1}")
                            .error(409)
                            .get("code")
                            .asString())
                    .isEqualTo("unsupported");
        }
    }

    @Test
    void shouldRepointAllNodesWhenStandaloneFailsOver() {
        EmbeddedRedis redis = EmbeddedRedis.builder().replicas(2).start();
        try (ApiFixture api = new ApiFixture(redis)) {
            redis.clock().freeze();
            failover(api, "{'node':'node-3'}");
            redis.await().fastForward().converged();
            assertThat(redis.replicasOf(redis.node("node-3"))).hasSize(2);

            redis.node("node-3").crash();
            failover(api, "{'node':'node-2','mode':'force'}");
            redis.await().fastForward().node(redis.node("node-1")).isReplicaOf(redis.node("node-2"));
            assertThat(redis.masters()).containsExactly(redis.node("node-2"));
        }
    }

    @Tag("slow")
    @Test
    void shouldUseManagedFailoverWhenEnabled() {
        EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .managedFailover(Duration.ofSeconds(5))
                .start();
        try (ApiFixture api = new ApiFixture(redis)) {
            redis.clock().freeze();
            assertThat(api.post("/v1/failover", "").ok().at("/action/java").asString())
                    .isEqualTo("redis.failover(redis.node(\"node-2\"));");
            assertThat(redis.findMasterOf("")).contains(redis.node("node-2"));
            redis.node("node-1").crash();
            assertThat(refusal(api, "")).isEqualTo("No master has a running replica to promote");
        }
    }

    private static String failover(ApiFixture api, String body) {
        return api.post("/v1/failover", body).ok().get("master").asString();
    }

    private static String refusal(ApiFixture api, String body) {
        return api.post("/v1/failover", body).error(409).get("message").asString();
    }
}
