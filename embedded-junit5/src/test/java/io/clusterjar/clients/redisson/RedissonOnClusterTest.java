package io.clusterjar.clients.redisson;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.redisson.api.RedissonClient;
import org.redisson.config.ReadMode;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("slow")
class RedissonOnClusterTest
        implements LockCases,
                SynchronizerCases,
                MapCases,
                QueueCases,
                CounterAndSetCases,
                MessagingCases,
                ServiceCases {
    private EmbeddedCluster cluster;
    private RedissonClient redisson;

    @BeforeAll
    void start() {
        cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
        redisson = RedissonClients.of(cluster, Duration.ofMillis(1_500), ReadMode.MASTER);
    }

    @AfterAll
    void close() {
        if (redisson != null) {
            redisson.shutdown(0, 2, TimeUnit.SECONDS);
        }
        cluster.close();
    }

    @Override
    public RedissonClient redisson() {
        return redisson;
    }

    @Override
    public RedisDeployment redis() {
        return cluster;
    }
}
