package io.clusterjar.agent.catalogue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.RedisAddresses;
import io.lettuce.core.api.sync.RedisCommands;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.UnifiedJedis;

/** The application of every row. Its properties select the handler. */
public final class Service implements Application {
    private Example example;
    private boolean twin;
    private UnifiedJedis jedis;
    private UnifiedJedis replica;
    private ScheduledExecutorService timer;
    private Future<?> job;
    private RedisCommands<String, String> lettuce;

    @Override
    public void start(Instance instance) {
        // Logback has no configuration here, so it would print every reconnection.
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
        Bug bug = Bug.of(instance);
        example = bug.example.get();
        twin = Boolean.parseBoolean(instance.properties().get("twin"));
        if (bug.setup == Bug.Setup.LETTUCE) {
            String url = "redis://" + instance.redis().nodes().get(0);
            lettuce = io.lettuce.core.RedisClient.create(url).connect().sync();
        } else {
            ConnectionPoolConfig pool = new ConnectionPoolConfig();
            if (twin) {
                // Without a limit, a borrower waits for ever if an outage destroys all connections and no request
                // follows.
                pool.setMaxWait(Duration.ofSeconds(10));
            }
            jedis = connect(instance.redis(), pool);
        }
        if (bug.setup == Bug.Setup.REPLICA) {
            replica = RedisClient.create(
                    HostAndPort.from(instance.run().redis().replicas().get(0).address()));
        }
        if (example instanceof JobExample periodic && instance.name().equals("app-1")) {
            timer = Executors.newScheduledThreadPool(1);
            job = periodic.schedule(timer, this, twin);
        }
    }

    /** Lets the job's current run end. Throws if the job has failed. */
    void stopJob() throws Exception {
        if (job.isDone()) {
            job.get();
        }
        timer.shutdown();
        if (!timer.awaitTermination(1, TimeUnit.MINUTES)) {
            throw new TimeoutException("The job is still running");
        }
    }

    static UnifiedJedis connect(RedisAddresses redis, ConnectionPoolConfig pool) {
        List<HostAndPort> nodes = redis.nodes().stream().map(HostAndPort::from).toList();
        if (redis.masterName().isEmpty()) {
            return RedisClient.builder()
                    .hostAndPort(nodes.get(0))
                    .poolConfig(pool)
                    .build();
        }
        return RedisSentinelClient.builder()
                .masterName(redis.masterName().get())
                .poolConfig(pool)
                .sentinels(Set.copyOf(nodes))
                .build();
    }

    void handle(Example.Request request) throws Exception {
        if (twin) {
            example.correct(this, request);
        } else {
            example.wrong(this, request);
        }
    }

    UnifiedJedis replica() {
        return replica;
    }

    UnifiedJedis jedis() {
        return jedis;
    }

    RedisCommands<String, String> lettuce() {
        return lettuce;
    }
}
