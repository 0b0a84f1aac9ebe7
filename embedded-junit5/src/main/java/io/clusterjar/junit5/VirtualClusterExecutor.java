package io.clusterjar.junit5;

import io.clusterjar.frameworks.RedisLibrary;
import io.clusterjar.frameworks.Reflected;
import java.time.Duration;
import java.util.function.Consumer;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.executors.ClusterCommandExecutor;

/** Jedis' retry logic with pauses and the deadline in virtual time. */
final class VirtualClusterExecutor extends ClusterCommandExecutor {
    /** Jedis measures this in real time, so it must never expire. */
    private static final Duration NO_LIMIT = Duration.ofDays(365);

    private final RetryDeadline deadline;
    private final Duration pause;
    private final Consumer<Duration> sleep;

    @SuppressWarnings("deprecation") // The other constructor differs between Jedis versions.
    VirtualClusterExecutor(VirtualClusterProvider provider, int attempts, Duration pause, Consumer<Duration> sleep) {
        super(provider, attempts, NO_LIMIT);
        this.deadline = provider.deadline();
        this.pause = pause;
        this.sleep = sleep;
    }

    /** Creates a client with this executor. Before Jedis 7, no constructor of a cluster client accepts one. */
    @SuppressWarnings("deprecation")
    JedisCluster newClientWithoutBuilder() {
        JedisCluster client = new JedisCluster(provider, maxAttempts, NO_LIMIT);
        try {
            new Reflected(client).setFinal("executor", this, "A simulated JedisCluster before Jedis 7");
        } catch (IllegalStateException e) {
            client.close();
            throw new IllegalStateException(
                    "Failed to set the executor of " + RedisLibrary.JEDIS.describe(JedisCluster.class), e);
        }
        return client;
    }

    @Override
    protected <T> T execute(Connection connection, CommandObject<T> command) {
        deadline.onSend(command.getArguments());
        boolean willRetry = false;
        try {
            return super.execute(connection, command);
        } catch (JedisConnectionException | JedisRedirectionException e) {
            willRetry = true;
            throw e;
        } finally {
            if (!willRetry) {
                deadline.onComplete();
            }
        }
    }

    /** Ignores Jedis' backoff, which depends on the real clock. */
    @Override
    protected void sleep(long backoffMs) {
        sleep.accept(deadline.cap(pause));
    }
}
