package io.clusterjar.assertj;

import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.junit5.Master;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisStandalone;
import io.clusterjar.junit5.Replica;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.MultipleFailuresError;

@RedisCluster(replicas = 1)
class ClusterAssertionsTest {
    private static final String KEY = "cart:42";

    private static void assertFails(ThrowingCallable assertion, String... parts) {
        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(assertion)
                .withMessageContainingAll(parts)
                .withMessageContainingAll("Redis state at assertion failure:", "node-1 127.0.0.1:", "faults");
    }

    @Test
    void shouldPassWhenTheClusterIsHealthy(
            EmbeddedCluster cluster, @Master(KEY) ClusterNode master, @Replica(KEY) ClusterNode replica) {
        master.execute("SET", KEY, "book");
        cluster.await().replicated();

        assertThat(cluster)
                .isClusterOk()
                .hasConverged()
                .hasReplicated()
                .hasNoFaults()
                .hasMasters(3)
                .hasReplicas(3);
        assertThat(cluster).masterOf(KEY).is(master).isNot(replica).isMaster().ownsSlotOf(KEY);
        assertThat(cluster).masterOfSlot(EmbeddedCluster.slotOf(KEY)).isSameAs(master);
        assertThat(master).isRunning().hasKey(KEY).doesNotHaveKey("other").hasKeyCount(1);
        assertThat(replica).isReplica().isReplicaOf(master).isClusterOk().hasKey(KEY);
    }

    @Test
    void shouldCheckKeysRegardlessOfSlotOwnership(EmbeddedCluster cluster, @Master(KEY) ClusterNode from) {
        String odd = "{cart:42}:[x]*";
        from.execute("MSET", KEY, "book", odd, "1", "{cart:42}:x1", "1");
        ClusterNode to = cluster.masters().stream()
                .filter(node -> node != from)
                .findFirst()
                .orElseThrow();
        assertThat(to).doesNotHaveKey(KEY);

        cluster.reshard(KEY).to(to);
        assertThat(from).doesNotHaveKey(KEY).doesNotHaveKey(odd);
        assertThat(to).hasKey(KEY).hasKey(odd);

        to.execute("DEL", odd);
        cluster.network().isolate(to);
        cluster.clock().advance(Duration.ofSeconds(60));
        assertThat(to).isClusterDown().hasKey(KEY).doesNotHaveKey(odd).doesNotHaveKey("other");
    }

    @Tag("slow")
    @Test
    @RedisCluster(masters = 1)
    void shouldFailWhenNoNodeIsRunning(EmbeddedCluster cluster) {
        cluster.node(0).crash();

        assertFails(
                () -> assertThat(cluster).isClusterOk(),
                "cluster_state:ok on every running node, but no node is running");
        assertFails(() -> assertThat(cluster).hasConverged(), "all nodes to agree");
        assertThat(cluster.isClusterOk()).isFalse();
        cluster.node(0).restart();
        cluster.await().clusterOk();
        assertThat(cluster).isClusterOk().hasConverged();
    }

    @Test
    void shouldReportTheMismatchAndTheClusterState(
            EmbeddedCluster cluster, @Master(KEY) ClusterNode master, @Replica(KEY) ClusterNode replica) {
        assertFails(
                () -> assertThat(replica).describedAs("the new one").isMaster(),
                "[the new one]",
                "Expecting " + replica + " to be a master, but it is a replica of " + master);
        assertFails(() -> assertThat(master).isReplicaOf(replica), "but it is a master");
        assertFails(() -> assertThat(replica).ownsSlotOf(KEY), "to own slot", "but it owns []");
        assertFails(() -> assertThat(master).hasKey(KEY), "to have the key \"cart:42\"");
        assertFails(
                () -> assertThat(cluster).as("carts").masterOf(KEY).isNot(master), "[carts: master of \"cart:42\"]");
        assertFails(() -> assertThat(cluster).masterOf(KEY).is(replica), replica + ", but it is " + master);

        master.crash();
        assertFails(() -> assertThat(master).isMaster(), "to be running, but it is down");
        assertFails(() -> assertThat(cluster).hasNoFaults(), "crash " + master.name());
        assertFails(() -> assertThat(cluster).hasMasters(3), "3 masters, but there are [");
        assertFails(() -> assertThat(master).owns(EmbeddedCluster.slotOf(KEY)), "to be running");
        cluster.clock().advance(Duration.ofSeconds(60));
        assertThat(cluster).hasMasters(3).masterOf(KEY).is(replica).seesFailed(master);
        assertThat(master).isDown();
    }

    @Tag("slow")
    @Test
    void shouldWaitOnlyInsideUntilAsserted(EmbeddedCluster cluster, @Master(KEY) ClusterNode old) {
        old.execute("SET", KEY, "book");
        cluster.await().replicated();
        old.crash();

        cluster.await()
                .fastForward()
                .untilAsserted(() ->
                        assertThat(cluster).masterOf(KEY).isNot(old).isMaster().hasKey(KEY));

        assertThat(cluster).masterOf(KEY).isNot(old);
        assertThatExceptionOfType(AwaitTimeoutException.class)
                .isThrownBy(() -> cluster.await()
                        .atMost(Duration.ofMillis(50))
                        .untilAsserted(() -> assertThat(old).isMaster()))
                .withMessageContaining("to be running, but it is down")
                .withMessageContaining("Timed out after 50ms")
                .withCauseInstanceOf(AssertionError.class);
    }

    @Test
    void shouldCollectFailuresWhenSoft(
            EmbeddedCluster cluster, @Master(KEY) ClusterNode master, @Replica(KEY) ClusterNode replica) {
        ClusterSoftAssertions softly = new ClusterSoftAssertions();
        softly.assertThat(cluster).hasConverged().hasMasters(7).hasReplicas(8);
        softly.assertThat(cluster).masterOf(KEY).isNot(master).isReplica().isRunning();
        softly.assertThat(replica).isMaster();
        softly.assertThat("pen").isEqualTo("book");

        assertThat(softly.errorsCollected()).hasSize(6);
        assertThatExceptionOfType(MultipleFailuresError.class)
                .isThrownBy(softly::assertAll)
                .withMessageContainingAll(
                        "7 masters", "8 replicas", "a node other than", "to be a replica", "\"book\"");
    }

    @Tag("slow")
    @Test
    @RedisCluster(masters = 1)
    void shouldFailWhenASlotIsUnassigned(EmbeddedCluster cluster) {
        int slot = EmbeddedCluster.slotOf(KEY);
        cluster.node(0).execute("CLUSTER", "DELSLOTS", Integer.toString(slot));

        assertThatExceptionOfType(AssertionError.class)
                .isThrownBy(() -> assertThat(cluster).masterOf(KEY).isMaster())
                .withMessageContaining("master of \"cart:42\"");
        ClusterSoftAssertions softly = new ClusterSoftAssertions();
        softly.assertThat(cluster).masterOf(KEY).isMaster();
        assertThat(softly.errorsCollected()).hasSize(1);
    }

    @Test
    @RedisStandalone(replicas = 1)
    void shouldSupportStandaloneDeployments(EmbeddedRedis redis) {
        redis.await().replicated();
        assertThat(redis).hasReplicated().hasNoFaults().hasMasters(1).hasReplicas(1);
        assertThat(redis.node(1)).isReplicaOf(redis.initialMaster());
    }
}
