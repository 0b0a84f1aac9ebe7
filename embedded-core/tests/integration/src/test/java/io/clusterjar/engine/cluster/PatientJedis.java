package io.clusterjar.engine.cluster;

import io.clusterjar.EmbeddedCluster;
import java.time.Duration;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/** A cluster client that tolerates a stalled JVM, and still follows a failover quickly. */
@SuppressWarnings("deprecation") // most applications still use JedisCluster
final class PatientJedis {
    private static final int TIMEOUT_MS = 60_000;

    /** Jedis divides the retry time among the attempts. With its defaults, one backoff would take up to 25 s. */
    private static final int MAX_ATTEMPTS = 50;

    private PatientJedis() {}

    static JedisCluster connect(EmbeddedCluster cluster) {
        return new JedisCluster(
                Set.of(new HostAndPort(cluster.node(0).host(), cluster.node(0).port())),
                DefaultJedisClientConfig.builder().timeoutMillis(TIMEOUT_MS).build(),
                MAX_ATTEMPTS,
                Duration.ofMillis(TIMEOUT_MS));
    }
}
