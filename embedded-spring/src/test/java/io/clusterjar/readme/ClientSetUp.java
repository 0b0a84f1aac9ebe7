package io.clusterjar.readme;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.lettuce.core.RedisClient;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.api.reactive.RedisStringReactiveCommands;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import io.lettuce.core.cluster.api.sync.RedisClusterCommands;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.redisson.Redisson;
import org.redisson.api.BatchOptions;
import org.redisson.api.BatchOptions.ExecutionMode;
import org.redisson.api.RBatch;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;

/** The clients of the manual's page on client configuration, built with its code and its properties. */
enum ClientSetUp {
    LETTUCE,
    JEDIS,
    REDISSON,
    SPRING_WITH_LETTUCE,
    /** The page's advice for an application that uses transactions. */
    SPRING_WITH_LETTUCE_WITHOUT_POOL,
    SPRING_WITH_JEDIS;

    static final String MASTER_NAME = "mymaster";

    /** The kinds of call. Each increments the key that it is given. */
    enum Call {
        PLAIN,
        ASYNCHRONOUS,
        REACTIVE,
        PIPELINE,
        ATOMIC_BATCH,
        /** This and the following calls then send a command to all masters. */
        KEYS,
        SCAN,
        CACHE_CLEAR
    }

    /** A connected client. Only Jedis has a {@code blockingPop}, which occupies a connection of its pool. */
    record Client(Map<Call, Consumer<String>> calls, Consumer<String> blockingPop, Runnable shutdown)
            implements AutoCloseable {
        Client(Map<Call, Consumer<String>> calls, Runnable shutdown) {
            this(
                    calls,
                    key -> {
                        throw new UnsupportedOperationException("Only the set-ups of Jedis have a blocking call");
                    },
                    shutdown);
        }

        /** Increments the key with the page's retry, and returns the key. */
        String increment(Call call, String key, Runnable afterAttempt) throws InterruptedException {
            return OwnClients.retry(() -> {
                try {
                    calls.get(call).accept(key);
                    return key;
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
            case SPRING_WITH_LETTUCE, SPRING_WITH_LETTUCE_WITHOUT_POOL -> springWithLettuce(deployment);
            case SPRING_WITH_JEDIS -> springWithJedis(deployment);
        };
    }

    @SuppressWarnings("deprecation") // applications still call reactive()
    private static Client lettuce(RedisDeployment deployment) {
        if (deployment instanceof EmbeddedSentinel sentinel) {
            RedisClient client = RedisClient.create();
            var connection = OwnClients.lettuceUnderSentinel(client, sentinel.sentinelAddresses(), MASTER_NAME);
            return new Client(
                    lettuceCalls(connection.sync(), connection.async(), connection.reactive()), client::shutdown);
        }
        var client = OwnClients.lettuce((EmbeddedCluster) deployment);
        var connection = client.connect();
        return new Client(lettuceCalls(connection.sync(), connection.async(), connection.reactive()), client::shutdown);
    }

    private static Map<Call, Consumer<String>> lettuceCalls(
            RedisClusterCommands<String, String> sync,
            RedisClusterAsyncCommands<String, String> async,
            RedisStringReactiveCommands<String, String> reactive) {
        Consumer<String> incr = sync::incr;
        return Map.of(
                Call.PLAIN,
                incr,
                Call.ASYNCHRONOUS,
                key -> async.incr(key).toCompletableFuture().join(),
                Call.REACTIVE,
                key -> reactive.incr(key).block(),
                Call.KEYS,
                incr.andThen(require(key -> sync.keys("*").contains(key))),
                Call.SCAN,
                incr.andThen(
                        require(key -> ScanIterator.scan(sync).stream().toList().contains(key))));
    }

    /** A cluster pipeline depends on the plain calls, which refresh the topology. */
    private static Client jedis(RedisDeployment deployment) {
        UnifiedJedis jedis = deployment instanceof EmbeddedSentinel sentinel
                ? OwnClients.jedisUnderSentinel(sentinel.sentinelAddresses(), MASTER_NAME)
                : OwnClients.jedis((EmbeddedCluster) deployment);
        return new Client(
                Map.of(Call.PLAIN, jedis::incr, Call.PIPELINE, key -> incrementInPipeline(jedis, key)),
                key -> jedis.blpop(0, key),
                jedis::close);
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
                Map.of(
                        Call.PLAIN, key -> redisson.getAtomicLong(key).incrementAndGet(),
                        Call.ATOMIC_BATCH, key -> incrementInBatch(redisson, key)),
                redisson::shutdown);
    }

    private Client springWithLettuce(RedisDeployment deployment) throws IOException {
        var application = spring(deployment, "lettuce");
        if (deployment instanceof EmbeddedSentinel) {
            application.properties(propertiesAfter("under Sentinel:"));
        } else {
            application.properties(propertiesAfter("on a cluster:")).sources(OwnClientsBeans.class);
        }
        if (this == SPRING_WITH_LETTUCE_WITHOUT_POOL) {
            application.properties("spring.data.redis.lettuce.pool.enabled=false");
        }
        var context = application.run();
        StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
        Consumer<String> incr = template.opsForValue()::increment;
        return new Client(
                Map.of(
                        Call.PLAIN,
                        incr,
                        Call.PIPELINE,
                        key -> incrementInPipeline(template, key),
                        Call.KEYS,
                        incr.andThen(require(key -> template.keys("*").contains(key))),
                        Call.CACHE_CLEAR,
                        incr.andThen(require(name -> clearsCache(template, name)))),
                context::close);
    }

    private static Client springWithJedis(RedisDeployment deployment) throws IOException {
        var context = spring(deployment, "jedis")
                .properties(propertiesAfter("its pool:"))
                .run();
        StringRedisTemplate template = context.getBean(StringRedisTemplate.class);
        Consumer<String> incr = template.opsForValue()::increment;
        return new Client(
                Map.of(
                        Call.PLAIN,
                        incr,
                        Call.KEYS,
                        incr.andThen(require(key -> template.keys("*").contains(key)))),
                key -> template.opsForList().leftPop(key, Duration.ZERO),
                context::close);
    }

    private static SpringApplicationBuilder spring(RedisDeployment deployment, String type) {
        var application = new SpringApplicationBuilder(DataRedisAutoConfiguration.class)
                .properties("spring.data.redis.client-type=" + type);
        return deployment instanceof EmbeddedSentinel sentinel
                ? application.properties(
                        "spring.data.redis.sentinel.master=" + MASTER_NAME,
                        "spring.data.redis.sentinel.nodes=" + String.join(",", sentinel.sentinelAddresses()))
                : application.properties("spring.data.redis.cluster.nodes=" + String.join(",", deployment.addresses()));
    }

    private static void incrementInPipeline(UnifiedJedis jedis, String key) {
        try (AbstractPipeline pipeline = jedis.pipelined()) {
            Response<Long> reply = pipeline.incr(key);
            pipeline.sync();
            reply.get();
        }
    }

    private static void incrementInPipeline(StringRedisTemplate template, String key) {
        RedisCallback<Long> incr = connection -> connection.stringCommands().incr(key.getBytes(StandardCharsets.UTF_8));
        template.executePipelined(incr);
    }

    private static void incrementInBatch(RedissonClient redisson, String key) {
        RBatch batch = redisson.createBatch(BatchOptions.defaults().executionMode(ExecutionMode.IN_MEMORY_ATOMIC));
        var reply = batch.getAtomicLong(key).incrementAndGetAsync();
        batch.execute();
        reply.toCompletableFuture().join();
    }

    /** Returns true once the entry is gone. The cache clears in the background, so a later attempt may see that. */
    private static boolean clearsCache(StringRedisTemplate template, String name) {
        String entry = name + "::entry";
        template.opsForValue().multiSetIfAbsent(Map.of(entry, "stale", name + ":filled", "only once"));
        Cache cache = RedisCacheManager.create(template.getRequiredConnectionFactory())
                .getCache(name);
        cache.clear();
        return !template.hasKey(entry);
    }

    /** Fails an attempt that has missed a master, so that the retry repeats it. */
    private static Consumer<String> require(Predicate<String> reachesKey) {
        return key -> {
            if (!reachesKey.test(key)) {
                throw new IllegalStateException("The command for all masters missed the master of " + key);
            }
        };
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
