package io.clusterjar.samples;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Jedis cluster clients with short timeouts. */
final class ClusterClients {
    /** Socket timeout in real time. It can be short because the samples advance cluster time themselves. */
    private static final int SOCKET_TIMEOUT_MS = 200;

    private static final Duration MAX_RETRY_DURATION = Duration.ofSeconds(1);

    private ClusterClients() {}

    /** Returns a client that never retries, so that the output shows every failure. */
    static RedisClusterClient withoutRetries(List<String> addresses) {
        return client(addresses, 1, SOCKET_TIMEOUT_MS);
    }

    /** Returns a client that retries and follows redirects, as an application's client does. */
    static RedisClusterClient withRetries(List<String> addresses) {
        return client(addresses, 5, 10 * SOCKET_TIMEOUT_MS);
    }

    private static RedisClusterClient client(List<String> addresses, int attempts, int timeoutMs) {
        Set<HostAndPort> nodes = addresses.stream().map(HostAndPort::from).collect(Collectors.toUnmodifiableSet());
        return RedisClusterClient.builder()
                .nodes(nodes)
                .maxAttempts(attempts)
                .maxTotalRetriesDuration(MAX_RETRY_DURATION)
                .clientConfig(DefaultJedisClientConfig.builder()
                        .timeoutMillis(timeoutMs)
                        .build())
                .build();
    }
}
