package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.internal.HostAndPort;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.MappingSocketAddressResolver;
import io.netty.util.concurrent.DefaultEventExecutorGroup;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** The recovery of Lettuce's master/replica connection under Sentinel, as Spring's and JUnit's cleanups call it. */
@Tag("slow")
class MasterReplicaRecoveryTest {
    private static final String NAME = "mymaster";

    enum Owner {
        SPRING,
        JUNIT
    }

    /** Writes to the master, and reads from a replica. */
    private record Client(Consumer<String> write, Supplier<String> read, Runnable recover, Runnable close) {}

    private final EmbeddedSentinel redis = EmbeddedSentinel.builder().start();
    private final ClusterNode master = redis.masterNamed(NAME);
    private final ClusterNode replica = redis.replicasOf(master).getFirst();
    private final List<Client> clients = new CopyOnWriteArrayList<>();

    /** Stands for a reconnect that was redirected before a cleanup, and has completed after it. */
    private final Map<Integer, Integer> redirects = new ConcurrentHashMap<>();

    private final AtomicInteger connects = new AtomicInteger();
    private final List<Runnable> refreshes = new CopyOnWriteArrayList<>();

    private final DefaultEventExecutorGroup executors = new DefaultEventExecutorGroup(2) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            if (task.getClass().getName().contains(".SentinelTopologyRefresh$")) {
                refreshes.add(task);
            }
            return super.schedule(task, delay, unit);
        }
    };

    private final ClientResources resources = ClientResources.builder()
            .eventExecutorGroup(executors)
            .socketAddressResolver(MappingSocketAddressResolver.create((HostAndPort address) -> {
                connects.incrementAndGet();
                return HostAndPort.of(
                        address.getHostText(), redirects.getOrDefault(address.getPort(), address.getPort()));
            }))
            .build();

    @AfterEach
    void close() {
        try (redis) {
            clients.forEach(it -> it.close().run());
            resources.shutdown(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
            executors.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldWriteToTheMasterWhenItsConnectionWasRedirectedToTheReplica(Owner owner) {
        Client client = connect(owner);
        redirects.put(master.port(), replica.port());
        assertThatThrownBy(() -> client.write().accept("book")).hasStackTraceContaining("READONLY");
        redirects.clear();

        client.recover().run();

        client.write().accept("pen");
        assertThat(master.execute("GET", "cart")).isEqualTo("pen");
    }

    /** {@code EMPTY} keeps the roles, so the connection of a former master can lead to the present one. */
    @ParameterizedTest
    @EnumSource
    void shouldReadFromTheReplicaWhenItsConnectionWasRedirectedToTheMaster(Owner owner) {
        Client client = connect(owner);
        redirects.put(replica.port(), master.port());
        assertThat(client.read().get()).isNull();
        redirects.clear();

        client.recover().run();

        assertThat(client.read().get()).isNull();
        assertThat((String) replica.execute("INFO", "stats")).contains("keyspace_misses:1");
    }

    @ParameterizedTest
    @EnumSource
    void shouldSkipTheRefreshWhenAnEarlierTestHasScheduledIt(Owner owner) {
        Client client = connect(owner);
        failOverAndCleanUp(client);
        int before = connects.get();

        refreshes.forEach(Runnable::run);

        assertThat(connects).hasValue(before);
    }

    @Test
    void shouldFollowTheSentinelsWhenTheNextTestFailsOverAtOnce() {
        Client client = connect(Owner.SPRING);
        failOverAndCleanUp(client);
        refreshes.clear();

        master.crash();
        redis.await().fastForward().masterNamed(NAME).isNot(master);

        redis.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> client.write().accept("pen"));
        assertThat(refreshes).isNotEmpty();
        assertThat(replica.execute("GET", "cart")).isEqualTo("pen");
    }

    private void failOverAndCleanUp(Client client) {
        client.write().accept("book");
        redis.await().replicated();
        master.crash();
        redis.await().fastForward().masterNamed(NAME).isNot(master);
        redis.await().until("Lettuce schedules a refresh", () -> !refreshes.isEmpty());
        redis.reset();
        client.recover().run();
    }

    private Client connect(Owner owner) {
        Client client = owner == Owner.SPRING ? factory() : connection();
        clients.add(client);
        return client;
    }

    private Client factory() {
        LettuceConnectionFactory factory = new LettuceConnectionFactory(
                new RedisSentinelConfiguration(NAME, Set.copyOf(redis.sentinelAddresses())),
                LettuceClientConfiguration.builder()
                        .clientResources(resources)
                        .readFrom(ReadFrom.REPLICA)
                        .commandTimeout(Duration.ofSeconds(3))
                        .build());
        factory.setEagerInitialization(true);
        factory.afterPropertiesSet();
        var values = new StringRedisTemplate(factory).opsForValue();
        return new Client(
                value -> values.set("cart", value),
                () -> values.get("cart"),
                new ConnectionFactoryRecovery(factory, redis)::recover,
                factory::destroy);
    }

    private Client connection() {
        RedisClient client = RedisClient.create(resources);
        RedisURI uri = RedisURI.create("redis-sentinel://" + String.join(",", redis.sentinelAddresses()) + "#" + NAME);
        var connection = MasterReplica.connect(client, StringCodec.UTF8, uri);
        connection.setReadFrom(ReadFrom.REPLICA);
        LettuceRecovery recovery = new LettuceRecovery(client, redis);
        return new Client(
                value -> connection.sync().set("cart", value),
                () -> connection.sync().get("cart"),
                () -> {
                    recovery.recover();
                    recovery.refreshFromSentinels(connection);
                },
                client::shutdown);
    }
}
