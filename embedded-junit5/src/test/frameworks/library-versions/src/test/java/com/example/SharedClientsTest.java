package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.junit5.RedisCluster;
import io.clusterjar.junit5.RedisSentinel;
import io.lettuce.core.cluster.api.sync.RedisAdvancedClusterCommands;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInstance;
import org.redisson.api.RedissonClient;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.UnifiedJedis;

/** Uses clients from {@code @BeforeAll} after a failover in the previous test. */
class SharedClientsTest {
    private static final Logger RECOVERY_LOG = Logger.getLogger("io.clusterjar.frameworks.recovery.ClientRecovery");

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class Case {
        final List<Consumer<String>> writers = new ArrayList<>();
        final List<String> warnings = new ArrayList<>();

        @BeforeAll
        void connect(UnifiedJedis jedis, RedissonClient redisson) {
            RECOVERY_LOG.setFilter(entry -> warnings.add(entry.getMessage()));
            writers.add(key -> jedis.set(key, "book"));
            writers.add(key -> redisson.getAtomicLong(key).set(1));
        }

        @RepeatedTest(3)
        void shouldWriteAtTheFirstAttempt(RedisDeployment redis) {
            assertThat(warnings).isEmpty();
            writers.forEach(writer -> writer.accept("mymaster"));
            redis.await().replicated();
            ClusterNode master = redis.findMasterOf("mymaster").orElseThrow();
            master.crash(CrashMode.POWER_LOSS);
            redis.await().fastForward().masterOf("mymaster").isNot(master);
        }
    }

    @Nested
    @RedisSentinel(password = "secret")
    class WithSentinel extends Case {
        @BeforeAll
        void connectOthers(Jedis jedis, StatefulRedisMasterReplicaConnection<String, String> lettuce) {
            writers.add(key -> jedis.set(key, "book"));
            writers.add(key -> lettuce.sync().set(key, "book"));
        }
    }

    @Nested
    @RedisCluster(replicas = 1)
    class InACluster extends Case {
        @BeforeAll
        void connectOthers(RedisAdvancedClusterCommands<String, String> lettuce) {
            writers.add(key -> lettuce.set(key, "book"));
        }
    }
}
