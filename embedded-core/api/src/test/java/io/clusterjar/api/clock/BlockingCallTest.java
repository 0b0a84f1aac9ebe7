package io.clusterjar.api.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.BlockingCall;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedRedis;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Blocking calls of clients whose own timeouts pass in real time. */
class BlockingCallTest {
    private final EmbeddedRedis redis = EmbeddedRedis.builder().start();

    @AfterEach
    void close() {
        redis.close();
    }

    private List<String> pop(int timeoutSeconds) {
        try (Jedis jedis = new Jedis("127.0.0.1", redis.node(0).port(), 60_000)) {
            return jedis.blpop(timeoutSeconds, "jobs");
        }
    }

    private static Object waitForever() throws InterruptedException {
        new CountDownLatch(1).await();
        return "unreachable";
    }

    @Test
    void shouldReturnWhenTheRequestHasArrived() {
        BlockingCall<List<String>> call = redis.await().inBackground(() -> pop(0));

        assertThat(redis.node(0).execute("INFO", "clients")).asString().contains("blocked_clients:1");
        assertThat(call.isDone()).isFalse();
        redis.node(0).execute("RPUSH", "jobs", "a");
        assertThat(call.result()).containsExactly("jobs", "a");
    }

    @Test
    void shouldAdvanceUntilTheCallEndsWhenFastForwarding() {
        redis.clock().freeze();
        Instant start = redis.clock().now();

        assertThat(redis.await().fastForward().inBackground(() -> pop(90)).result())
                .isNull();

        assertThat(redis.clock().now()).isAfterOrEqualTo(start.plusSeconds(90));
    }

    @Test
    void shouldThrowTheExceptionOfTheCall() {
        BlockingCall<List<String>> call = redis.await().inBackground(() -> pop(0));
        redis.node(0).crash();
        assertThatThrownBy(call::result).isInstanceOf(JedisConnectionException.class);

        IOException checked = new IOException("checked");
        BlockingCall<Object> failing = redis.await().inBackground(() -> {
            throw checked;
        });
        assertThatThrownBy(failing::result).isSameAs(checked);
    }

    @Tag("slow")
    @Test
    void shouldTimeOutWhenTheCallNeverReturns() {
        BlockingCall<Object> call =
                redis.await().atMost(Duration.ofSeconds(2)).inBackground(BlockingCallTest::waitForever);

        assertThatThrownBy(call::result)
                .isInstanceOf(AwaitTimeoutException.class)
                .cause()
                .hasStackTraceContaining("waitForever");
        assertThat(call.isDone()).isTrue();
    }

    @Test
    void shouldFailAndRestartTheClockWhenTheCallNeverBlocks() {
        assertThatThrownBy(() -> redis.await().atMost(Duration.ofMillis(200)).inBackground(() -> {
                    Thread.sleep(Long.MAX_VALUE);
                    return "unreachable";
                }))
                .isInstanceOf(ClusterjarException.class)
                .hasMessageContaining("waiting for a background call to block or return");

        Instant failedAt = redis.clock().now();
        redis.await().until("the clock runs", () -> redis.clock().now().isAfter(failedAt));
    }

    @Test
    void shouldLetTheCallAdvanceTheClock() {
        Instant start = redis.clock().now();

        BlockingCall<Instant> call = redis.await().inBackground(() -> {
            redis.clock().advance(Duration.ofSeconds(5));
            return redis.clock().now();
        });

        assertThat(call.result()).isAfterOrEqualTo(start.plusSeconds(5));
    }

    @Test
    void shouldCancelTheCallWhenReset() {
        BlockingCall<Object> call = redis.await().inBackground(BlockingCallTest::waitForever);

        redis.reset();

        assertThatThrownBy(call::result)
                .isInstanceOf(CancellationException.class)
                .hasMessageContaining("was reset");
    }

    @Test
    void shouldEndTheThreadWhenClosed() {
        AtomicReference<Thread> thread = new AtomicReference<>();
        BlockingCall<List<String>> call = redis.await().inBackground(() -> {
            thread.set(Thread.currentThread());
            return pop(0);
        });

        redis.close();

        assertThat(thread.get().isAlive()).isFalse();
        assertThat(call.isDone()).isTrue();
    }
}
