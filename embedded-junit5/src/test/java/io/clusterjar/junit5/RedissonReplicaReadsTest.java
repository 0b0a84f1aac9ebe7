package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RBucket;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

/** Redisson reads from replicas by default, so a test that reads its own write depends on replication. */
class RedissonReplicaReadsTest {
    private static final int REPETITIONS = 100;

    @Test
    @Tag("slow")
    void shouldReadItsOwnWritesWhenInACluster() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).start()) {
            Config config = new Config();
            config.useClusterServers().addNodeAddress(url(cluster.node(0)));
            assertReadsItsOwnWrites(cluster, config);
        }
    }

    @Tag("slow")
    @Test
    void shouldReadItsOwnWritesWhenAMasterHasAReplica() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            Config config = new Config();
            config.useMasterSlaveServers().setMasterAddress(url(redis.node(0))).addSlaveAddress(url(redis.node(1)));
            assertReadsItsOwnWrites(redis, config);
        }
    }

    private static String url(ClusterNode node) {
        return "redis://" + node.address();
    }

    /** Repeats a write and a read after the start, and then directly after each of as many resets. */
    private static void assertReadsItsOwnWrites(RedisDeployment deployment, Config config) {
        RedissonClient redisson = Redisson.create(config.setCodec(StringCodec.INSTANCE));
        try {
            for (int i = 0; i < 2 * REPETITIONS; i++) {
                if (i >= REPETITIONS) {
                    deployment.reset();
                }
                RBucket<String> bucket = redisson.getBucket("bucket:" + i);
                bucket.set("value");
                assertThat(bucket.get()).isEqualTo("value");
            }
            assertThat(deployment.replicas())
                    .anyMatch(replica -> String.valueOf(replica.execute("INFO", "commandstats"))
                            .contains("cmdstat_get:"));
        } finally {
            redisson.shutdown();
        }
    }
}
