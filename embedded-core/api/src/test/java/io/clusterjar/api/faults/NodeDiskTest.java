package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeState;
import io.clusterjar.SlotRange;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeDiskTest {
    private static EmbeddedClusterBuilder sixNodes() {
        return EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(2));
    }

    @Test
    void shouldStopWhenAVoteCannotBePersisted() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1)) {
            Fault first = cluster.node(1).disk().failFsync();
            cluster.node(2).disk().failFsync();

            cluster.node(0).crash();
            cluster.clock().advance(Duration.ofSeconds(30));

            assertThat(cluster.node(1).state()).isEqualTo(NodeState.DOWN);
            assertThat(cluster.node(2).state()).isEqualTo(NodeState.DOWN);
            assertThat(cluster.node(3).isMaster()).isFalse();
            assertThat(cluster.faults()).contains("fail-fsync node-2");

            first.close();
            assertThat(cluster.faults()).doesNotContain("fail-fsync node-2");
            cluster.healAll();
            cluster.nodes().stream().filter(node -> !node.isRunning()).forEach(ClusterNode::restart);
            cluster.await().converged();
        }
    }

    /** As with a network client, the node must stop if it cannot persist its cluster state. */
    @Test
    void shouldStopWhenAnInProcessChangeCannotBePersisted() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1);
                LocalClient client = cluster.node(2).client()) {
            cluster.node(1).disk().full();
            cluster.node(2).disk().full();

            assertThatThrownBy(() -> cluster.node(1).execute("CLUSTER", "BUMPEPOCH"))
                    .hasMessageContaining("No space left");
            assertThatThrownBy(() -> client.execute("CLUSTER", "BUMPEPOCH")).hasMessageContaining("No space left");
            cluster.clock().advance(Duration.ofMillis(1));

            assertThat(cluster.node(1).state()).isEqualTo(NodeState.DOWN);
            assertThat(cluster.node(2).state()).isEqualTo(NodeState.DOWN);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, DOWN", "2000, RUNNING"})
    void shouldStopAReplicaWhenAWriteArrivesBeforeItHasRetriedItsAof(long pauseMs, NodeState expected) {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).config("appendonly", "yes").startStepped(1)) {
            Fault full = redis.node(1).disk().full();
            redis.node(0).execute("INCR", "visits");
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(redis.node(1).state()).isEqualTo(NodeState.RUNNING);

            full.close();
            redis.clock().advance(Duration.ofMillis(pauseMs));
            redis.node(0).execute("INCR", "visits");
            redis.clock().advance(Duration.ofSeconds(1));

            assertThat(redis.node(1).state()).isEqualTo(expected);
        }
    }

    /** The other nodes still persist the change. */
    @Test
    void shouldStopAloneWhenItCannotWriteThatASlotHasMoved() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).startStepped(1)) {
            ClusterNode target = cluster.node(2);
            int slot = cluster.node(1).slots().get(0).first();
            cluster.node(0).disk().full();

            assertThatThrownBy(() -> cluster.reshard(new SlotRange(slot, slot)).to(target))
                    .hasMessageContaining("No space left");
            cluster.clock().advance(Duration.ofMillis(1));

            assertThat(cluster.node(0).state()).isEqualTo(NodeState.DOWN);
            target.crash();
            target.restart();
            assertThat(target.owns(slot)).isTrue();
        }
    }

    @Test
    void shouldBlockDuringASlowFsync() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1)) {
            cluster.node(1).disk().slow(Duration.ofSeconds(1));

            cluster.node(0).crash();
            boolean waited = cluster.clock()
                    .advanceUntil(() -> cluster.node(1).state() == NodeState.PAUSED, Duration.ofSeconds(30));

            assertThat(waited).isTrue();
            cluster.clock().advance(Duration.ofSeconds(30));
            assertThat(cluster.node(3).isMaster()).isTrue();
        }
    }

    @Test
    void shouldBlockForBothFsyncsOfOneIteration() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1);
                LocalClient client = cluster.node(1).client()) {
            cluster.node(1).disk().slow(Duration.ofSeconds(1));

            client.execute("MULTI");
            client.execute("CLUSTER", "SAVECONFIG");
            client.execute("CLUSTER", "SAVECONFIG");
            client.execute("EXEC");

            cluster.clock().advance(Duration.ofMillis(1900));
            assertThat(cluster.node(1).state()).isEqualTo(NodeState.PAUSED);
            cluster.clock().advance(Duration.ofMillis(100));
            assertThat(cluster.node(1).state()).isEqualTo(NodeState.RUNNING);
        }
    }

    @Test
    void shouldForgetWhatWasNotSyncedWhenPowerIsLost() {
        try (EmbeddedCluster cluster = sixNodes().start()) {
            ClusterNode node = cluster.node(4);
            String id = node.id();

            node.crash(CrashMode.POWER_LOSS);
            node.restart();

            assertThat(node.id()).isEqualTo(id);
            cluster.await().fastForward().converged();
        }
    }

    @Test
    void shouldDeleteEveryRdbFileWhenReset() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("enable-protected-configs", "yes")
                .startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "k", "v");
            node.execute("SAVE");
            node.execute("CONFIG", "SET", "dbfilename", "other.rdb");
            node.execute("SAVE");
            redis.reset();
            assertThat(node.keyCount()).isZero();
        }
    }

    @Test
    void shouldRejectPowerLossWhenTheNodeHasADirectory(@TempDir Path directory) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().directory(directory).start()) {
            ClusterNode node = redis.nodes().get(0);
            assertThatThrownBy(() -> node.crash(CrashMode.POWER_LOSS))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("directory");
            assertThat(node.isRunning()).isTrue();
        }
    }

    private static String persistence(ClusterNode node) {
        return String.valueOf(node.execute("INFO", "persistence"));
    }

    @Test
    void shouldNotBlockOnBgsaveWhenTheDiskIsSlow() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.disk().slow(Duration.ofSeconds(2));
            node.execute("SET", "k", "v");
            node.execute("BGSAVE");
            redis.clock().advance(Duration.ofMillis(1500));
            assertThat(node.state()).isEqualTo(NodeState.RUNNING);
            assertThat(persistence(node)).contains("rdb_bgsave_in_progress:1");
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(persistence(node)).contains("rdb_bgsave_in_progress:0").contains("rdb_last_bgsave_time_sec:2");

            node.execute("SAVE");
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(node.state()).isEqualTo(NodeState.PAUSED);
        }
    }

    @Test
    void shouldHaveTheOldFileWhenPowerIsLostWhileItSaves() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "k", "old");
            node.execute("SAVE");
            node.execute("SET", "k", "new");
            node.disk().slow(Duration.ofSeconds(2));
            node.execute("BGSAVE");
            redis.clock().advance(Duration.ofSeconds(1));

            node.crash(CrashMode.POWER_LOSS);
            node.restart();

            assertThat(node.execute("GET", "k")).isEqualTo("old");
        }
    }

    /** Like Redis, the replica keeps the RDB file of a full resync. */
    @ParameterizedTest
    @ValueSource(strings = {"3600 1", ""})
    void shouldLoadTheLastFullResyncWhenMasterAndReplicaCrashed(String save) {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).config("save", save).startStepped(1)) {
            ClusterNode replica = redis.node("node-2");
            redis.initialMaster().execute("SET", "k", "old");
            redis.await().replicated();
            replica.execute("SAVE");
            replica.crash();
            redis.initialMaster().execute("SET", "k", "new");
            redis.initialMaster().execute("DEBUG", "CHANGE-REPL-ID");
            replica.restart();
            redis.await().replicated();
            redis.clock().advance(Duration.ofSeconds(2));

            redis.initialMaster().crash();
            replica.crash();
            replica.restart();
            assertThat(replica.execute("GET", "k")).isEqualTo("new");
        }
    }

    @Test
    void shouldFinishSavingBeforeTimeIsAdvanced(@TempDir Path directory) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().directory(directory).start()) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "k", "v".repeat(1_000_000));
            redis.clock().freeze(); // The save takes no cluster time, however slow the disk is.
            node.execute("BGSAVE");
            redis.clock().advance(Duration.ofHours(1));
            assertThat(persistence(node))
                    .contains("rdb_bgsave_in_progress:0")
                    .contains("rdb_last_bgsave_status:ok")
                    .contains("rdb_last_bgsave_time_sec:0");
            assertThat(directory.resolve("node-1/dump.rdb")).exists();
        }
    }
}
