package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Await;
import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.Handles;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.NodeRuntime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code atMost(..)} ends a wait whatever the nodes or the condition are doing. */
@Timeout(30)
class AwaitDeadlineTest {
    private static final Duration SHORT = Duration.ofMillis(50);

    @Test
    void shouldTimeOutWhenTheConditionWaitsForAReply() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            Await.Condition blocks = () -> redis.client().execute("BLPOP", "empty", "0") != null;

            assertThatThrownBy(() -> redis.await().atMost(SHORT).until("a value", blocks))
                    .isInstanceOf(AwaitTimeoutException.class);
            assertThatThrownBy(() -> redis.await().atMost(SHORT).fastForward().until("a value", blocks))
                    .isInstanceOf(AwaitTimeoutException.class);
            assertThat(redis.client().execute("BLPOP", "empty", "0.01"))
                    .as("later waits have their own deadline")
                    .isNull();
        }
    }

    @Test
    void shouldTimeOutWhenTheConditionAwaitsWithALongerDeadline() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            Await.Assertions nested = () -> redis.await().node(redis.node(0)).isDown();

            assertThatThrownBy(() -> redis.await().atMost(SHORT).untilAsserted(nested))
                    .isInstanceOf(AwaitTimeoutException.class);
        }
    }

    @Test
    void shouldTimeOutWithinOneMomentWhenANodeNeverBecomesIdle() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            NodeRuntime runtime = Handles.deployment(redis).launcher().runtime();
            redis.clock().freeze();
            Instant start = redis.clock().now();
            NodeHost host = runtime.createHost("spinning");
            runtime.atSafepoint(() -> spin(host));
            Await await = redis.await().atMost(SHORT).fastForward();

            assertThatThrownBy(() -> await.node(redis.node(0)).isDown()).isInstanceOf(AwaitTimeoutException.class);
            assertThatThrownBy(() -> await.until("never", () -> false)).isInstanceOf(AwaitTimeoutException.class);
            assertThat(redis.clock().now()).isEqualTo(start);
        }
    }

    /** Uses 100 microseconds of every event-loop iteration, so that one moment takes a second. */
    private static void spin(NodeHost host) {
        long endNs = System.nanoTime() + 100_000;
        while (System.nanoTime() - endNs < 0) {
            Thread.onSpinWait();
        }
        host.timers().after(0, () -> spin(host));
    }

    @Test
    void shouldNotPassTheDeadlineWhenTimeIsVirtual() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            Instant deadline = redis.clock().now().plusMillis(60);

            assertThatThrownBy(() -> redis.await()
                            .atMost(Duration.ofMillis(60))
                            .until("too late", () -> redis.clock().now().isAfter(deadline)))
                    .isInstanceOf(AwaitTimeoutException.class);
            assertThat(redis.clock().now()).isEqualTo(deadline);
        }
    }
}
