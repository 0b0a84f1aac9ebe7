package io.clusterjar.junit5;

import java.time.Duration;
import java.util.function.Consumer;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisRedirectionException;
import redis.clients.jedis.executors.ClusterCommandExecutor;

/** Jedis' retry logic with pauses and the deadline in virtual time. */
final class VirtualClusterExecutor extends ClusterCommandExecutor {
    /** Jedis measures this in real time, so it must never expire. */
    private static final Duration FOR_EVER = Duration.ofDays(365);

    private final RetryDeadline deadline;
    private final Duration pause;
    private final Consumer<Duration> sleep;

    @SuppressWarnings("deprecation") // The other constructor differs between Jedis versions.
    VirtualClusterExecutor(VirtualClusterProvider provider, int attempts, Duration pause, Consumer<Duration> sleep) {
        super(provider, attempts, FOR_EVER);
        this.deadline = provider.deadline();
        this.pause = pause;
        this.sleep = sleep;
    }

    @Override
    protected <T> T execute(Connection connection, CommandObject<T> command) {
        deadline.sending(command.getArguments());
        boolean again = false;
        try {
            return super.execute(connection, command);
        } catch (JedisConnectionException | JedisRedirectionException e) {
            again = true;
            throw e;
        } finally {
            if (!again) {
                deadline.ended();
            }
        }
    }

    /** Ignores Jedis' backoff, which depends on the real clock. */
    @Override
    protected void sleep(long drawnMs) {
        sleep.accept(deadline.atMost(pause));
    }
}
