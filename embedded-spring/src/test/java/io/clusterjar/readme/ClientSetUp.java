package io.clusterjar.readme;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisStringCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

/** The clients of the manual's page on client configuration, built with its code and its properties. */
enum ClientSetUp {
    LETTUCE,
    JEDIS,
    REDISSON,
    SPRING_WITH_LETTUCE,
    /** A pipeline has its own connection, and throws other exceptions. */
    SPRING_PIPELINE_WITH_LETTUCE,
    SPRING_WITH_JEDIS;

    static final String MASTER_NAME = "mymaster";

    /** A connected client, with the page's predicate for its errors. */
    record Client(Function<String, Long> incr, Predicate<Throwable> hasNoMaster, Runnable shutdown)
            implements AutoCloseable {
        /** Increments the key with the page's retry. */
        long increment(String key, Runnable afterAttempt) throws InterruptedException {
            return OwnClients.retry(hasNoMaster, () -> {
                try {
                    return incr.apply(key);
                } finally {
                    afterAttempt.run();
                }
            });
        }

        @Override
        public void close() {
            shutdown.run();
        }
    }

    Client connect(RedisDeployment deployment) throws IOException {
        return switch (this) {
            case LETTUCE -> lettuce(deployment);
            case JEDIS -> jedis(deployment);
            case REDISSON -> redisson(deployment);
            case SPRING_WITH_LETTUCE, SPRING_PIPELINE_WITH_LETTUCE ->
                spring(deployment, "lettuce", OwnClients::lettuceHasNoMaster);
            case SPRING_WITH_JEDIS -> spring(deployment, "jedis", OwnClients::jedisHasNoMaster);
        };
    }

    private static Client lettuce(RedisDeployment deployment) {
        if (deployment instanceof EmbeddedSentinel sentinel) {
            RedisClient client = RedisClient.create();
            var connection = OwnClients.lettuceUnderSentinel(client, sentinel.sentinelAddresses(), MASTER_NAME);
            return lettuce(client, connection.sync());
        }
        var client = OwnClients.lettuce((EmbeddedCluster) deployment);
        return lettuce(client, client.connect().sync());
    }

    private static Client lettuce(AbstractRedisClient client, RedisStringCommands<String, String> redis) {
        return new Client(redis::incr, OwnClients::lettuceHasNoMaster, client::shutdown);
    }

    private static Client jedis(RedisDeployment deployment) {
        UnifiedJedis jedis = deployment instanceof EmbeddedSentinel sentinel
                ? RedisSentinelClient.builder()
                        .masterName(MASTER_NAME)
                        .sentinels(sentinel.sentinelAddresses().stream()
                                .map(HostAndPort::from)
                                .collect(Collectors.toSet()))
                        .build()
                : OwnClients.jedis((EmbeddedCluster) deployment);
        return new Client(jedis::incr, OwnClients::jedisHasNoMaster, jedis::close);
    }

    private static Client redisson(RedisDeployment deployment) {
        RedissonClient redisson;
        if (deployment instanceof EmbeddedSentinel sentinel) {
            Config config = new Config();
            var servers = config.useSentinelServers().setMasterName(MASTER_NAME);
            sentinel.sentinelAddresses().forEach(it -> servers.addSentinelAddress("redis://" + it));
            redisson = Redisson.create(config);
        } else {
            redisson = OwnClients.redisson((EmbeddedCluster) deployment);
        }
        return new Client(
                key -> redisson.getAtomicLong(key).incrementAndGet(),
                OwnClients::redissonHasNoMaster,
                redisson::shutdown);
    }

    private Client spring(RedisDeployment deployment, String type, Predicate<Throwable> hasNoMaster)
            throws IOException {
        var application = new SpringApplicationBuilder(DataRedisAutoConfiguration.class)
                .properties("spring.data.redis.client-type=" + type);
        if (deployment instanceof EmbeddedSentinel sentinel) {
            application.properties(
                    "spring.data.redis.sentinel.master=" + MASTER_NAME,
                    "spring.data.redis.sentinel.nodes=" + String.join(",", sentinel.sentinelAddresses()));
        } else {
            application.properties("spring.data.redis.cluster.nodes=" + String.join(",", deployment.addresses()));
        }
        if (type.equals("lettuce")) {
            application.properties(
                    propertiesAfter(deployment instanceof EmbeddedSentinel ? "under Sentinel:" : "on a cluster:"));
        }
        var context = application.run();
        StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
        Function<String, Long> incr = this == SPRING_PIPELINE_WITH_LETTUCE
                ? key -> incrementInPipeline(template, key)
                : template.opsForValue()::increment;
        return new Client(incr, hasNoMaster, context::close);
    }

    private static Long incrementInPipeline(StringRedisTemplate template, String key) {
        RedisCallback<Long> incr = connection -> connection.stringCommands().incr(key.getBytes(StandardCharsets.UTF_8));
        return (Long) template.executePipelined(incr).get(0);
    }

    /** Returns the lines of the page's block of properties that follows these words. */
    private static String[] propertiesAfter(String words) throws IOException {
        return Pattern.compile(words + "\\s+```properties\\s+([^`]+)```")
                .matcher(Files.readString(ClientSetUpsTest.PAGE))
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("The page has no properties after: " + words))
                .group(1)
                .split("\\R");
    }
}
