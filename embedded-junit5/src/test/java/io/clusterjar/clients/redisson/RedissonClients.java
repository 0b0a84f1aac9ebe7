package io.clusterjar.clients.redisson;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.ReadMode;

/** Creates Redisson clients. Their watchdog renews a lock three times per watchdog timeout. */
final class RedissonClients {
    private static final int SCAN_INTERVAL_MS = 100;
    /** A long timeout for busy machines, because Redisson does not retry a command that may have been executed. */
    private static final int TIMEOUT_MS = 30_000;

    private RedissonClients() {}

    /** Creates a client. {@code readMode} applies only to clusters. */
    static RedissonClient of(RedisDeployment redis, Duration watchdogTimeout, ReadMode readMode) {
        Config config = new Config();
        config.setLockWatchdogTimeout(watchdogTimeout.toMillis());
        String address = "redis://" + redis.addresses().get(0);
        if (redis instanceof EmbeddedCluster) {
            config.useClusterServers()
                    .addNodeAddress(address)
                    .setReadMode(readMode)
                    .setScanInterval(SCAN_INTERVAL_MS)
                    .setTimeout(TIMEOUT_MS)
                    .setMasterConnectionMinimumIdleSize(1)
                    .setSlaveConnectionMinimumIdleSize(1);
        } else {
            config.useSingleServer().setAddress(address).setTimeout(TIMEOUT_MS).setConnectionMinimumIdleSize(1);
        }
        return Redisson.create(config);
    }
}
