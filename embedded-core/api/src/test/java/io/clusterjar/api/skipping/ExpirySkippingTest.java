package io.clusterjar.api.skipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.access.Handles;
import io.clusterjar.runtime.ClusterTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.SafeEncoder;

/** Verifies the expiry of more keys than one sample holds while idle time is skipped. */
class ExpirySkippingTest {
    private static final int KEYS = 3000;
    /** A prime, which scatters the deadlines over the keys. */
    private static final int STRIDE = 1009;

    private static final int KEYS_PER_TICK = 10;
    /** Keys that outlive the test, so that the database never fits into one sample. */
    private static final int LASTING_KEYS = 20;

    private static final long HOUR_MS = 3_600_000;

    @Test
    void shouldPlaySecondsPerDeadlineAndExpireInOrderWhenThousandsOfKeysHaveATtl() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start();
                Connection subscriber = subscribe(redis.node(0))) {
            ClusterNode master = redis.node(0);
            redis.nodes().forEach(node -> node.execute("CONFIG", "SET", "save", "")); // saves are deadlines too
            redis.clock().freeze();
            long startMs = redis.clock().now().toEpochMilli();
            TreeMap<Long, String> deadlines = new TreeMap<>();
            for (int i = 0; i < KEYS; i++) {
                int rank = i * STRIDE % KEYS;
                long atMs = startMs + (1 + rank / KEYS_PER_TICK) * HOUR_MS + rank % KEYS_PER_TICK;
                master.execute("SET", "key" + i, "value", "PXAT", Long.toString(atMs));
                deadlines.put(atMs, "key" + i);
            }
            for (int i = 0; i < LASTING_KEYS; i++) {
                master.execute("SET", "lasting" + i, "value", "PX", Long.toString(KEYS * HOUR_MS));
            }
            ClusterTime time = Handles.deployment(redis).launcher().runtime().time();
            long playedNs = time.heartbeatNs();

            redis.clock().advance(Duration.ofHours(10).plusMinutes(30));
            assertKeyCount(redis, LASTING_KEYS + KEYS - 10 * KEYS_PER_TICK);

            // These writes change keys that are already queued for expiry.
            long nextMs = startMs + 11 * HOUR_MS;
            master.execute("PERSIST", deadlines.remove(nextMs));
            master.execute("DEL", deadlines.remove(nextMs + 1));
            move(master, deadlines, nextMs + 2, nextMs + HOUR_MS + KEYS_PER_TICK);
            move(master, deadlines, deadlines.lastKey(), nextMs + HOUR_MS - 1);
            redis.clock().advance(Duration.ofHours(KEYS / KEYS_PER_TICK));

            assertThat(Duration.ofNanos(time.heartbeatNs() - playedNs))
                    .isLessThan(Duration.ofSeconds(12L * KEYS / KEYS_PER_TICK));
            assertKeyCount(redis, LASTING_KEYS + 1);
            List<String> expired = new ArrayList<>();
            while (expired.size() < deadlines.size()) {
                expired.add(SafeEncoder.encode(
                        (byte[]) subscriber.getObjectMultiBulkReply().get(2)));
            }
            assertThat(expired).isEqualTo(List.copyOf(deadlines.values()));
        }
    }

    @Test
    void shouldExpireEveryKeyOnTimeWhenHundredsShareADeadline() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).start()) {
            redis.clock().freeze();
            for (int i = 0; i < 600; i++) {
                redis.node(0).execute("SET", "key" + i, "value", "EX", i % 2 == 0 ? "3600" : "7200");
            }

            redis.clock().advance(Duration.ofSeconds(3601));

            assertKeyCount(redis, 300);
        }
    }

    private static Connection subscribe(ClusterNode node) {
        node.execute("CONFIG", "SET", "notify-keyspace-events", "Ex");
        Connection subscriber = new Connection(node.host(), node.port());
        subscriber.sendCommand(Protocol.Command.SUBSCRIBE, "__keyevent@0__:expired");
        subscriber.getObjectMultiBulkReply();
        return subscriber;
    }

    private static void move(ClusterNode master, TreeMap<Long, String> deadlines, long fromMs, long toMs) {
        String key = deadlines.remove(fromMs);
        master.execute("PEXPIREAT", key, Long.toString(toMs));
        deadlines.put(toMs, key);
    }

    private static void assertKeyCount(EmbeddedRedis redis, long count) {
        assertThat(redis.node(0).keyCount()).as("master").isEqualTo(count);
        assertThat(redis.node(1).keyCount()).as("replica").isEqualTo(count);
    }
}
