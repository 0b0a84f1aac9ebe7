package io.clusterjar.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.clusterjar.Chaos;
import io.clusterjar.ChaosSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.junit5.RedisChaos;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisStandalone;
import io.clusterjar.simulation.plan.FaultMix;
import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.api.RAtomicLong;
import org.redisson.api.RedissonClient;

/** Runs the examples of the chaos guide. */
class ChaosGuideTest {
    @Tag("slow")
    @Test
    @RedisCluster(replicas = 1)
    void shouldRecoverWhenAMixHasEnded(EmbeddedCluster cluster, RedisAdvancedClusterCommands<String, String> lettuce) {
        ChaosSpec spec = ChaosSpec.of(FaultMix.standard())
                .seed(7)
                .duration(Duration.ofMinutes(1))
                .speed(100);
        try (Chaos chaos = cluster.chaos(spec)) {
            while (chaos.isActive()) {
                try {
                    lettuce.incr("visits");
                } catch (RedisException e) {
                    // expected while a fault is active
                }
            }
        }
        cluster.await().fastForward().converged();
        cluster.await().untilAsserted(() -> assertEquals("OK", lettuce.set("cart:42", "book")));
    }

    @Test
    @RedisStandalone
    @RedisChaos(faults = "@0s+3s slice all rest maxBytes=2 oneWay=true; @1s+1s pause node-1", speed = 10)
    void shouldCountEveryVisitWhenRepliesAreSlow(EmbeddedRedis redis, RedissonClient redisson) {
        RAtomicLong visits = redisson.getAtomicLong("visits");
        long sent = 0;
        while (redis.chaos().isActive()) {
            assertEquals(++sent, visits.incrementAndGet());
        }
    }
}
