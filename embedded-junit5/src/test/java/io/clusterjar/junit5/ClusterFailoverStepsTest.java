package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Journal;
import io.clusterjar.RequestPattern;
import io.lettuce.core.cluster.RedisClusterClient;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RBucket;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.UnifiedJedis;

/** The failover test of the README, without retries, when a client refreshes its topology in a given step. */
@RedisCluster(masters = 3, replicas = 1)
class ClusterFailoverStepsTest {
    private static final String KEY = "cart:42";

    enum Step {
        CRASHED,
        PFAIL,
        FAIL,
        /** Only the winner knows of its election: its announcements are held back. */
        ELECTED
    }

    private EmbeddedCluster cluster;
    private ClusterNode master;

    @BeforeEach
    void findMaster(EmbeddedCluster deployment) {
        cluster = deployment;
        master = cluster.masterOf(KEY);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldReadWithLettuceWhenItRefreshedDuring(Step step, RedisClusterClient client) {
        try (var connection = client.connect()) {
            connection.sync().set(KEY, "book");
            failOver(step, client::refreshPartitions);
            assertThat(connection.sync().get(KEY)).isEqualTo("book");
        }
    }

    /** Jedis refreshes its topology only when a command fails. */
    @ParameterizedTest
    @EnumSource(names = {"CRASHED", "ELECTED"})
    void shouldReadWithJedisWhenTheFailoverStoppedAt(Step step, UnifiedJedis jedis) {
        jedis.set(KEY, "book");
        failOver(step, () -> {});
        assertThat(jedis.get(KEY)).isEqualTo("book");
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void shouldReadAndWriteWithRedissonWhenItRefreshedDuring(Step step, RedissonClient redisson) {
        RBucket<String> bucket = redisson.getBucket(KEY, StringCodec.INSTANCE);
        bucket.set("book");
        failOver(step, this::awaitTopologyRefresh);
        cluster.network().heal(); // Redisson queries only the masters that it knows, so the announcement must reach one
        assertThat(bucket.get()).isEqualTo("book");
        assertThat(bucket.getAndSet("pen")).isEqualTo("book");
    }

    /** Refreshes do not overlap, so the second request shows that the first refresh is complete. */
    private void awaitTopologyRefresh() {
        try (Journal journal = cluster.journal()) {
            journal.clear();
            RequestPattern refresh = RequestPattern.command("CLUSTER");
            cluster.await()
                    .until(
                            "two topology requests",
                            () -> journal.requests(refresh).size() >= 2);
        }
    }

    private void failOver(Step step, Runnable refresh) {
        ClusterNode replica = cluster.replicasOf(master).get(0);
        List<ClusterNode> others =
                cluster.nodes().stream().filter(node -> node != master).toList();
        cluster.await().replicated();
        cluster.clock().freeze();
        master.crash();
        BooleanSupplier reached = switch (step) {
            case CRASHED -> () -> true;
            case PFAIL -> () -> others.stream().anyMatch(node -> node.suspects(master));
            case FAIL, ELECTED -> () -> others.stream().allMatch(node -> node.seesFailed(master));
        };
        assertThat(cluster.clock().advanceUntil(reached, Duration.ofMinutes(1))).isTrue();
        if (step == Step.ELECTED) {
            cluster.network()
                    .messages(BusMessageType.PING, BusMessageType.PONG)
                    .from(replica)
                    .hold();
            cluster.await().fastForward().node(replica).isMaster();
        }
        refresh.run();
        cluster.await().fastForward().masterOf(KEY).isNot(master);
    }
}
