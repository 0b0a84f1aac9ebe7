package io.clusterjar.junit5;

import io.clusterjar.ClusterClock;
import io.clusterjar.Tls;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.MasterSuccessor;
import io.clusterjar.frameworks.SeedAddress;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.internal.HostAndPort;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.MappingSocketAddressResolver;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Creates Lettuce clients, each with its own threads. */
final class LettuceClients implements ClientLibrary {
    /** Lettuce queues commands for an unreachable node until this timeout expires or the node is marked FAIL. */
    private static final Duration TIMEOUT = Duration.ofSeconds(6);
    /** Each topology refresh needs a TLS handshake with every node. */
    private static final Duration TIMEOUT_OVER_TLS = Duration.ofSeconds(12);

    /** An unresponsive node delays a topology refresh by this long. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration CONNECT_TIMEOUT_OVER_TLS = Duration.ofSeconds(3);

    private static final Duration REFRESH_PERIOD = Duration.ofMillis(100);
    private static final Duration REFRESH_AFTER_TRIGGER = Duration.ofMillis(50);
    /** Reduces the refresh rate with TLS, where ten rounds of handshakes per second would saturate a core. */
    private static final int TLS_REFRESH_FACTOR = 10;

    private static final Duration MAX_RECONNECT_DELAY = Duration.ofMillis(100);
    private static final int THREADS = 2;
    private static final long SHUTDOWN_SECONDS = 2;

    @Override
    public Client create(ClientRequest request) {
        LettuceChannels channels = new LettuceChannels();
        ClientResources.Builder builder = DefaultClientResources.builder()
                .nettyCustomizer(channels)
                .ioThreadPoolSize(THREADS)
                .computationThreadPoolSize(THREADS)
                .reconnectDelay(Delay.exponential(Duration.ZERO, MAX_RECONNECT_DELAY, 2, TimeUnit.MILLISECONDS));
        MasterSuccessor successor = request.successor();
        if (successor != null) {
            builder.socketAddressResolver(MappingSocketAddressResolver.create((HostAndPort address) ->
                    HostAndPort.of(address.getHostText(), successor.resolve(address.getPort()))));
        }
        ClientResources resources = onClock(builder.build(), request);
        try {
            if (successor != null) {
                channels.closePeriodically(port -> successor.resolve(port) != port, resources.eventExecutorGroup());
            }
            return request.cluster() ? cluster(request, resources, channels) : standalone(request, resources);
        } catch (LinkageError e) {
            shutdown(resources);
            throw e;
        }
    }

    private static ClientResources onClock(ClientResources resources, ClientRequest request) {
        ClusterClock clock = request.clock();
        try {
            return clock == null ? resources : clock.lettuceResources(resources);
        } catch (RuntimeException e) {
            shutdown(resources);
            throw e;
        }
    }

    /** On the cluster clock, commands use the timeout of their connection, as Lettuce does by default. */
    private static TimeoutOptions timeoutOptions(ClientRequest request) {
        return request.clock() == null ? TimeoutOptions.enabled(timeout(request)) : TimeoutOptions.enabled();
    }

    @SuppressWarnings("deprecation") // Only the latest Lettuce enables these triggers by default.
    private static Client cluster(ClientRequest request, ClientResources resources, LettuceChannels channels) {
        List<RedisURI> nodes = request.addresses().stream()
                .map(address -> uri(address, request.login(), request))
                .toList();
        int factor = request.tls() == null ? 1 : TLS_REFRESH_FACTOR;
        LettuceClusterClient client = new LettuceClusterClient(
                resources,
                nodes,
                new LettuceTopologyLoader(
                        request.unreachablePorts(), channels, resources.eventExecutorGroup(), request.clock() != null));
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                        .enablePeriodicRefresh(REFRESH_PERIOD.multipliedBy(factor))
                        .enableAdaptiveRefreshTrigger(ClusterTopologyRefreshOptions.RefreshTrigger.values())
                        .adaptiveRefreshTriggersTimeout(REFRESH_AFTER_TRIGGER.multipliedBy(factor))
                        .build())
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(request.tls() == null ? CONNECT_TIMEOUT : CONNECT_TIMEOUT_OVER_TLS)
                        .build())
                .sslOptions(ssl(request))
                .timeoutOptions(timeoutOptions(request))
                .build());
        try {
            return new Client(
                    clusterValue(request.type().getSimpleName(), client),
                    () -> {
                        client.prepareShutdown();
                        shutdown(client, resources);
                    },
                    new LettuceRecovery(client, request.deployment()));
        } catch (RuntimeException e) {
            shutdown(client, resources);
            throw e;
        }
    }

    private static Object clusterValue(String type, RedisClusterClient client) {
        if (type.equals("RedisClusterClient")) {
            return client;
        }
        StatefulRedisClusterConnection<String, String> connection = client.connect();
        return type.equals("StatefulRedisClusterConnection") ? connection : connection.sync();
    }

    private static Client standalone(ClientRequest request, ClientResources resources) {
        RedisClient client = request.type().getSimpleName().equals("StatefulRedisMasterReplicaConnection")
                ? new LettuceSentinelClient(resources, target(request), Objects.requireNonNull(request.successor()))
                : RedisClient.create(resources, target(request));
        client.setOptions(ClientOptions.builder()
                .sslOptions(ssl(request))
                .timeoutOptions(timeoutOptions(request))
                .build());
        try {
            Object value = standaloneValue(request, client);
            LettuceRecovery recovery = new LettuceRecovery(client, request.deployment());
            return new Client(value, () -> shutdown(client, resources), new RecoverableClient() {
                @Override
                public void recover() {
                    recovery.recover();
                    if (client instanceof LettuceSentinelClient) {
                        recovery.refreshFromSentinels(value);
                    }
                }

                @Override
                public boolean hasAbandonedPop() {
                    return recovery.hasAbandonedPop();
                }
            });
        } catch (RuntimeException e) {
            shutdown(client, resources);
            throw e;
        }
    }

    private static RedisURI target(ClientRequest request) {
        if (!request.usesSentinel()) {
            return uri(request.addresses().getFirst(), request.login(), request);
        }
        RedisURI.Builder builder = RedisURI.builder()
                .withSentinelMasterId(request.master())
                .withSsl(request.tls() != null)
                .withVerifyPeer(verifyMode(request))
                .withTimeout(timeout(request));
        authenticate(builder, request.login());
        for (SeedAddress address : request.addresses()) {
            builder.withSentinel(uri(address, request.sentinelLogin(), request));
        }
        return builder.build();
    }

    private static Object standaloneValue(ClientRequest request, RedisClient client) {
        String type = request.type().getSimpleName();
        if (client instanceof LettuceSentinelClient sentinel) {
            return sentinel.connectMasterReplica();
        }
        if (type.equals("RedisClient")) {
            return client;
        }
        StatefulRedisConnection<String, String> connection = client.connect();
        return type.equals("StatefulRedisConnection") ? connection : connection.sync();
    }

    private static SslOptions ssl(ClientRequest request) {
        Tls tls = request.tls();
        return tls == null
                ? SslOptions.create()
                : SslOptions.builder()
                        .jdkSslProvider()
                        .truststore(tls.trustStore().toFile(), tls.storePassword())
                        .keystore(tls.keyStore().toFile(), tls.storePassword().toCharArray())
                        .build();
    }

    private static SslVerifyMode verifyMode(ClientRequest request) {
        return request.verifiesHostName() ? SslVerifyMode.FULL : SslVerifyMode.CA;
    }

    private static Duration timeout(ClientRequest request) {
        if (request.clock() != null) {
            return RedisURI.DEFAULT_TIMEOUT_DURATION; // as in production, because the test can skip it
        }
        return request.tls() == null ? TIMEOUT : TIMEOUT_OVER_TLS;
    }

    private static RedisURI uri(SeedAddress address, ClientCredentials login, ClientRequest request) {
        RedisURI.Builder builder = RedisURI.builder()
                .withHost(address.host())
                .withPort(address.port())
                .withSsl(request.tls() != null)
                .withVerifyPeer(verifyMode(request))
                .withTimeout(timeout(request));
        authenticate(builder, login);
        return builder.build();
    }

    private static void authenticate(RedisURI.Builder builder, ClientCredentials login) {
        if (login.user() != null) {
            builder.withAuthentication(login.user(), login.password().toCharArray());
        } else if (!login.password().isEmpty()) {
            builder.withPassword(login.password().toCharArray());
        }
    }

    private static void shutdown(AbstractRedisClient client, ClientResources resources) {
        try {
            client.shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS);
        } finally {
            shutdown(resources);
        }
    }

    private static void shutdown(ClientResources resources) {
        resources
                .shutdown(0, SHUTDOWN_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(SHUTDOWN_SECONDS, TimeUnit.SECONDS);
    }
}
