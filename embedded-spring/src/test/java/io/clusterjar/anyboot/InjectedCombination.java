package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisDeployment;
import io.clusterjar.anyboot.IsolationTest.Combination;
import io.clusterjar.anyboot.IsolationTest.Topology;
import io.clusterjar.anyboot.TestSequence.Client;
import io.clusterjar.anyboot.TestSequence.Feature;
import io.clusterjar.junit5.RedisClusterExtension;
import io.clusterjar.junit5.RedisSentinelExtension;
import io.clusterjar.junit5.RedisStandaloneExtension;
import io.lettuce.core.RedisClient;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

/** Tests of a JUnit class whose client is injected into {@code @BeforeAll}. */
record InjectedCombination(Class<? extends Case> testClass, Topology topology) implements Combination {
    abstract static class Case {
        @RegisterExtension
        static Extension extension;

        static TestSequence sequence;
        static int tests;
        static Client client;

        static IntStream numbers() {
            return IntStream.range(0, tests);
        }

        @ParameterizedTest
        @MethodSource("numbers")
        void test(int number, RedisDeployment redis) {
            sequence.runNext(redis, client);
        }

        static void subscribe(StatefulRedisPubSubConnection<String, String> connection) {
            connection.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(String channel, String message) {
                    sequence.received.add(message);
                }
            });
            connection.sync().subscribe(TestSequence.CHANNEL);
        }
    }

    static class JedisConnection extends Case {
        @BeforeAll
        static void connect(Jedis jedis) {
            client = new Client(jedis::get, jedis::set, Set.of());
        }
    }

    static class JedisPool extends Case {
        @BeforeAll
        static void connect(UnifiedJedis jedis) {
            client = new Client(jedis::get, jedis::set, Set.of(Feature.THREAD_SAFE));
        }
    }

    static class Lettuce extends Case {
        @BeforeAll
        static void connect(RedisClient lettuce) {
            var commands = lettuce.connect().sync();
            subscribe(lettuce.connectPubSub());
            client = new Client(commands::get, commands::set, Set.of(Feature.SUBSCRIPTION, Feature.THREAD_SAFE));
        }
    }

    static class LettuceCluster extends Case {
        @BeforeAll
        static void connect(RedisClusterClient lettuce) {
            var commands = lettuce.connect().sync();
            subscribe(lettuce.connectPubSub());
            client = new Client(commands::get, commands::set, Set.of(Feature.SUBSCRIPTION, Feature.THREAD_SAFE));
        }
    }

    static class LettuceMasterReplica extends Case {
        @BeforeAll
        static void connect(StatefulRedisMasterReplicaConnection<String, String> connection) {
            client = new Client(connection.sync()::get, connection.sync()::set, Set.of(Feature.THREAD_SAFE));
        }
    }

    static class Redisson extends Case {
        @BeforeAll
        static void connect(RedissonClient redisson) {
            redisson.getTopic(TestSequence.CHANNEL, StringCodec.INSTANCE)
                    .addListener(String.class, (channel, message) -> sequence.received.add(message));
            client = new Client(
                    key -> redisson.<String>getBucket(key, StringCodec.INSTANCE).get(),
                    (key, value) ->
                            redisson.getBucket(key, StringCodec.INSTANCE).set(value),
                    Set.of(Feature.SUBSCRIPTION, Feature.THREAD_SAFE));
        }
    }

    static List<Combination> all() {
        List<Combination> all = new ArrayList<>();
        for (Topology topology : Topology.values()) {
            all.add(new InjectedCombination(
                    topology == Topology.CLUSTER ? LettuceCluster.class : Lettuce.class, topology));
            all.add(new InjectedCombination(Redisson.class, topology));
            all.add(new InjectedCombination(JedisPool.class, topology));
            if (topology != Topology.CLUSTER) {
                all.add(new InjectedCombination(JedisConnection.class, topology));
            }
        }
        all.add(new InjectedCombination(LettuceMasterReplica.class, Topology.SENTINEL));
        return all;
    }

    @Override
    public void run(TestSequence sequence, int tests) {
        Case.sequence = sequence;
        Case.tests = tests;
        Case.extension = switch (topology) {
            case STANDALONE ->
                RedisStandaloneExtension.builder().password("secret").build();
            case MANAGED ->
                RedisStandaloneExtension.builder()
                        .replicas(1)
                        .customize(new SpringCombination.Managed())
                        .build();
            case SENTINEL -> RedisSentinelExtension.builder().password("secret").build();
            case CLUSTER -> RedisClusterExtension.builder().replicas(1).build();
        };
        assertThat(Cases.failures(testClass)).isEmpty();
    }
}
