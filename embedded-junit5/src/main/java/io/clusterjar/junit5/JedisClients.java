package io.clusterjar.junit5;

import io.clusterjar.Tls;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.MasterSuccessor;
import io.clusterjar.frameworks.SeedAddress;
import io.clusterjar.frameworks.recovery.JedisRecovery;
import io.clusterjar.junit5.internal.Libraries;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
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
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.providers.SentineledConnectionProvider;

/** Creates Jedis 6 to 8 clients. Version-specific types are loaded only if they are present. */
final class JedisClients implements ClientLibrary {
    /** Jedis' default. With less, a stall on a busy machine could cause a retry that executes a command twice. */
    private static final int TIMEOUT_MS = 2_000;

    /** Can be short, because the kernel accepts connections even while a node is busy. */
    private static final int CONNECT_TIMEOUT_MS = 1_000;

    /** After half of the attempts, a cluster client refreshes its slots before each retry. */
    private static final int ATTEMPTS = 20;

    /** Also scales the backoff: a command for a crashed node without a successor fails after about 2 seconds. */
    private static final Duration MAX_RETRY_DURATION = Duration.ofSeconds(10);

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
            case "Jedis" -> single(request);
            default -> unified(request);
        };
    }

    private static Client single(ClientRequest request) {
        JedisClientConfig config = config(request);
        Jedis jedis = new Jedis(firstAddress(request), config);
        return new Client(jedis, () -> close(jedis), new JedisConnectionRecovery(jedis, config));
    }

    /** Jedis closes its socket, and then throws if a fault has kept it from sending a command. */
    private static void close(Jedis jedis) {
        try {
            jedis.close();
        } catch (JedisConnectionException e) {
            if (jedis.isConnected()) {
                throw e;
            }
        }
    }

    private static Client withPools(AutoCloseable client) {
        return new Client(client, client, new JedisRecovery(client));
    }

    private static Client unified(ClientRequest request) {
        if (request.usesSentinel()) {
            return isPresent("RedisSentinelClient") ? NewSentineled.create(request) : sentineled(request);
        }
        if (request.cluster()) {
            return isPresent("RedisClusterClient") ? NewCluster.create(request) : OldCluster.create(request);
        }
        return isPresent("RedisClient") ? NewStandalone.create(request) : pooled(request);
    }

    private static boolean isPresent(String name) {
        return Libraries.hasClass(Jedis.class, PACKAGE + name);
    }

    private static Client pooled(ClientRequest request) {
        return construct(
                "JedisPooled",
                List.of(HostAndPort.class, JedisClientConfig.class),
                firstAddress(request),
                config(request));
    }

    private static Client sentineled(ClientRequest request) {
        return construct("JedisSentineled", List.of(SentineledConnectionProvider.class), sentinelProvider(request));
    }

    /** Calls a constructor that Jedis 8 has removed. */
    private static Client construct(String type, List<Class<?>> parameters, Object... arguments) {
        try {
            return withPools(Class.forName(PACKAGE + type, true, Jedis.class.getClassLoader())
                    .asSubclass(AutoCloseable.class)
                    .getConstructor(parameters.toArray(Class<?>[]::new))
                    .newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Failed to create " + type, e);
        }
    }

    private static HostAndPort firstAddress(ClientRequest request) {
        return addresses(request).getFirst();
    }

    private static SequencedSet<HostAndPort> addresses(ClientRequest request) {
        SequencedSet<HostAndPort> nodes = new LinkedHashSet<>();
        for (SeedAddress address : request.addresses()) {
            nodes.add(new HostAndPort(address.host(), address.port()));
        }
        return nodes;
    }

    private static JedisClientConfig config(ClientRequest request) {
        return configBuilder(request, request.login()).build();
    }

    private static JedisClientConfig sentinelConfig(ClientRequest request) {
        return configBuilder(request, request.sentinelLogin()).build();
    }

    private static DefaultJedisClientConfig.Builder configBuilder(ClientRequest request, ClientCredentials login) {
        DefaultJedisClientConfig.Builder builder = DefaultJedisClientConfig.builder()
                .connectionTimeoutMillis(CONNECT_TIMEOUT_MS)
                .socketTimeoutMillis(TIMEOUT_MS)
                .user(login.user())
                .password(login.passwordOrNull());
        Tls tls = request.tls();
        if (tls != null) {
            configureTls(builder, tls, request.verifiesHostName());
        }
        return builder;
    }

    @SuppressWarnings("deprecation") // The replacement, SslOptions, accepts no SSLContext.
    private static void configureTls(DefaultJedisClientConfig.Builder builder, Tls tls, boolean verifiesHostName) {
        SSLParameters parameters = new SSLParameters();
        parameters.setEndpointIdentificationAlgorithm(verifiesHostName ? "HTTPS" : "");
        builder.ssl(true).sslSocketFactory(tls.sslContext().getSocketFactory()).sslParameters(parameters);
    }

    private static ConnectionPoolConfig pool() {
        ConnectionPoolConfig pool = new ConnectionPoolConfig();
        pool.setMaxTotal(CONNECTIONS);
        pool.setJmxEnabled(false);
        return pool;
    }

    private static SentineledConnectionProvider sentinelProvider(ClientRequest request) {
        MasterSuccessor successor = Objects.requireNonNull(request.successor());
        JedisClientConfig config = configBuilder(request, request.login())
                .hostAndPortMapper(address -> new HostAndPort(address.getHost(), successor.resolve(address.getPort())))
                .build();
        return new JedisSentinelProvider(
                request.master(), config, pool(), addresses(request), sentinelConfig(request), successor);
    }

    private static final class OldCluster {
        @SuppressWarnings("deprecation")
        static Client create(ClientRequest request) {
            return withPools(new JedisCluster(
                    new RotatingSet<>(addresses(request)), config(request), ATTEMPTS, MAX_RETRY_DURATION, pool()));
        }
    }

    private static final class NewCluster {
        static Client create(ClientRequest request) {
            RedisClusterClient client = RedisClusterClient.builder()
                    .nodes(new RotatingSet<>(addresses(request)))
                    .clientConfig(config(request))
                    .maxAttempts(ATTEMPTS)
                    .maxTotalRetriesDuration(MAX_RETRY_DURATION)
                    .poolConfig(pool())
                    .build();
            return withPools(client);
        }
    }

    private static final class NewSentineled {
        static Client create(ClientRequest request) {
            return withPools(RedisSentinelClient.builder()
                    .masterName(request.master())
                    .sentinels(addresses(request))
                    .clientConfig(config(request))
                    .connectionProvider(sentinelProvider(request))
                    .build());
        }
    }

    private static final class NewStandalone {
        static Client create(ClientRequest request) {
            RedisClient client = RedisClient.builder()
                    .hostAndPort(firstAddress(request))
                    .clientConfig(config(request))
                    .poolConfig(pool())
                    .build();
            return withPools(client);
        }
    }
}
