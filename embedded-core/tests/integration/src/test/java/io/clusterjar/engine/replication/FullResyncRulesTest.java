package io.clusterjar.engine.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a master counts, keeps and disconnects a replica during a full resync, diskless and from its disk. */
class FullResyncRulesTest {
    private static final int TIMEOUT_S = 10;

    private final EmbeddedRedis redis = EmbeddedRedis.builder()
            .replicas(1)
            .config("repl-timeout", Integer.toString(TIMEOUT_S))
            .config("repl-ping-replica-period", "1")
            .config("rdbcompression", "no")
            .startStepped(1);
    private final ClusterNode master = redis.initialMaster();
    private final ClusterNode replica = redis.replicas().get(0);

    @AfterEach
    void close() {
        redis.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldNotCountAReplicaAsGoodWhileItReceivesItsSnapshot(String diskless) {
        master.execute("CONFIG", "SET", "min-replicas-to-write", "1", "min-replicas-max-lag", "100");
        startSlowTransfer(diskless, 4);

        assertThat(info(master)).contains("connected_slaves:1", "min_slaves_good_slaves:0");
        assertThatThrownBy(() -> master.execute("SET", "k", "v")).hasMessageContaining("NOREPLICAS");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldDisconnectAReplicaWhenItsTransferStallsForReplTimeout(String diskless) {
        startSlowTransfer(diskless, 16);
        advanceSeconds(TIMEOUT_S + 2);
        assertThat(info(master)).as("a transfer that advances").contains("connected_slaves:1", "sync_full:1\r");

        redis.network().partition(master, replica);
        advanceSeconds(TIMEOUT_S - 3);
        assertThat(info(master)).as("before the timeout").contains("connected_slaves:1");

        advanceSeconds(6);
        assertThat(info(master)).as("after the timeout").contains("connected_slaves:0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldSendKeepalivesWhileAReplicaLoadsForLongerThanReplTimeout(String diskless) {
        replica.execute("CONFIG", "SET", "key-load-delay", "1000000");
        startResync(diskless, 60, 10);

        advanceSeconds(3 * TIMEOUT_S);

        assertThat(info(replica)).contains("\nloading:1");
        assertThat(info(master)).contains("connected_slaves:1", "sync_full:1\r");
    }

    /** Starts a transfer that takes two seconds per megabyte. */
    private void startSlowTransfer(String diskless, int megabytes) {
        redis.network().link(master, replica).bandwidth(500_000);
        startResync(diskless, megabytes, 1_000_000);
        advanceSeconds(3);
        assertThat(info(replica)).contains("master_sync_in_progress:1", "\nloading:0");
    }

    private void startResync(String diskless, int keys, int valueBytes) {
        master.execute("CONFIG", "SET", "repl-diskless-sync", diskless);
        master.execute("DEBUG", "POPULATE", Integer.toString(keys), "key", Integer.toString(valueBytes));
        master.execute("CONFIG", "RESETSTAT");
        replica.execute("REPLICAOF", "NO", "ONE"); // changes the replication ID
        replica.execute("REPLICAOF", master.host(), Integer.toString(master.port()));
    }

    private static String info(ClusterNode node) {
        return String.valueOf(node.execute("INFO", "replication", "persistence", "stats"));
    }

    private void advanceSeconds(long seconds) {
        redis.clock().advance(Duration.ofSeconds(seconds));
    }
}
