package io.clusterjar.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.ClientDefaults;
import io.clusterjar.spring.EmbeddedRedisCluster;
import io.clusterjar.spring.EmbeddedRedisSentinel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;

/** Runs the split brain of the Spring tutorial. The repetition uses the clients after a reset. */
@Tag("slow")
class SplitBrainTest {
    @SpringBootTest
    @DirtiesContext
    abstract static class Recipe {
        @Autowired
        StringRedisTemplate redis;

        void loseAWrite(RedisDeployment deployment, ClusterNode master) {
            redis.opsForValue().set("cart:42", "book");
            deployment.await().replicated();
            List<ClusterNode> replicas = deployment.replicasOf(master);
            List<ServerNode> others = new ArrayList<>(deployment.servers()); // includes the sentinels
            others.remove(master);

            Fault partition = deployment.network().partition(List.of(master), others);
            redis.opsForValue().set("cart:42", "pen"); // acknowledged, but never replicated
            deployment
                    .await()
                    .fastForward()
                    .until("a replica is promoted", () -> replicas.stream().anyMatch(ClusterNode::isMaster));

            partition.close();
            deployment.await().fastForward().converged(); // the old master becomes a replica
            deployment
                    .await()
                    .untilAsserted(
                            () -> assertEquals("book", redis.opsForValue().get("cart:42")));
        }
    }

    @Nested
    @EmbeddedRedisCluster(
            replicas = 1,
            betweenTests = BetweenTests.RESET,
            clientDefaults = ClientDefaults.FAST_FAILOVER)
    class OnACluster extends Recipe {
        @RepeatedTest(2)
        void shouldLoseTheWrite(@Autowired EmbeddedCluster cluster) {
            loseAWrite(cluster, cluster.masterOf("cart:42"));

            assertThat(cluster.lostWrites()).hasSize(1);
        }
    }

    @Nested
    @EmbeddedRedisSentinel(betweenTests = BetweenTests.RESET)
    class UnderSentinel extends Recipe {
        @RepeatedTest(2)
        void shouldLoseTheWrite(@Autowired EmbeddedSentinel sentinel) {
            loseAWrite(sentinel, sentinel.masterNamed("mymaster"));

            assertThat(sentinel.lostWrites()).hasSize(1);
        }
    }

    @Nested
    @EmbeddedRedisSentinel(
            replicas = 2,
            betweenTests = BetweenTests.RESET,
            clientDefaults = ClientDefaults.FAST_FAILOVER)
    @TestPropertySource(properties = "spring.data.redis.lettuce.read-from=upstream")
    class UnderSentinelWithReadFrom extends UnderSentinel {}
}
