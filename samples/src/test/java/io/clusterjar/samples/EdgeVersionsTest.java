package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Pattern;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;

/** Runs the {@code edge} command against a real master of each version. Isolated, because it sets a system property. */
@Isolated
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The real servers do not run on Windows")
@ExtendWith(QuietEdgeLog.class)
class EdgeVersionsTest {
    private static final int TIMEOUT_MS = 60_000;
    private static final long EXPIRY_MS = 4_102_444_800_000L;
    private static final String VALUE = "x".repeat(500);
    private static final Pattern PORT = Pattern.compile("redis-cli -p (\\d+) ");

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "redis-7.2, REDIS_7_2, false",
        "redis-7.4, REDIS_7_4, true",
        "redis-8.8, REDIS_8_8, true",
        "valkey-8.1, VALKEY_8_1, false",
        "valkey-9.1, VALKEY_9_1, true"
    })
    void shouldReplicateAndDeliverEventsWhenTheMasterIsReal(String version, RealServer server, boolean fieldTtls) {
        try (EmbeddedRedis centre = startReal(ServerVersion.parse(version), server)) {
            ClusterNode master = centre.initialMaster();
            write(master, "snapshot", fieldTtls);
            CapturedOutput out = new CapturedOutput();
            CountDownLatch interrupted = new CountDownLatch(1);
            String[] args = {
                "edge", "--server-version", version, directory.resolve("box").toString(), master.address()
            };
            CompletableFuture<Integer> status =
                    CompletableFuture.supplyAsync(() -> Main.run(args, out.stream(), out.stream(), interrupted));
            try {
                centre.await().until("the link is up", () -> out.text().contains(" is up.") || status.isDone());
                assertThat(out.text()).contains(" is up.");
                assertFollows(master, out.text(), fieldTtls);
            } finally {
                interrupted.countDown();
                status.join();
            }
            assertThat(status).isCompletedWithValue(Main.OK);
        }
    }

    private static void assertFollows(ClusterNode master, String output, boolean fieldTtls) {
        List<Integer> ports = PORT.matcher(output)
                .results()
                .map(port -> Integer.valueOf(port.group(1)))
                .toList();
        try (Jedis replica = new Jedis("127.0.0.1", ports.get(0), TIMEOUT_MS);
                Jedis outbox = new Jedis("127.0.0.1", ports.get(1), TIMEOUT_MS)) {
            write(master, "live", fieldTtls);
            outbox.xadd("events", StreamEntryID.NEW_ENTRY, Map.of("number", "1"));
            master.deployment().await().until("the event is replicated back", () -> replica.xlen("events:box") == 1);

            for (String prefix : List.of("snapshot", "live")) {
                assertThat(replica.hgetAll(prefix + ":hash")).isEqualTo(Map.of("a", VALUE, "b", "2"));
                assertThat(replica.xrange(prefix + ":stream", "-", "+").get(0).getFields())
                        .isEqualTo(Map.of("field", VALUE));
                assertThat(replica.xpending(prefix + ":stream", "group").getConsumerMessageCount())
                        .isEqualTo(Map.of("alice", 1L));
                if (fieldTtls) {
                    assertThat(replica.hpexpireTime(prefix + ":hash", "a", "b")).containsExactly(EXPIRY_MS, -1L);
                }
            }
            assertThat((String) master.execute("INFO", "stats")).contains("sync_full:1\r\n");
        }
    }

    private static void write(ClusterNode master, String prefix, boolean fieldTtls) {
        master.execute("HSET", prefix + ":hash", "a", VALUE, "b", "2");
        if (fieldTtls) {
            master.execute("HPEXPIREAT", prefix + ":hash", "" + EXPIRY_MS, "FIELDS", "1", "a");
        }
        master.execute("XADD", prefix + ":stream", "1-1", "field", VALUE);
        master.execute("XGROUP", "CREATE", prefix + ":stream", "group", "0");
        master.execute("XREADGROUP", "GROUP", "group", "alice", "STREAMS", prefix + ":stream", ">");
    }

    private static EmbeddedRedis startReal(ServerVersion version, RealServer server) {
        String previous = System.setProperty(
                NodeEngine.BINARY_PROPERTY, RealRedis.require(server).toString());
        try {
            return EmbeddedRedis.builder()
                    .engine(NodeEngine.PROCESS)
                    .version(version)
                    .config("repl-diskless-sync-delay", "0")
                    .start();
        } finally {
            if (previous == null) {
                System.clearProperty(NodeEngine.BINARY_PROPERTY);
            } else {
                System.setProperty(NodeEngine.BINARY_PROPERTY, previous);
            }
        }
    }
}
