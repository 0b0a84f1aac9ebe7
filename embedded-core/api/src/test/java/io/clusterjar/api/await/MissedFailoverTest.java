package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.frameworks.DataCleanup;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica that misses a Sentinel failover follows the old master until {@code failover-timeout} has passed. */
class MissedFailoverTest {
    private static EmbeddedSentinelBuilder builder() {
        return EmbeddedSentinel.builder().replicas(2).minReplicasToWrite(1);
    }

    /** Promotes the first replica while the second is paused, and returns the second. */
    private static ClusterNode missFailover(EmbeddedSentinel redis) {
        ClusterNode absent = redis.node(2);
        absent.pause();
        redis.clock().advance(Duration.ofSeconds(1));
        redis.node(0).crash();
        redis.await().fastForward().masterNamed("mymaster").is(redis.node(1));
        redis.clock().advance(Duration.ofSeconds(8));
        absent.resume();
        return absent;
    }

    @Test
    void shouldFollowTheOldMasterUntilTheFailoverTimeoutHasPassed() {
        try (EmbeddedSentinel redis = builder().startStepped(1)) {
            ClusterNode absent = missFailover(redis);

            redis.clock().advance(Duration.ofSeconds(175));
            assertThat(absent.master()).contains(redis.node(0));
            redis.clock().advance(Duration.ofSeconds(15));

            assertThat(absent.master()).contains(redis.node(1));
        }
    }

    @Tag("slow")
    @Test
    void shouldNameTheCauseAndTheRemedyWhenAWaitTimesOut() {
        try (EmbeddedSentinel redis = builder().startStepped(1)) {
            missFailover(redis);

            assertThatThrownBy(() -> redis.await().atMost(Duration.ofSeconds(5)).converged())
                    .isInstanceOf(AwaitTimeoutException.class)
                    .hasMessageContainingAll("missed failover", "failover-timeout", "fastForward()", "NOREPLICAS");
            redis.await().fastForward().converged();

            assertThat(redis.node(1).execute("SET", "k", "v")).isEqualTo("OK");
            assertThat(redis.describe()).doesNotContain("missed failover");
        }
    }

    @Test
    void shouldNotPlayTheFailoverTimeoutWhenCleaningUpBetweenTests() {
        try (EmbeddedSentinel redis = builder().startStepped(1)) {
            ClusterNode absent = missFailover(redis);
            Instant before = redis.clock().now();

            DataCleanup.healAndFlush(redis);

            assertThat(Duration.between(before, redis.clock().now())).isLessThan(Duration.ofSeconds(60));
            assertThat(absent.master()).contains(redis.node(1));
            assertThat(redis.node(1).execute("SET", "k", "v")).isEqualTo("OK");
        }
    }
}
