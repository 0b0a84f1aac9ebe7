package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ServerVersion;
import io.clusterjar.testing.Poll;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import redis.clients.jedis.Jedis;

/** Runs a replica with an outbox against a real central server of each version. */
@Tag("slow")
class UpstreamVersionsTest {
    private static final String HOST = "127.0.0.1";
    private static final int TIMEOUT_MS = 60_000;
    private static final long EXPIRY_MS = 4_102_444_800_000L;
    private static final String VALUE = "x".repeat(500);

    @ParameterizedTest
    @TieredSource(
            value = "redis-8.8, REDIS_8_8, true",
            addsLong = {
                "redis-7.2, REDIS_7_2, false",
                "redis-7.4, REDIS_7_4, true",
                "valkey-8.1, VALKEY_8_1, false",
                "valkey-9.1, VALKEY_9_1, true"
            })
    void shouldReplicateAndDeliverEventsWhenTheMasterIsReal(
            String version, RealServer server, boolean fieldTtls, @TempDir Path directory) throws Exception {
        try (RealRedis real = RealRedis.start(server, "--repl-diskless-sync-delay", "0");
                RespClient master = real.connect()) {
            write(master, "snapshot", fieldTtls);
            Upstream central = Upstream.at(HOST, real.port());
            try (EdgeRedis edge = EdgeRedis.builder(directory)
                            .version(ServerVersion.parse(version))
                            .replicaOf(central)
                            .outbox(central, "events:box")
                            .start();
                    Jedis replica = new Jedis(HOST, edge.port(), TIMEOUT_MS)) {
                Poll.until("the link is up", () -> replica.info("replication").contains("master_link_status:up"));
                write(master, "live", fieldTtls);
                edge.outbox().add(Map.of("number", "1"));
                Poll.until("the event is replicated back", () -> replica.xlen("events:box") == 1);

                for (String prefix : List.of("snapshot", "live")) {
                    assertWritten(replica, prefix, fieldTtls);
                }
                assertThat(master.call("INFO", "stats")).contains("sync_full:1\r\n");
            }
        }
    }

    private static void write(RespClient master, String prefix, boolean fieldTtls) {
        master.call("HSET", prefix + ":hash", "a", VALUE, "b", "2");
        if (fieldTtls) {
            master.call("HPEXPIREAT", prefix + ":hash", "" + EXPIRY_MS, "FIELDS", "1", "a");
        }
        master.call("XADD", prefix + ":stream", "1-1", "field", VALUE);
        master.call("XGROUP", "CREATE", prefix + ":stream", "group", "0");
        master.call("XREADGROUP", "GROUP", "group", "alice", "STREAMS", prefix + ":stream", ">");
    }

    private static void assertWritten(Jedis replica, String prefix, boolean fieldTtls) {
        assertThat(replica.hgetAll(prefix + ":hash")).isEqualTo(Map.of("a", VALUE, "b", "2"));
        assertThat(replica.xrange(prefix + ":stream", "-", "+").get(0).getFields())
                .isEqualTo(Map.of("field", VALUE));
        assertThat(replica.xpending(prefix + ":stream", "group").getConsumerMessageCount())
                .isEqualTo(Map.of("alice", 1L));
        if (fieldTtls) {
            assertThat(replica.hpexpireTime(prefix + ":hash", "a", "b")).containsExactly(EXPIRY_MS, -1L);
        }
    }
}
