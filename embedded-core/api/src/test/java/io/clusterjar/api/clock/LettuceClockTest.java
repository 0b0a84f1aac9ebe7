package io.clusterjar.api.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.BlockingCall;
import io.clusterjar.EmbeddedRedis;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.netty.util.Timeout;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The user's own Lettuce client, with its timers on the cluster clock. */
class LettuceClockTest {
    private final EmbeddedRedis redis = EmbeddedRedis.builder().start();
    private final ClientResources resources = redis.clock()
            .lettuceResources(ClientResources.builder()
                    .reconnectDelay(Delay.constant(Duration.ofMinutes(10)))
                    .build());
    private final RedisClient client = RedisClient.create(
            resources, RedisURI.create("127.0.0.1", redis.node(0).port()));
    private StatefulRedisConnection<String, String> connection;
    private Instant start;

    @BeforeEach
    void connect() {
        client.setOptions(
                ClientOptions.builder().timeoutOptions(TimeoutOptions.enabled()).build());
        connection = client.connect();
        redis.clock().freeze();
        start = redis.clock().now();
    }

    @AfterEach
    void close() {
        client.shutdown(0, 2, TimeUnit.SECONDS);
        resources.shutdown(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
        redis.close();
    }

    private long elapsedMs() {
        return Duration.between(start, redis.clock().now()).toMillis();
    }

    @Test
    void shouldTimeOutASynchronousCallAtItsDeadline() {
        redis.node(0).pause();
        BlockingCall<String> call =
                redis.await().inBackground(() -> connection.sync().get("k"));

        redis.clock().advance(Duration.ofMillis(59_999));
        assertThat(call.isDone()).isFalse();
        redis.clock().advance(Duration.ofMillis(1));

        assertThat(call.isDone()).isTrue();
        assertThatThrownBy(call::result).isInstanceOf(RedisCommandTimeoutException.class);
    }

    @Test
    void shouldStopAtEachAsynchronousRetryWhenSkippingIdleTime() {
        List<Long> timeoutsMs = new CopyOnWriteArrayList<>();
        connection.setTimeout(Duration.ofHours(1));
        redis.node(0).pause();
        getWithRetries(3, timeoutsMs);

        redis.clock().advance(Duration.ofDays(30));

        assertThat(timeoutsMs).containsExactly(3_600_000L, 7_200_000L, 10_800_000L);
    }

    private void getWithRetries(int attempts, List<Long> timeoutsMs) {
        if (attempts > 0) {
            connection.async().get("k").whenComplete((value, failure) -> {
                timeoutsMs.add(elapsedMs());
                getWithRetries(attempts - 1, timeoutsMs);
            });
        }
    }

    @Test
    void shouldPassNoTimeWhileTheNodeAnswers() {
        BlockingCall<Long> call = redis.await().fastForward().inBackground(() -> {
            connection.sync().blpop(30, "jobs");
            long repliedMs = elapsedMs();
            for (int i = 0; i < 200; i++) {
                connection.sync().incr("n");
            }
            return elapsedMs() - repliedMs;
        });

        assertThat(call.result()).isZero();
        assertThat(elapsedMs()).isBetween(30_000L, 30_200L);
    }

    @Test
    @Tag("slow")
    void shouldAdvanceWhenTheClientIsNeverIdle() {
        AtomicBoolean stop = new AtomicBoolean();
        CompletableFuture<Void> load = new CompletableFuture<>();
        incrementUntil(stop, load);
        try {
            redis.await().until("the load has started", () -> redis.node(0).execute("GET", "n") != null);
            redis.clock().advance(Duration.ofMinutes(3));
        } finally {
            stop.set(true);
        }

        assertThat(load).succeedsWithin(Duration.ofSeconds(60));
    }

    private void incrementUntil(AtomicBoolean stop, CompletableFuture<Void> ended) {
        connection
                .async()
                .incr("n")
                .whenCompleteAsync(
                        (value, failure) -> {
                            if (failure != null) {
                                ended.completeExceptionally(failure);
                            } else if (stop.get()) {
                                ended.complete(null);
                            } else {
                                incrementUntil(stop, ended);
                            }
                        },
                        resources.eventExecutorGroup());
    }

    /** Without command timeouts, only the node's sockets show that the client is active. */
    @Tag("slow")
    @Test
    void shouldFinishAChainOfRequestsBeforeTheAdvanceEnds() {
        client.setOptions(
                ClientOptions.builder().timeoutOptions(TimeoutOptions.create()).build());
        StatefulRedisConnection<String, String> untimed = client.connect();

        for (int round = 1; round <= 100; round++) {
            CompletableFuture<Long> first = new CompletableFuture<>();
            CompletableFuture<Long> last = first;
            for (int i = 0; i < 8; i++) {
                last = last.thenCompose(previous -> untimed.async().incr("n"));
            }
            resources.timer().newTimeout(expired -> first.complete(0L), 1, TimeUnit.SECONDS);

            redis.clock().advance(Duration.ofSeconds(1));

            assertThat(last).isCompletedWithValue(8L * round);
        }
    }

    @Test
    void shouldReconnectAfterItsDelayInClusterTime() {
        redis.node(0).crash();
        redis.node(0).restart();

        redis.clock().advance(Duration.ofMinutes(9));
        assertThat(connection.isOpen()).isFalse();
        redis.clock().advance(Duration.ofMinutes(2));

        assertThat(connection.isOpen()).isTrue();
    }

    @Tag("slow")
    @Test
    void shouldFollowTheSpeedOfTheClock() {
        connection.setTimeout(Duration.ofMinutes(10));
        redis.node(0).pause();
        RedisFuture<String> reply = connection.async().get("k");

        redis.clock().speed(5000);
        redis.clock().unfreeze();

        assertThatThrownBy(() -> redis.await().resultOf(reply)).hasCauseInstanceOf(RedisCommandTimeoutException.class);
    }

    @Test
    void shouldKeepTimersWhenReset() {
        redis.clock().advance(Duration.ofHours(1));
        Timeout timeout = resources.timer().newTimeout(expired -> {}, 10, TimeUnit.MINUTES);
        Timeout cancelled = resources.timer().newTimeout(expired -> {}, 10, TimeUnit.MINUTES);
        assertThat(cancelled.cancel()).isTrue();

        redis.reset();
        assertThat(timeout.isExpired()).isFalse();
        redis.clock().advance(Duration.ofMinutes(10));

        assertThat(timeout.isExpired()).isTrue();
        assertThat(cancelled.isExpired()).isFalse();
    }

    @Test
    void shouldEndItsThreadAndUseRealTimeWhenClosed() throws Exception {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        resources.timer().newTimeout(expired -> thread.complete(Thread.currentThread()), 1, TimeUnit.SECONDS);
        redis.clock().advance(Duration.ofSeconds(1));
        CompletableFuture<Timeout> before = new CompletableFuture<>();
        CompletableFuture<Timeout> after = new CompletableFuture<>();
        resources.timer().newTimeout(before::complete, 10, TimeUnit.MILLISECONDS);

        redis.close();
        resources.timer().newTimeout(after::complete, 10, TimeUnit.MILLISECONDS);

        assertThat(thread.get().isAlive()).isFalse();
        assertThat(CompletableFuture.allOf(before, after)).succeedsWithin(Duration.ofSeconds(60));
    }

    @Test
    void shouldRejectOtherTypes() {
        assertThatThrownBy(() -> redis.clock().lettuceResources(ClientResources.builder()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("must be an io.lettuce.core.resource.ClientResources");
    }

    @Test
    void shouldShowClusterTimeOnAJavaClock() {
        ZoneId tokyo = ZoneId.of("Asia/Tokyo");
        Clock clock = redis.clock().asJavaClock().withZone(tokyo);

        redis.clock().advance(Duration.ofDays(1));

        assertThat(clock.instant()).isEqualTo(start.plus(Duration.ofDays(1)));
        assertThat(clock.getZone()).isEqualTo(tokyo);
    }
}
