package io.clusterjar.agent.clients;

import io.clusterjar.agent.RedisAddresses;
import java.util.LinkedHashSet;
import java.util.Set;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/** Jedis with its default pools, timeouts and retries. */
public final class JedisApp extends CountingApp {
    private UnifiedJedis jedis;

    @Override
    void connect() {
        RedisAddresses redis = instance.redis();
        Set<HostAndPort> nodes = new LinkedHashSet<>();
        redis.nodes().forEach(node -> nodes.add(HostAndPort.from(node)));
        jedis = switch (redis.type()) {
            case CLUSTER -> RedisClusterClient.builder().nodes(nodes).build();
            case SENTINEL ->
                RedisSentinelClient.builder()
                        .masterName(redis.masterName().orElseThrow())
                        .sentinels(nodes)
                        .build();
            case STANDALONE ->
                RedisClient.builder().hostAndPort(nodes.iterator().next()).build();
        };
        new Thread(this::subscribe, "subscriber").start();
    }

    private void subscribe() {
        while (!run.isOver()) {
            try {
                jedis.subscribe(
                        new JedisPubSub() {
                            @Override
                            public void onMessage(String channel, String message) {
                                JedisApp.this.onMessage();
                            }
                        },
                        CHANNEL);
            } catch (JedisException e) {
                run.sleep(PERIOD);
            }
        }
    }

    @Override
    void visit(String key) {
        jedis.incr(key);
        jedis.publish(CHANNEL, key);
    }

    @Override
    boolean isExpected(Throwable failure) {
        return failure instanceof JedisException;
    }

    @Override
    void close() {
        jedis.close();
    }
}
