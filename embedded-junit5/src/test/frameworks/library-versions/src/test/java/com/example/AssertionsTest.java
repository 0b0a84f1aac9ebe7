package com.example;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.assertj.ClusterAssertions;
import io.clusterjar.assertj.ClusterSoftAssertions;
import io.clusterjar.junit5.RedisCluster;
import org.junit.jupiter.api.Test;

@RedisCluster
class AssertionsTest {
    @Test
    void shouldDescribeTheDeploymentWhenAnAssertionFails(EmbeddedCluster cluster) {
        ClusterAssertions.assertThat(cluster).isClusterOk();

        assertThatThrownBy(() -> ClusterAssertions.assertThat(cluster.node(0)).isDown())
                .hasMessageContainingAll("node-1", "node-3");
    }

    @Test
    void shouldCollectSoftAssertions(EmbeddedCluster cluster) {
        ClusterSoftAssertions softly = new ClusterSoftAssertions();
        softly.assertThat(cluster).masterOf("cart").isReplica().hasKey("cart");

        assertThatThrownBy(softly::assertAll).hasMessageContaining("2 failures");
    }
}
