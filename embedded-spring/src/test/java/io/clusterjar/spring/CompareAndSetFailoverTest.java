package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Runs Spring Data's conditional writes, which need a version later than Redis 7.2, through a master crash. */
@SpringBootTest(classes = SampleApplication.class)
@EmbeddedRedisCluster(
        masters = 3,
        replicas = 1,
        clientDefaults = ClientDefaults.FAST_FAILOVER,
        version = ServerVersion.REDIS_8_8)
@Tag("slow")
class CompareAndSetFailoverTest {
    private static final String KEY = "order:42";

    @Autowired
    private StringRedisTemplate redis;

    @Autowired
    private EmbeddedCluster cluster;

    @Test
    void shouldCompareWithTheReplicatedValueWhenAMasterCrashes() {
        redis.opsForValue().set(KEY, "new");
        assertThat(redis.opsForValue().compareAndSet(KEY, "new", "paid")).isTrue();
        cluster.await().replicated();
        ClusterNode old = cluster.masterOf(KEY);

        old.crash();
        cluster.await().fastForward().masterOf(KEY).isNot(old);
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .ignoreExceptionsInstanceOf(DataAccessException.class)
                .until(() -> "paid".equals(redis.opsForValue().get(KEY)));

        assertThat(redis.opsForValue().compareAndSet(KEY, "new", "cancelled")).isFalse();
        assertThat(redis.opsForValue().compareAndSet(KEY, "paid", "shipped")).isTrue();
        assertThat(redis.compareAndDelete(KEY, "paid")).isFalse();
        assertThat(redis.compareAndDelete(KEY, "shipped")).isTrue();
    }
}
