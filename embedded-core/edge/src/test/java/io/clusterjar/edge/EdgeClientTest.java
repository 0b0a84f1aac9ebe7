package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentClosedException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.internal.client.SessionPool;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client's methods, limits and thread safety, in real time. Key {@code b} is local, and {@code a} is remote. */
class EdgeClientTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(0).start();
    private final SessionPool pool = new SessionPool("shop", List.of(Handles.server(cluster.masterOf("b"))));
    private final EdgeClient client = new EdgeClient(pool);
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        pool.close();
        cluster.close();
        threads.shutdownNow();
    }

    @Test
    void shouldConvertReplies() {
        byte[] binary = {0, -1, '\r', '\n'};

        client.executeBytes("SET".getBytes(UTF_8), "a".getBytes(UTF_8), binary);

        assertThat(client.executeBytes("GET".getBytes(UTF_8), "a".getBytes(UTF_8)))
                .isEqualTo(binary);
        assertThat(client.exists("a")).isTrue();
        assertThat(client.del("a")).isTrue();
        assertThat(client.del("a")).isFalse();
        assertThat(client.get("a")).isNull();
        assertThat(client.eval("return {redis.call('INCR', KEYS[1]), ARGV[1]}", List.of("a"), "ü"))
                .isEqualTo(List.of(1L, "ü"));
    }

    @Test
    void shouldRejectBadArguments() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.execute("MULTI"))
                .withMessageContaining("eval");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> client.execute("wait", "1", "0"))
                .withMessageContaining("waitingForReplicas");
        assertThatIllegalArgumentException().isThrownBy(() -> client.execute("SUBSCRIBE", "news"));
        assertThatIllegalArgumentException().isThrownBy(() -> client.execute("SELECT", "1"));
        assertThatIllegalArgumentException().isThrownBy(() -> client.withTimeout(Duration.ZERO));
        assertThatIllegalArgumentException().isThrownBy(() -> client.withTimeout(Duration.ofDays(2)));
        assertThatIllegalArgumentException().isThrownBy(() -> client.waitingForReplicas(-1));
    }

    @Test
    void shouldCountEveryIncrementWhenThreadsShareClient() throws Exception {
        List<Future<?>> writers = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            writers.add(threads.submit(() -> {
                for (int n = 0; n < 200; n++) {
                    client.incr("a");
                    client.incr("b");
                }
            }));
        }
        for (Future<?> writer : writers) {
            writer.get();
        }

        assertThat(client.get("a")).isEqualTo("1600");
        assertThat(client.get("b")).isEqualTo("1600");
    }

    @Test
    void shouldServeOtherThreadsWhileCommandBlocks() throws Exception {
        Future<?> popped = threads.submit(() -> client.execute("BLPOP", "b", "0"));
        awaitBlocked("b", 1);

        client.execute("RPUSH", "b", "job");

        assertThat(popped.get()).isEqualTo(List.of("b", "job"));
    }

    @Tag("slow")
    @Test
    void shouldServeOtherCommandsWhileManyAreBlocked() {
        int blocked = 300;
        for (int i = 0; i < blocked; i++) {
            threads.execute(() -> client.withTimeout(Duration.ofMinutes(3)).execute("BLPOP", "a", "0"));
        }
        awaitBlocked("a", blocked);

        assertThat(client.get("b")).isNull();
        for (int i = 0; i < blocked; i++) {
            assertThat(client.execute("RPUSH", "a", "job")).isEqualTo(1L);
        }
    }

    @Test
    void shouldEndRetriesWhenClosed() {
        cluster.masterOf("b").stop();
        Future<?> write = threads.submit(() -> client.incr("b"));

        pool.close();

        assertThatThrownBy(write::get).hasCauseInstanceOf(DeploymentClosedException.class);
        assertThatThrownBy(() -> client.get("a")).hasMessage("shop is closed");
    }

    @Test
    void shouldEndRetriesWhenInterrupted() {
        cluster.masterOf("b").stop();
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> client.incr("b")).hasMessage("INCR was interrupted, and has changed nothing");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void shouldNotSendToOtherMachineWhenInterrupted() {
        client.incr("a");
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> client.incr("a")).hasMessage("INCR was interrupted, and has changed nothing");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(client.get("a")).isEqualTo("1");
    }

    private void awaitBlocked(String key, int clients) {
        cluster.await()
                .until(
                        clients + " clients are blocked",
                        () -> String.valueOf(cluster.masterOf(key).execute("INFO", "clients"))
                                .contains("blocked_clients:" + clients + "\r"));
    }
}
