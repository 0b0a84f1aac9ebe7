package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.SentinelNode;
import io.clusterjar.frameworks.MasterSuccessor;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.redisson.api.RBucket;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.RedisSentinelClient;

/**
 * The failover test of the README for Sentinel, without retries. The clock stays frozen at the end, when only the
 * leader knows the new master.
 */
@RedisSentinel(
        masters = {"orders", "carts"},
        replicas = 1)
@Tag("slow")
class SentinelFailoverStepsTest {
    private static final String NAME = "orders";
    private static final Pattern PROCESSED = Pattern.compile("total_commands_processed:(\\d+)");
    private static final int COMMANDS_OF_TWO_LOOKUPS = 10;

    enum Step {
        CRASHED,
        SUBJECTIVELY_DOWN,
        OBJECTIVELY_DOWN,
        PROMOTED
    }

    private EmbeddedSentinel redis;
    private ClusterNode master;

    @BeforeEach
    void findMaster(EmbeddedSentinel deployment) {
        redis = deployment;
        master = redis.masterNamed(NAME);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReadWithLettuceWhenItReconnectedDuring(Step step, StatefulRedisConnection<String, String> lettuce) {
        lettuce.sync().set("k", "book");
        failOver(step, step == Step.PROMOTED ? () -> {} : this::awaitSentinelQueries);
        assertThat(lettuce.sync().get("k")).isEqualTo("book");
    }

    @Test
    void shouldReadWithLettuceMasterReplicaWhenItHasNotRefreshedYet(
            StatefulRedisMasterReplicaConnection<String, String> lettuce) {
        lettuce.sync().set("k", "book");
        failOver(Step.PROMOTED, () -> {});
        assertThat(lettuce.sync().get("k")).isEqualTo("book");
    }

    @Test
    void shouldSkipTheRefreshOfLettuceWhenTheMasterIsDown(StatefulRedisConnection<String, String> lettuce) {
        ClientResources resources = lettuce.getResources();
        SentinelNode sentinel = redis.sentinel(0);
        RedisURI uri = RedisURI.Builder.sentinel(sentinel.host(), sentinel.port(), NAME)
                .build();
        try (var client = new LettuceSentinelClient(resources, uri, new MasterSuccessor(redis, NAME, null))) {
            client.connectMasterReplica();
            redis.clock().freeze();
            master.crash();
            var skipped = client.connectSentinelAsync(io.lettuce.core.codec.StringCodec.UTF8, uri);
            redis.await().fastForward().masterNamed(NAME).isNot(master);
            var later = client.connectSentinelAsync(io.lettuce.core.codec.StringCodec.UTF8, uri);

            assertThat(later.join().sync().ping()).isEqualTo("PONG");
            assertThat(skipped).isNotDone();
        }
    }

    /** Jedis learns of a failover only from {@code +switch-master}, so the earlier steps make no difference. */
    @Test
    void shouldReadWithJedisWhenNoSentinelHasAnnouncedTheSwitch(
            RedisSentinelClient jedis, @View("zone") RedisSentinelClient throughView) {
        jedis.set("k", "book");
        throughView.ping();
        failOver(Step.PROMOTED, () -> {});
        assertThat(jedis.get("k")).isEqualTo("book");
        assertThat(throughView.set("k", "pen")).isEqualTo("OK");
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void shouldReadWithRedissonWhenItRefreshedDuring(Step step, RedissonClient redisson) {
        RBucket<String> bucket = redisson.getBucket("k", StringCodec.INSTANCE);
        bucket.set("book");
        failOver(step, this::awaitSentinelQueries);
        assertThat(bucket.get()).isEqualTo("book");
        assertThat(bucket.getAndSet("pen")).isEqualTo("book");
    }

    @Test
    void shouldRedirectOnlyWhenTheCrashedMasterOfThatNameHasASuccessor() {
        MasterSuccessor successor = new MasterSuccessor(redis, NAME, null);
        ClusterNode other = redis.masterNamed("carts");
        redis.clock().freeze();
        master.crash();
        other.crash();
        assertThat(successor.resolve(master.port())).isEqualTo(master.port());

        ClusterNode next = redis.await().fastForward().masterNamed(NAME).isNot(master);
        assertThat(successor.resolve(master.port())).isEqualTo(next.port());
        assertThat(successor.resolve(other.port())).isEqualTo(other.port());

        master.restart();
        assertThat(successor.resolve(master.port())).isEqualTo(master.port());
    }

    /** Waits for more commands than one lookup needs. While the clock is frozen, the sentinels send none themselves. */
    private void awaitSentinelQueries() {
        long before = sentinelCommands();
        long[] polls = {0};
        redis.await().until("the client queries the sentinels", () -> {
            polls[0] += redis.sentinels().size(); // each INFO of this test is counted too
            return sentinelCommands() - before - polls[0] >= COMMANDS_OF_TWO_LOOKUPS;
        });
    }

    private long sentinelCommands() {
        return redis.sentinels().stream()
                .map(sentinel -> PROCESSED.matcher(String.valueOf(sentinel.execute("INFO", "stats"))))
                .mapToLong(matcher -> Long.parseLong(
                        matcher.results().findFirst().orElseThrow().group(1)))
                .sum();
    }

    private void failOver(Step step, Runnable refresh) {
        redis.await().replicated();
        redis.clock().freeze();
        master.crash();
        BooleanSupplier reached = switch (step) {
            case CRASHED -> () -> true;
            case SUBJECTIVELY_DOWN -> any(sentinel -> sentinel.suspects(master));
            case OBJECTIVELY_DOWN -> any(sentinel -> sentinel.seesDown(NAME));
            case PROMOTED -> () -> redis.masterNamed(NAME) != master;
        };
        assertThat(redis.clock().advanceUntil(reached, Duration.ofMinutes(10))).isTrue();
        refresh.run();
        redis.await().fastForward().masterNamed(NAME).isNot(master);
    }

    private BooleanSupplier any(Predicate<SentinelNode> condition) {
        return () -> redis.sentinels().stream().anyMatch(condition);
    }
}
