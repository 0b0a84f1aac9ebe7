package io.clusterjar.engine.sentinel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.RedisErrorException;
import io.clusterjar.SentinelNode;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SentinelFaultsTest {
    private static final Duration DOWN_AFTER = Duration.ofSeconds(5);

    private final EmbeddedSentinel redis = EmbeddedSentinel.builder()
            .replicas(2)
            .downAfter(DOWN_AFTER)
            .failoverTimeout(Duration.ofSeconds(10))
            .config("min-replicas-to-write", "1")
            .startStepped(1);
    private final ClusterNode master = redis.masterNamed("mymaster");

    @AfterEach
    void close() {
        redis.close();
    }

    @Test
    void shouldRefuseWritesWhenAnIsolatedMasterHasBeenReplaced() {
        Fault isolation = redis.network().isolate(master);
        ClusterNode next = redis.await().fastForward().masterNamed("mymaster").isNot(master);
        redis.clock().advance(Duration.ofSeconds(11)); // min-replicas-max-lag is 10

        assertThat(master.isMaster()).isTrue();
        assertThatThrownBy(() -> master.execute("SET", "k", "lost"))
                .isInstanceOf(RedisErrorException.class)
                .hasMessageContaining("NOREPLICAS Not enough good replicas to write.");
        assertThat(next.execute("SET", "k", "kept")).isEqualTo("OK");

        isolation.close();
        redis.await().fastForward().converged();
        assertThat(master.master()).contains(next);
    }

    @Test
    void shouldNotFailOverWhenMostSentinelsAreLost() {
        SentinelNode survivor = redis.sentinels().get(0);
        redis.sentinels().get(1).crash();
        redis.sentinels().get(2).crash();
        redis.clock().advance(DOWN_AFTER.plusSeconds(2));
        assertThatThrownBy(() -> survivor.execute("SENTINEL", "CKQUORUM", "mymaster"))
                .hasMessageStartingWith("NOQUORUM 1 usable Sentinels.");

        master.crash();
        redis.clock().advance(Duration.ofSeconds(60));
        assertThat(survivor.masterNamed("mymaster")).contains(master);
        assertThat(survivor.suspects(master)).isTrue();
        assertThat(survivor.seesDown("mymaster")).isFalse();

        redis.sentinels().get(1).restart();
        redis.await().fastForward().masterNamed("mymaster").isNot(master);
    }

    @Test
    void shouldKeepTheMasterWhenItsLinkFlaps() {
        for (int i = 0; i < 10; i++) {
            try (Fault cut = redis.network().isolate(master)) {
                assertThat(cut.isActive()).isTrue();
                redis.clock().advance(DOWN_AFTER.minusSeconds(2));
            }
            redis.clock().advance(Duration.ofSeconds(2));
        }

        assertThat(redis.sentinels()).allMatch(sentinel -> sentinel.configEpochOf("mymaster") == 0);
        assertThat(redis.masterNamed("mymaster")).isEqualTo(master);
    }

    /** Real sentinels behave the same way; see the "overtaken" case in {@code SentinelEventsLikeRedisTest}. */
    @Test
    void shouldLeaveNoMasterWhenOneFailoverOvertakesAnother() {
        SentinelNode slow = redis.sentinel(0);
        SentinelNode quick = redis.sentinel(1);
        ClusterNode next = redis.replicas().get(0);
        ClusterNode last = redis.replicas().get(1);
        master.execute("CONFIG", "SET", "replica-priority", "1"); // preferred once it is a replica
        last.execute("CONFIG", "SET", "replica-priority", "0"); // never promoted
        redis.clock().advance(Duration.ofSeconds(11)); // sentinels poll INFO every 10 s

        redis.network().partition(next, last, Cut.BLACKHOLE.on(Plane.REPLICATION)); // stalls the synchronisation
        slow.execute("SENTINEL", "FAILOVER", "mymaster");
        redis.await()
                .fastForward()
                .until("the others know", () -> quick.masterNamed("mymaster").orElseThrow() == next);
        redis.clock().advance(Duration.ofSeconds(1));
        quick.execute("SENTINEL", "FAILOVER", "mymaster"); // back to the old master
        redis.await()
                .fastForward()
                .until(
                        "both are done",
                        () -> redis.sentinels().stream().noneMatch(sentinel -> sentinel.isFailingOver("mymaster")));

        assertThat(quick.masterNamed("mymaster")).contains(master);
        assertThat(slow.masterNamed("mymaster")).contains(next);
        assertThat(slow.configEpochOf("mymaster")).isEqualTo(quick.configEpochOf("mymaster"));
        redis.await()
                .fastForward()
                .until("each demotes the other's", () -> redis.masters().isEmpty());

        redis.network().heal();
        redis.await().fastForward().converged();
    }

    @Test
    void shouldActAgainWhenTiltIsOver() {
        for (SentinelNode sentinel : redis.sentinels()) {
            sentinel.pause(Duration.ofSeconds(3)); // a timer this late triggers TILT
        }
        redis.clock().advance(Duration.ofSeconds(4));
        assertThat(redis.sentinels()).allMatch(SentinelNode::isTilted);

        master.crash();
        redis.clock().advance(Duration.ofSeconds(20));
        assertThat(redis.sentinels())
                .allMatch(sentinel -> sentinel.masterNamed("mymaster").orElseThrow() == master);

        redis.clock().advance(Duration.ofSeconds(10)); // 30 s in total
        assertThat(redis.sentinels()).noneMatch(SentinelNode::isTilted);
        redis.await().fastForward().masterNamed("mymaster").isNot(master);
    }
}
