package io.clusterjar.agent.clients;

import io.clusterjar.agent.RedisAddresses;
import java.util.concurrent.TimeUnit;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.client.RedisException;
import org.redisson.config.Config;

/** Redisson with its default settings. It increments each counter under a lock. */
public final class RedissonApp extends CountingApp {
    private RedissonClient redisson;

    /** Returns the default configuration for a deployment. */
    public static Config config(RedisAddresses redis) {
        String[] nodes = redis.nodes().stream().map(node -> "redis://" + node).toArray(String[]::new);
        Config config = new Config();
        switch (redis.type()) {
            case CLUSTER -> config.useClusterServers().addNodeAddress(nodes);
            case SENTINEL ->
                config.useSentinelServers()
                        .setMasterName(redis.masterName().orElseThrow())
                        .addSentinelAddress(nodes);
            case STANDALONE -> config.useSingleServer().setAddress(nodes[0]);
        }
        return config;
    }

    @Override
    void connect() {
        redisson = Redisson.create(config(instance.redis()));
        redisson.getTopic(CHANNEL).addListener(String.class, (channel, message) -> onMessage());
    }

    @Override
    void visit(String key) throws Exception {
        RLock lock = redisson.getLock("{" + key + "}:lock");
        if (!lock.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new RedisException("Another instance holds " + lock.getName());
        }
        try {
            redisson.getAtomicLong(key).incrementAndGet();
        } finally {
            lock.unlock();
        }
        redisson.getTopic(CHANNEL).publish(key);
    }

    @Override
    boolean isExpected(Throwable failure) {
        // A failover can lose the lock, and Redisson reports a lock that no replica confirmed as an illegal state.
        return failure instanceof RedisException
                || failure instanceof IllegalMonitorStateException
                || failure instanceof IllegalStateException;
    }

    @Override
    void close() {
        redisson.shutdown();
    }
}
