package io.clusterjar.engine.scripting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.SlotRange;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests scripts in in-process calls and embedded clusters. */
class ScriptsTest {
    private static final String RELEASE =
            "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) else return 0 end";

    private static RespClient connect(int port) throws IOException {
        return new RespClient(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    @Test
    void shouldRunOnMasterOfKey() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start()) {
            for (String key : List.of("a", "b", "c")) {
                cluster.client().execute("SET", key, "mine");
                assertThat(cluster.client().execute("EVAL", RELEASE, "1", key, "other"))
                        .isEqualTo(0L);
                assertThat(cluster.client().execute("EVAL", RELEASE, "1", key, "mine"))
                        .isEqualTo(1L);
                assertThat(cluster.client().execute("GET", key)).isNull();
            }
        }
    }

    @Test
    void shouldReachReplicas() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            redis.client().execute("EVAL", "for i = 1, 10 do redis.call('rpush', KEYS[1], i) end", "1", "list");
            redis.await().replicated();
            assertThat(redis.node(1).execute("LRANGE", "list", "0", "-1"))
                    .isEqualTo(IntStream.rangeClosed(1, 10)
                            .mapToObj(Integer::toString)
                            .toList());
        }
    }

    @Test
    void shouldFreezeTimeDuringScript() {
        String script = "local before = redis.call('TIME') redis.call('set', 'k', 1, 'px', 1) "
                + "for i = 1, 10000000 do end "
                + "local after = redis.call('TIME') "
                + "return {before[1] == after[1] and before[2] == after[2] and 'same' or 'other', redis.call('get', 'k')}";
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            assertThat(redis.client().execute("EVAL", script, "0")).isEqualTo(List.of("same", "1"));
        }
    }

    /** Scripts derive unique names from {@code TIME}. */
    @Test
    void shouldSeeDistinctTimesWhenClockIsFrozen() {
        String script = "local t = redis.call('TIME') return t[1] .. '.' .. ('%06d'):format(t[2])";
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            List<String> seen = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                seen.add(String.valueOf(redis.node(0).execute("EVAL", script, "0")));
            }
            assertThat(seen).doesNotHaveDuplicates().isSorted();

            redis.node(0).clock().skew(Duration.ofHours(-1));
            assertThat(String.valueOf(redis.node(0).execute("EVAL", script, "0")))
                    .as("a clock that was set back")
                    .isLessThan(seen.get(0));
        }
    }

    @Tag("slow")
    @Test
    void shouldMakeInProcessCallsWaitForScript() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .config("busy-reply-threshold", "0")
                        .start();
                RespClient client = connect(redis.port())) {
            client.send(RespText.splitArgs("EVAL \"for i = 1, 3e7 do end return redis.call('incr', 'n')\" 0"));
            CompletableFuture<byte[]> reply = CompletableFuture.supplyAsync(client::read);
            while (!reply.isDone()) {
                assertThat(redis.node(0).execute("PING")).isEqualTo("PONG");
            }
            assertThat(redis.node(0).execute("GET", "n")).isEqualTo("1");
        }
    }

    @Tag("slow")
    @Test
    void shouldNotBlockResharding() throws IOException {
        AtomicBoolean done = new AtomicBoolean();
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(2).start();
                RespClient client = connect(cluster.nodes().get(0).port())) {
            CompletableFuture<Void> scripts = CompletableFuture.runAsync(() -> {
                while (!done.get()) {
                    client.call("EVAL", "for i = 1, 5e6 do end", "0");
                }
            });
            for (int i = 0; i < 10; i++) {
                cluster.reshard(new SlotRange(i, i)).to(cluster.nodes().get(1));
            }
            done.set(true);
            scripts.join();
            assertThat(cluster.masterOfSlot(9)).isEqualTo(cluster.nodes().get(1));
        }
    }

    @Test
    void shouldFlushScriptsWhenNodeIsReset() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().start()) {
            Object name = redis.client().execute("SCRIPT", "LOAD", "return 1");
            assertThat(redis.client().execute("EVALSHA", String.valueOf(name), "0"))
                    .isEqualTo(1L);
            redis.reset();
            assertThatThrownBy(() -> redis.client().execute("EVALSHA", String.valueOf(name), "0"))
                    .hasMessageContaining("NOSCRIPT");
        }
    }
}
