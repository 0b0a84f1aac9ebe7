package io.clusterjar.frameworks.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.redisson.Redisson;
import org.redisson.api.RBlockingQueue;
import org.redisson.api.RFuture;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;

class RedissonRecoveryTest {
    private final CompletableFuture<Future<?>> secondPoll = new CompletableFuture<>();
    private final CompletableFuture<String> received = new CompletableFuture<>();
    private final CompletableFuture<Boolean> mayClose = new CompletableFuture<>();
    private volatile boolean delaysClose;

    @Tag("slow")
    @Test
    void shouldDeliverTheNextJobWhenRedissonHasLostAPoll() throws Exception {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            Config config = new Config();
            config.useSingleServer().setAddress(redis.uri()).setConnectionMinimumIdleSize(1);
            RedissonClient client = Redisson.create(config);
            try {
                ClientRecovery recovery = new ClientRecovery(redis);
                recovery.endLatePolls();
                recovery.register("the client", new RedissonRecovery(client, redis));
                redis.network().isolate(redis.node(0));
                var _ = poll(client.getBlockingQueue("jobs", StringCodec.INSTANCE));
                Future<?> lost = secondPoll.get(20, TimeUnit.SECONDS);

                recovery.cleanUp(redis::reset);

                assertThat(delaysClose && mayClose.complete(true))
                        .as("the channel of the lost poll is about to close")
                        .isFalse();
                assertThat(lost).succeedsWithin(1, TimeUnit.SECONDS);
                redis.node(0).execute("RPUSH", "jobs", "job");
                assertThat(received.get(20, TimeUnit.SECONDS)).isEqualTo("job");
            } finally {
                client.shutdown(0, 5, TimeUnit.SECONDS);
            }
        }
    }

    /** Polls again in the callback, which runs before Redisson closes the channel of a poll that it gives up. */
    private Future<?> poll(RBlockingQueue<String> jobs) {
        RFuture<String> poll = jobs.pollAsync(1, TimeUnit.SECONDS);
        poll.whenComplete((job, failure) -> {
            if (failure != null) {
                received.completeExceptionally(failure);
            } else if (job == null) {
                boolean isFirst = secondPoll.complete(poll(jobs));
                if (!isFirst && Thread.currentThread().getName().startsWith("redisson-timer")) {
                    delaysClose = true; // As on a busy machine.
                    mayClose.completeOnTimeout(true, 300, TimeUnit.MILLISECONDS).join();
                }
            } else {
                received.complete(job);
            }
        });
        return poll;
    }
}
