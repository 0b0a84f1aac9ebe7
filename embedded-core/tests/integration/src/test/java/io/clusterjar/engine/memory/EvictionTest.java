package io.clusterjar.engine.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests key eviction under {@code maxmemory} and client eviction under {@code maxmemory-clients}. */
@Tag("slow")
class EvictionTest {
    private static final int LIMIT_BYTES = 4_000_000;

    private static EmbeddedRedis start(String policy) {
        return EmbeddedRedis.builder()
                .config(Map.of("maxmemory", "" + LIMIT_BYTES, "maxmemory-policy", policy, "maxmemory-samples", "10"))
                .start();
    }

    private static long info(ClusterNode node, String field) {
        String info = (String) node.execute("INFO", "everything");
        int at = info.indexOf("\n" + field + ":") + field.length() + 2;
        return Long.parseLong(info.substring(at, info.indexOf('\r', at)));
    }

    private static int count(ClusterNode node, IntPredicate which, int keys) {
        return (int) IntStream.range(0, keys)
                .filter(which)
                .filter(i -> node.execute("EXISTS", "key:" + i).equals(1L))
                .count();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "allkeys-lru",
                "allkeys-lfu",
                "allkeys-random",
                "volatile-lru",
                "volatile-lfu",
                "volatile-random",
                "volatile-ttl"
            })
    @Tag("long")
    void shouldStayWithinTheLimitWhateverIsWritten(String policy) {
        SplittableRandom random = new SplittableRandom(7);
        try (EmbeddedRedis redis = start(policy)) {
            ClusterNode node = redis.node(0);
            for (int i = 0; i < 60_000; i++) {
                String key = "key:" + random.nextInt(30_000);
                switch (random.nextInt(6)) {
                    case 0 -> node.execute("DEL", key);
                    case 1 -> node.execute("SET", key, "x".repeat(random.nextInt(8_000)), "EX", "1000");
                    default -> node.execute("SET", key, "x".repeat(random.nextInt(400)), "EX", "" + (100 + i));
                }
                if (i % 500 == 0) {
                    assertThat(info(node, "used_memory")).isLessThan(LIMIT_BYTES / 100 * 105);
                }
            }
            assertThat(info(node, "evicted_keys")).isPositive();
            assertThat((Long) node.execute("DBSIZE")).isGreaterThan(1000);
        }
    }

    private static void growAny(LocalClient client, SplittableRandom random) {
        int key = random.nextInt(2_000);
        String word = "word:" + random.nextInt(100);
        switch (random.nextInt(6)) {
            case 0 -> client.execute("SADD", "set:" + key, word);
            case 1 -> client.execute("ZADD", "scores:" + key, "" + key, word);
            case 2 -> client.execute("HSET", "hash:" + key, word, word);
            case 3 -> client.execute("RPUSH", "list:" + key, word);
            case 4 -> client.execute("SETRANGE", "long:" + key, "" + random.nextInt(10_000), word);
            default -> client.execute("XADD", "stream:" + key, "*", word, word);
        }
    }

    @Test
    @Tag("long")
    void shouldStayWithinTheLimitWhenValuesOfEveryTypeGrow() {
        SplittableRandom random = new SplittableRandom(7);
        try (EmbeddedRedis redis = start("allkeys-lru");
                LocalClient client = redis.node(0).client()) {
            for (int i = 0; i < 200_000; i++) {
                growAny(client, random);
                if (i % 1_000 == 0) {
                    assertThat(info(redis.node(0), "used_memory")).isLessThan(LIMIT_BYTES / 100 * 105);
                }
            }
            assertThat(info(redis.node(0), "used_memory")).isGreaterThan(LIMIT_BYTES / 100 * 95);
        }
    }

    @ParameterizedTest
    @CsvSource({"allkeys-lru, 0.85", "allkeys-lfu, 0.85", "allkeys-random, 0.3"})
    @Tag("long")
    void shouldKeepHotKeys(String policy, double least) {
        try (EmbeddedRedis redis = start(policy)) {
            ClusterNode node = redis.node(0);
            int keys = 0;
            while (info(node, "evicted_keys") == 0) { // Fill to the limit. Every tenth key is then made hot.
                for (int i = 0; i < 500; i++) {
                    node.execute("SET", "key:" + keys++, "x".repeat(200));
                }
            }
            redis.clock().advance(Duration.ofSeconds(100));
            int known = keys;
            for (int round = 0; round < 30; round++) {
                for (int i = 0; i < known; i += 10) {
                    node.execute("GET", "key:" + i);
                }
            }
            int used = count(node, i -> i % 10 == 0, known);
            redis.clock().advance(Duration.ofSeconds(5));
            for (int i = 0; i < known / 2; i++) {
                node.execute("SET", "key:" + keys++, "x".repeat(200));
            }
            int left = count(node, i -> i % 10 == 0, known);
            assertThat((double) left / used).isGreaterThanOrEqualTo(least);
            assertThat(count(node, i -> i % 10 != 0, known)).isLessThan(known * 6 / 10);
        }
    }

    @Test
    @Tag("long")
    void shouldEvictTheShortestTtlFirst() {
        try (EmbeddedRedis redis = start("volatile-ttl")) {
            ClusterNode node = redis.node(0);
            for (int i = 0; i < 8_000; i++) {
                node.execute("SET", "key:" + i, "x".repeat(200), "EX", i % 2 == 0 ? "100" : "10000");
            }
            for (int i = 0; i < 3_500; i++) {
                node.execute("SET", "new:" + i, "x".repeat(200));
            }
            assertThat(count(node, i -> i % 2 == 1, 8_000)).isGreaterThan(3_500);
            assertThat(count(node, i -> i % 2 == 0, 8_000)).isLessThan(3_000);
        }
    }

    @Test
    @Tag("long")
    void shouldRejectWritesWhenNoKeyIsEvictable() {
        try (EmbeddedRedis redis = start("volatile-lru")) {
            ClusterNode node = redis.node(0);
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100_000; i++) {
                            node.execute("SET", "key:" + i, "x".repeat(200));
                        }
                    })
                    .isInstanceOf(RedisErrorException.class)
                    .hasMessageContaining("OOM command not allowed when used memory > 'maxmemory'");
            assertThat(node.execute("GET", "key:0")).isEqualTo("x".repeat(200));
            node.execute("DEL", "key:0", "key:1", "key:2");
            node.execute("SET", "key:0", "x");
        }
    }

    @Test
    void shouldPropagateEvictionsToReplicas() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .replicas(1)
                .config(Map.of("maxmemory", "" + LIMIT_BYTES, "maxmemory-policy", "allkeys-random"))
                .start()) {
            ClusterNode master = redis.node(0);
            for (int i = 0; i < 30_000; i++) {
                master.execute("SET", "key:" + i, "x".repeat(200));
            }
            redis.await()
                    .until(
                            "the replica has the same keys",
                            () -> redis.node(1).execute("DBSIZE").equals(master.execute("DBSIZE")));
            assertThat(info(redis.node(1), "evicted_keys")).isZero();
            assertThat((Long) master.execute("DBSIZE")).isLessThan(20_000);
        }
    }

    /** A script's writes are replicated when it ends, so none of its keys may be evicted earlier. */
    @Test
    @Tag("long")
    void shouldNotEvictWhileAScriptRuns() throws IOException {
        String script = "for i = 1, 8000 do redis.call('SET', 'key:' .. i, string.rep('x', 1000)) end "
                + "for i = 1, 3e7 do end return redis.call('DBSIZE')";
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .replicas(1)
                        .config(Map.of("maxmemory", "" + LIMIT_BYTES, "maxmemory-policy", "allkeys-random"))
                        .config("busy-reply-threshold", "1")
                        .start();
                RespClient scriptClient = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()));
                RespClient other = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()))) {
            scriptClient.send(Bytes.latin1("EVAL"), Bytes.latin1(script), Bytes.latin1("0"));
            CompletableFuture<byte[]> reply = CompletableFuture.supplyAsync(scriptClient::read);
            while (!reply.isDone()) { // Other clients keep sending requests.
                other.call("PING");
            }
            assertThat(Bytes.text(reply.join())).isEqualTo(":8000\r\n");
            other.call("PING");
            assertThat(info(redis.node(0), "evicted_keys")).isPositive();
            redis.await()
                    .until(
                            "the replica has the same keys",
                            () -> redis.node(1)
                                    .execute("DEBUG", "DIGEST")
                                    .equals(redis.node(0).execute("DEBUG", "DIGEST")));
        }
    }

    @Test
    @Tag("long")
    void shouldEvictTheLargestClient() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .config("maxmemory-clients", "2mb")
                        .start();
                RespClient modest = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()));
                RespClient greedy = new RespClient(new Socket(InetAddress.getLoopbackAddress(), redis.port()))) {
            assertThat(modest.call("PING")).isEqualTo("+PONG\r\n");
            greedy.call("MULTI");
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 100; i++) {
                            greedy.send(Bytes.latin1("SET"), Bytes.latin1("k"), new byte[100_000]);
                        }
                        greedy.call("PING");
                        throw new AssertionError("still there");
                    })
                    .isNotInstanceOf(AssertionError.class);
            assertThat(modest.call("PING")).isEqualTo("+PONG\r\n");
            assertThat(info(redis.node(0), "evicted_clients")).isEqualTo(1);
        }
    }
}
