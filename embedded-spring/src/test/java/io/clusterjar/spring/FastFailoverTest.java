package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The failover test of the README, without retries, with {@link ClientDefaults#FAST_FAILOVER}. */
@Tag("slow")
class FastFailoverTest {
    private static final String KEY = "cart:42";

    enum Step {
        CRASHED,
        PFAIL,
        FAIL,
        ELECTED
    }

    @Nested
    @SpringBootTest(classes = SampleApplication.class, properties = "spring.application.name=fast-failover")
    @EmbeddedRedisCluster(
            masters = 3,
            replicas = 1,
            clientDefaults = ClientDefaults.FAST_FAILOVER,
            betweenTests = BetweenTests.RESET)
    class InACluster {
        @ParameterizedTest
        @EnumSource
        void shouldReadWhenLettuceRefreshedDuring(
                Step step,
                @Autowired EmbeddedCluster cluster,
                @Autowired StringRedisTemplate redis,
                @Autowired LettuceConnectionFactory factory) {
            ClusterNode master = cluster.masterOf(KEY);
            ClusterNode replica = cluster.replicasOf(master).getFirst();
            List<ClusterNode> others =
                    cluster.nodes().stream().filter(node -> node != master).toList();
            redis.opsForValue().set(KEY, "book");
            cluster.await().replicated();
            cluster.clock().freeze();
            master.crash();
            BooleanSupplier reached = switch (step) {
                case CRASHED -> () -> true;
                case PFAIL -> () -> others.stream().anyMatch(node -> node.suspects(master));
                case FAIL -> () -> others.stream().allMatch(node -> node.seesFailed(master));
                case ELECTED -> replica::isMaster;
            };
            assertThat(cluster.clock().advanceUntil(reached, Duration.ofMinutes(1)))
                    .isTrue();
            ((RedisClusterClient) factory.getRequiredNativeClient()).refreshPartitions();
            cluster.await().fastForward().masterOf(KEY).isNot(master);

            assertThat(redis.opsForValue().get(KEY)).isEqualTo("book");
        }
    }

    @Nested
    @SpringBootTest(classes = SampleApplication.class, properties = "spring.application.name=fast-failover")
    @EmbeddedRedisSentinel(
            replicas = 1,
            clientDefaults = ClientDefaults.FAST_FAILOVER,
            betweenTests = BetweenTests.RESET)
    class WithSentinels {
        @Test
        void shouldReadWhenOnlyTheLeaderKnowsTheNewMaster(
                @Autowired EmbeddedSentinel deployment, @Autowired StringRedisTemplate redis) {
            ClusterNode master = deployment.masterNamed("mymaster");
            redis.opsForValue().set(KEY, "book");
            deployment.await().replicated();
            deployment.clock().freeze();
            master.crash();
            deployment.await().fastForward().masterNamed("mymaster").isNot(master);

            assertThat(redis.opsForValue().get(KEY)).isEqualTo("book");
        }
    }
}
