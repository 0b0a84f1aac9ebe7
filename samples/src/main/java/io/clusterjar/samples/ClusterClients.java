package io.clusterjar.samples;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Creates Jedis cluster clients. */
final class ClusterClients {
    private static final int SOCKET_TIMEOUT_MS = 2000;
    private static final int MAX_ATTEMPTS = 5;
    private static final Duration MAX_RETRY_DURATION = Duration.ofSeconds(1);

    private ClusterClients() {}

    /** Returns a client that retries and follows redirects, as an application's client does. */
    static RedisClusterClient withRetries(List<String> addresses) {
        Set<HostAndPort> nodes = addresses.stream().map(HostAndPort::from).collect(Collectors.toUnmodifiableSet());
        return RedisClusterClient.builder()
                .nodes(nodes)
                .maxAttempts(MAX_ATTEMPTS)
                .maxTotalRetriesDuration(MAX_RETRY_DURATION)
                .clientConfig(DefaultJedisClientConfig.builder()
                        .timeoutMillis(SOCKET_TIMEOUT_MS)
                        .build())
                .build();
    }
}
