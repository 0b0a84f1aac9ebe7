package io.clusterjar.junit5;

import io.clusterjar.Tls;
import io.clusterjar.integration.MasterSuccessor;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import javax.net.ssl.SSLParameters;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.providers.SentineledConnectionProvider;

/**
 * Clients of Jedis, 4 to 8. The older have no {@code RedisClusterClient} and {@code RedisClient}, the newer no
 * {@code JedisPooled}; each is touched only where it is there.
 */
final class JedisClients implements ClientLibrary {
    /**
     * How long an answer is waited for, as by Jedis itself. On a busy machine a healthy node may stand still for a
     * second, and who asks again may count twice; a node that is paused holds up a request for two or three of these.
     */
    private static final int TIMEOUT_MS = 2_000;

    /** The kernel takes connections for a node that is busy: only one that is cut off lets a client wait. */
    private static final int CONNECT_TIMEOUT_MS = 1_000;

    /** Attempts of a cluster client; from half of them on it renews its slots before each. */
    private static final int ATTEMPTS = 20;

    /** Pauses between attempts are parts of this: what is asked of a crashed node without successor fails in some 2 s. */
    private static final Duration ATTEMPTS_LAST = Duration.ofSeconds(10);

    private static final int CONNECTIONS = 64;
    private static final String PACKAGE = "redis.clients.jedis.";

    @Override
    public Client create(ClientRequest request) {
        String type = request.type().getSimpleName();
        return switch (type) {
            case "JedisCluster" -> OldCluster.create(request);
            case "RedisClusterClient" -> NewCluster.create(request);
            case "RedisClient" -> NewStandalone.create(request);
            case "JedisPooled" -> pooled(request);
            case "JedisSentineled" -> sentineled(request);
            case "RedisSentinelClient" -> NewSentineled.create(request);
            case "Jedis" -> Client.of(new Jedis(first(request), config(request)));
            default -> unified(request);
        };
    }

    private static Client unified(ClientRequest request) {
        if (request.asksSentinels()) {
            return isThere("RedisSentinelClient") ? NewSentineled.create(request) : sentineled(request);
        }
        if (request.cluster()) {
            return isThere("RedisClusterClient") ? NewCluster.create(request) : OldCluster.create(request);
        }
        return isThere("RedisClient") ? NewStandalone.create(request) : pooled(request);
    }

    private static boolean isThere(String name) {
        try {
            Class.forName(PACKAGE + name, false, Jedis.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    /** By reflection, because the Jedis that this is compiled with has it no more. */
    private static Client pooled(ClientRequest request) {
        try {
            Object client = Class.forName(PACKAGE + "JedisPooled", true, Jedis.class.getClassLoader())
                    .getConstructor(HostAndPort.class, JedisClientConfig.class)
                    .newInstance(first(request), config(request));
            return Client.of((AutoCloseable) client);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("JedisPooled could not be made", e);
        }
    }

    /** By reflection, because the Jedis that this is compiled with has it no more. */
    private static Client sentineled(ClientRequest request) {
        try {
            Object client = Class.forName(PACKAGE + "JedisSentineled", true, Jedis.class.getClassLoader())
                    .getConstructor(SentineledConnectionProvider.class)
                    .newInstance(SentinelProvider.create(request));
            return Client.of((AutoCloseable) client);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("JedisSentineled could not be made", e);
        }
    }

    private static HostAndPort first(ClientRequest request) {
        return new HostAndPort(request.firstHost(), request.firstPort());
    }

    private static Set<HostAndPort> all(ClientRequest request) {
        Set<HostAndPort> nodes = new LinkedHashSet<>();
        for (String address : request.addresses()) {
            nodes.add(new HostAndPort(ClientRequest.hostOf(address), ClientRequest.portOf(address)));
        }
        return nodes;
    }

    private static JedisClientConfig config(ClientRequest request) {
        return configBuilder(request, request.password()).build();
    }

    /** Sentinels have a password of their own, if any. */
    private static JedisClientConfig sentinelConfig(ClientRequest request) {
        return configBuilder(request, request.sentinelPassword()).build();
    }

    private static DefaultJedisClientConfig.Builder configBuilder(ClientRequest request, String password) {
        DefaultJedisClientConfig.Builder builder = DefaultJedisClientConfig.builder()
                .connectionTimeoutMillis(CONNECT_TIMEOUT_MS)
                .socketTimeoutMillis(TIMEOUT_MS);
        if (!password.isEmpty()) {
            builder.password(password);
        }
        Tls tls = request.tls();
        if (tls != null) {
            secure(builder, tls, request.verifiesHostName());
        }
        return builder;
    }

    @SuppressWarnings("deprecation") // Older versions know no other way.
    private static void secure(DefaultJedisClientConfig.Builder builder, Tls tls, boolean verifiesHostName) {
        SSLParameters checked = new SSLParameters();
        checked.setEndpointIdentificationAlgorithm(verifiesHostName ? "HTTPS" : "");
        builder.ssl(true).sslSocketFactory(tls.sslContext().getSocketFactory()).sslParameters(checked);
    }

    private static ConnectionPoolConfig pool() {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(CONNECTIONS);
        pool.setJmxEnabled(false);
        return pool;
    }

    private static final class OldCluster {
        @SuppressWarnings("deprecation")
        static Client create(ClientRequest request) {
            return Client.of(new JedisCluster(
                    new RotatingSet<>(all(request)), config(request), ATTEMPTS, ATTEMPTS_LAST, pool()));
        }
    }

    private static final class NewCluster {
        static Client create(ClientRequest request) {
            RedisClusterClient client = RedisClusterClient.builder()
                    .nodes(new RotatingSet<>(all(request)))
                    .clientConfig(config(request))
                    .maxAttempts(ATTEMPTS)
                    .maxTotalRetriesDuration(ATTEMPTS_LAST)
                    .poolConfig(pool())
                    .build();
            return Client.of(client);
        }
    }

    /** A class of its own, because Jedis 4 has no Sentinel provider. */
    private static final class SentinelProvider {
        static SentineledConnectionProvider create(ClientRequest request) {
            MasterSuccessor successor = Objects.requireNonNull(request.successor());
            JedisClientConfig config = configBuilder(request, request.password())
                    .hostAndPortMapper(
                            address -> new HostAndPort(address.getHost(), successor.resolve(address.getPort())))
                    .build();
            return new JedisSentinelProvider(
                    request.master(), config, pool(), all(request), sentinelConfig(request), successor);
        }
    }

    private static final class NewSentineled {
        static Client create(ClientRequest request) {
            return Client.of(RedisSentinelClient.builder()
                    .masterName(request.master())
                    .sentinels(all(request))
                    .clientConfig(config(request))
                    .connectionProvider(SentinelProvider.create(request))
                    .build());
        }
    }

    private static final class NewStandalone {
        static Client create(ClientRequest request) {
            RedisClient client = RedisClient.builder()
                    .hostAndPort(first(request))
                    .clientConfig(config(request))
                    .poolConfig(pool())
                    .build();
            return Client.of(client);
        }
    }
}
