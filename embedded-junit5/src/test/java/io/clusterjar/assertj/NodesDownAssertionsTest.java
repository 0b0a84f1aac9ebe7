package io.clusterjar.assertj;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import org.junit.jupiter.api.Test;

/** Verifies that assertions do not pass merely because there is nothing to check. */
class NodesDownAssertionsTest {
    @Test
    void shouldFailWhenAllNodesAreDown() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            redis.nodes().forEach(ClusterNode::crash);

            assertThatThrownBy(new RedisAssert(redis)::hasReplicated).hasMessageContaining("all are down or paused");
            assertThatThrownBy(() -> new NodeAssert(redis.initialMaster()).hasKeyCount(0))
                    .hasMessageContaining("but it is down");
        }
    }

    @Test
    void shouldFailWhenFailoverIsPending() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).startStepped(1)) {
            cluster.node(0).pause();

            assertThatThrownBy(new ClusterAssert(cluster)::hasConverged).isInstanceOf(AssertionError.class);
        }
    }

    @Test
    void shouldRefuseNodeWhenItBelongsToAnotherDeployment() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);
                EmbeddedRedis other = EmbeddedRedis.builder().startStepped(1)) {
            assertThatThrownBy(() -> new JournalAssert(redis.journal()).node(other.initialMaster()))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
