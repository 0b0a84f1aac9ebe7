package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisDeployment;
import io.lettuce.core.RedisClient;
import io.lettuce.core.ScriptOutputType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.function.Executable;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;

/** The scripts, pipelines and transactions of Jedis, Lettuce and Spring Data, for {@link SecondRunTest}. */
@SuppressWarnings("deprecation") // Jedis 6 lacks the replacement of JedisCluster.
final class CommandClientUses implements AutoCloseable {
    private static final String KEY = "k";
    private static final byte[] KEY_BYTES = {'k'};
    private static final String SCRIPT = "return redis.call('INCR', KEYS[1])";

    final Map<String, Executable> byName = new LinkedHashMap<>();
    private final Jedis jedis;
    private final JedisCluster jedisCluster;
    private final RedisClient lettuce;

    CommandClientUses(RedisDeployment redis, StringRedisTemplate template, ReactiveStringRedisTemplate reactive) {
        ClusterNode master = redis.findMasterOf(KEY).orElseThrow(); // A transaction needs a connection to one node.
        jedis = new Jedis(master.host(), master.port());
        lettuce = RedisClient.create("redis://" + master.address());
        addJedis();
        addLettuce();
        addSpringData(template, reactive);
        if (redis instanceof EmbeddedCluster) {
            jedisCluster = new JedisCluster(new HostAndPort(master.host(), master.port()));
            add("JedisCluster script", () -> jedisCluster.evalsha(jedisCluster.scriptLoad(SCRIPT, KEY), 1, KEY));
        } else {
            jedisCluster = null;
            add(
                    "Spring Data transaction",
                    () -> template.execute((RedisCallback<Object>) connection -> {
                        connection.multi();
                        connection.stringCommands().incr(KEY_BYTES);
                        return connection.exec().get(0);
                    }));
        }
    }

    /** Adds a use that increments the key, and returns its value. */
    private void add(String name, Callable<Object> use) {
        byName.put(name, () -> assertThat(use.call()).isEqualTo(1L));
    }

    private void addJedis() {
        add("Jedis script", () -> jedis.evalsha(jedis.scriptLoad(SCRIPT), 1, KEY));
        add("Jedis pipeline", () -> {
            var pipeline = jedis.pipelined();
            pipeline.eval(SCRIPT, 1, KEY);
            return pipeline.syncAndReturnAll().get(0);
        });
        add("Jedis transaction", () -> {
            jedis.watch(KEY);
            var transaction = jedis.multi();
            transaction.eval(SCRIPT, 1, KEY);
            return transaction.exec().get(0);
        });
    }

    private void addLettuce() {
        var connection = lettuce.connect();
        var commands = connection.sync();
        add("Lettuce script", () -> commands.evalsha(commands.scriptLoad(SCRIPT), ScriptOutputType.INTEGER, KEY));
        add("Lettuce pipeline", () -> {
            connection.setAutoFlushCommands(false);
            var reply = connection.async().eval(SCRIPT, ScriptOutputType.INTEGER, KEY);
            connection.flushCommands();
            connection.setAutoFlushCommands(true);
            return reply.get();
        });
        add("Lettuce transaction", () -> {
            commands.watch(KEY);
            commands.multi();
            commands.eval(SCRIPT, ScriptOutputType.INTEGER, KEY);
            return commands.exec().get(0);
        });
    }

    private void addSpringData(StringRedisTemplate template, ReactiveStringRedisTemplate reactive) {
        RedisScript<Long> script = RedisScript.of(SCRIPT, Long.class);
        add("Spring Data script", () -> template.execute(script, List.of(KEY)));
        add(
                "Spring Data reactive script",
                () -> reactive.execute(script, List.of(KEY)).blockLast());
        add(
                "Spring Data pipeline",
                () -> template.executePipelined((RedisCallback<Object>)
                                connection -> connection.stringCommands().incr(KEY_BYTES))
                        .get(0));
    }

    @Override
    public void close() {
        jedis.close();
        if (jedisCluster != null) {
            jedisCluster.close();
        }
        lettuce.shutdown(Duration.ZERO, Duration.ofSeconds(5));
    }
}
