package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests slow full resyncs with concurrent writes and link failures. */
@Tag("slow")
class SlowFullResyncTest {
    private EmbeddedRedis redis;
    private ClusterNode master;
    private ClusterNode replica;

    @BeforeEach
    void start() {
        redis = EmbeddedRedis.builder().replicas(1).startStepped(1);
        master = redis.initialMaster();
        replica = redis.nodes().get(1);
        replica.execute("REPLICAOF", "NO", "ONE");
        redis.clock().advance(Duration.ofMillis(10)); // Lets the master detect the disconnect.
        replica.execute("FLUSHALL");
        replica.execute("DEBUG", "CHANGE-REPL-ID");
        SplittableRandom random = new SplittableRandom(1);
        byte[] noise = new byte[300_000];
        for (int i = 0; i < 20; i++) {
            for (int at = 0; at < noise.length; at++) {
                noise[at] = (byte) (' ' + random.nextInt(95));
            }
            master.execute("SET", "key" + i, new String(noise, StandardCharsets.US_ASCII));
        }
    }

    @AfterEach
    void stop() {
        redis.close();
    }

    private void startReplication() {
        replica.execute("REPLICAOF", master.host(), Integer.toString(master.port()));
    }

    private String info(ClusterNode node) {
        return String.valueOf(node.execute("INFO", "replication"));
    }

    private void writeForAWhile() {
        for (int i = 0; i < 10; i++) {
            master.execute("APPEND", "key" + i, "!");
            master.execute("RPUSH", "list", Integer.toString(i));
            redis.clock().advance(Duration.ofMillis(50));
        }
    }

    private void assertReplicated() {
        redis.await().replicated();
        assertThat(replica.execute("DEBUG", "DIGEST")).isEqualTo(master.execute("DEBUG", "DIGEST"));
        assertThat(replica.execute("LLEN", "list")).isEqualTo(master.execute("LLEN", "list"));
    }

    @Test
    void shouldReplicateConcurrentWritesWhenBandwidthIsLimited() {
        redis.network().allLinks().bandwidth(2_000_000);
        startReplication();
        redis.clock().advance(Duration.ofSeconds(1));
        writeForAWhile();
        assertThat(info(master)).contains("state=send_bulk");
        assertThat(info(replica)).contains("master_sync_in_progress:1").contains("master_link_status:down");
        assertThat(replica.keyCount()).isZero();
        redis.clock().advance(Duration.ofSeconds(5));
        assertThat(info(master)).contains("state=online");
        writeForAWhile();
        assertReplicated();
    }

    @Test
    void shouldRestartTheResyncWhenTheLinkIsReset() {
        redis.network().allLinks().bandwidth(2_000_000);
        startReplication();
        redis.clock().advance(Duration.ofSeconds(1));
        redis.network().link(master, replica).reset();
        writeForAWhile();
        assertThat(replica.keyCount()).isZero();
        redis.clock().advance(Duration.ofSeconds(10));
        assertReplicated();
    }

    @Test
    void shouldHonourRdbKeySaveDelay() {
        master.execute("CONFIG", "SET", "rdb-key-save-delay", "100000"); // 2 seconds for 20 keys
        startReplication();
        redis.clock().advance(Duration.ofMillis(1500));
        assertThat(info(replica)).contains("master_sync_in_progress:1");
        writeForAWhile();
        redis.clock().advance(Duration.ofMillis(600));
        assertThat(info(replica)).contains("master_link_status:up");
        assertReplicated();
    }
}
