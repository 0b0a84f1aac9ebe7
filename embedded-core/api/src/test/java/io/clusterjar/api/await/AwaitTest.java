package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.SetParams;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AwaitTest {
    private EmbeddedRedis redis;

    @BeforeAll
    void start() {
        redis = EmbeddedRedis.builder().replicas(1).start();
    }

    @AfterAll
    void close() {
        redis.close();
    }

    @BeforeEach
    void reset() {
        redis.reset();
    }

    @Test
    void shouldAllowARealClientInTheCondition() {
        try (Jedis writer = new Jedis("127.0.0.1", redis.port(), 60_000);
                Jedis reader = new Jedis("127.0.0.1", redis.node(1).port(), 60_000)) {
            writer.set("there", "1");

            redis.await().until("it is replicated", () -> reader.get("there") != null);

            writer.set("gone", "soon", SetParams.setParams().ex(70)); // exceeds the timeout of the wait
            redis.await().fastForward().until("it has expired", () -> writer.get("gone") == null);
            assertThat(writer.get("there")).isEqualTo("1");
        }
    }

    @Test
    void shouldKeepPollingWhenTheClientThrows() {
        redis.node(1).crash();
        try (Jedis reader = new Jedis("127.0.0.1", redis.node(1).port())) {
            assertThatThrownBy(() -> redis.await()
                            .atMost(Duration.ofMillis(50))
                            .until("it answers", () -> reader.ping().equals("PONG")))
                    .isInstanceOf(AwaitTimeoutException.class)
                    .hasMessageContaining("JedisConnectionException")
                    .hasMessageContaining("Timed out after 50ms waiting until it answers")
                    .hasCauseInstanceOf(JedisConnectionException.class);

            AtomicInteger attempts = new AtomicInteger();
            redis.await().untilAsserted(() -> {
                if (attempts.incrementAndGet() == 3) {
                    redis.node(1).restart();
                }
                assertThat(reader.ping()).isEqualTo("PONG");
            });
            assertThat(attempts).hasValueGreaterThanOrEqualTo(3);
        }
    }

    @Test
    void shouldRetryAfterCheckedExceptions() {
        AtomicInteger attempts = new AtomicInteger();
        redis.await().untilAsserted(() -> {
            if (attempts.incrementAndGet() < 3) {
                throw new IOException("not yet");
            }
        });
        redis.await().until("it is there", () -> {
            if (attempts.incrementAndGet() < 6) {
                throw new TimeoutException("not yet");
            }
            return true;
        });
        assertThat(attempts).hasValue(6);

        assertThatThrownBy(() -> redis.await()
                        .fastForward()
                        .atMost(Duration.ofMillis(50))
                        .until("it comes", () -> {
                            throw new IOException("never");
                        }))
                .hasMessageContaining("java.io.IOException: never")
                .hasMessageContaining("Timed out after 50ms (or 1h of cluster time) waiting until it comes");
    }

    @Test
    void shouldFailWhenTheConditionIsInterrupted() {
        assertThatThrownBy(() -> redis.await().until("it is there", () -> {
                    throw new InterruptedException();
                }))
                .isInstanceOf(ClusterjarException.class)
                .hasMessage("Interrupted while waiting for a condition");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void shouldAwaitTheResultOfAnotherThread() {
        CompletableFuture<String> popped = CompletableFuture.supplyAsync(() -> {
            try (Jedis jedis = new Jedis("127.0.0.1", redis.port(), 60_000)) {
                return jedis.blpop(0, "queue").get(1);
            }
        });
        try (LocalClient client = redis.client()) {
            client.execute("RPUSH", "queue", "job");
        }

        assertThat(redis.await().resultOf(popped)).isEqualTo("job");
        assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(
                        () -> redis.await().resultOf(CompletableFuture.failedFuture(new IllegalStateException("lost"))))
                .withMessageContaining("lost");
        assertThatThrownBy(() -> redis.await().atMost(Duration.ofMillis(50)).resultOf(new CompletableFuture<String>()))
                .isInstanceOf(AwaitTimeoutException.class)
                .hasMessageContaining("Timed out after 50ms waiting until the result of");
    }

    @Test
    void shouldAwaitCrashAndRestartOfANode() {
        ClusterNode replica = redis.node(1);
        CompletableFuture<Void> end = CompletableFuture.runAsync(() -> {
            replica.crash();
            redis.await().node(replica).isRunning();
        });

        redis.await().node(replica).isDown();
        replica.restart();

        redis.await().resultOf(end);
    }

    /** Otherwise {@code replicated()} would not wait for this replica. */
    @Test
    void shouldFindTheMasterWhenReplicaOfUsesAHostName() {
        redis.node(1).execute("REPLICAOF", "localhost", Integer.toString(redis.port()));
        assertThat(redis.node(1).master()).contains(redis.node(0));
    }

    @Test
    void shouldEvaluateSeveralQueriesAtOneMoment() {
        assertThat(redis.<Boolean>queryAtomically(
                        () -> redis.initialMaster().isMaster() && !redis.node(1).isMaster()))
                .isTrue();
    }
}
