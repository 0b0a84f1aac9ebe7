package io.clusterjar.junit5;

import static io.clusterjar.assertj.ClusterAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.LostWrite;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the verdict on lost writes after the recording has overflowed. */
@SuppressWarnings("try") // a fault only needs to be closed
class EvictedWritesTest {
    private static final int OVERFLOW = 12_000;
    private static final String VALUE = "v".repeat(200);

    private EmbeddedCluster cluster;
    private ClusterNode master;

    private void start(ServerVersion version) {
        cluster = EmbeddedCluster.builder()
                .version(version)
                .masters(3)
                .replicas(1)
                .recordRequests(true)
                .startStepped(1);
        master = cluster.masterOf("{a}");
    }

    private void start() {
        start(ServerVersion.REDIS_7_2);
    }

    @AfterEach
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static void write(ClusterNode node, String prefix, int count) {
        try (LocalClient client = node.client()) {
            for (int i = 0; i < count; i++) {
                client.execute("SET", prefix + i % OVERFLOW, VALUE);
            }
        }
    }

    /** Evicts all earlier records of the key's master. */
    private void overflow(String prefix) {
        write(cluster.masterOf(prefix), prefix, OVERFLOW);
        assertThat(evictedWrites(cluster)).isPositive();
    }

    private static long evictedWrites(RedisDeployment deployment) {
        return Objects.requireNonNull(Handles.deployment(deployment)
                        .launcher()
                        .requests()
                        .recordingSwitch()
                        .recording())
                .evictedWrites();
    }

    private ClusterNode otherMaster() {
        return cluster.masterOf("{b}");
    }

    private Fault cutReplica() {
        return cluster.network().partition(List.of(master), cluster.replicasOf(master));
    }

    private void failOver() {
        master.crash();
        cluster.await().masterOf("{a}").isNot(master);
    }

    private void assertInconclusive() {
        assertThat(cluster.lostWrites().isComplete()).isFalse();
    }

    @Tag("long")
    @Test
    void shouldPassWhenAMillionWritesSurviveAFailover() {
        start();
        write(master, "{a}", 1_000_000);
        assertThat(cluster).hasNoLostWrites();
        cluster.await().replicated();
        failOver();
        assertThat(cluster).hasNoLostWrites();

        master.restart();
        overflow("{a}");
        cluster.await().replicated();
        assertThat(cluster).hasNoLostWrites();
    }

    @Tag("slow")
    @Test
    void shouldListALossWhenOnlyOtherMastersHaveWrittenSince() {
        start();
        try (Fault _ = cutReplica()) {
            write(master, "{a}", 50);
            failOver();
        }
        overflow("{a}");

        assertThat(cluster.lostWrites()).hasSize(50);
        assertThat(cluster.lostWrites().isComplete()).isTrue();
    }

    @Tag("slow")
    @Test
    void shouldBeIncompleteWhenAFailoverLosesEvictedWrites() {
        start();
        try (Fault _ = cutReplica()) {
            overflow("{a}");
            failOver();
        }
        assertInconclusive();
    }

    @Test
    void shouldBeIncompleteWhenOnlyAnEvictedWriteIsLost() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().recordRequests(true).startStepped(1)) {
            ClusterNode node = redis.initialMaster();
            write(node, "old", 1);
            node.crash();
            node.restart();
            assertThat(redis.lostWrites()).extracting(LostWrite::cause).containsExactly(LostWrite.Cause.CRASH);
            write(node, "new", OVERFLOW);

            assertThat(redis.lostWrites()).isEmpty();
            assertThat(redis.lostWrites().isComplete()).isFalse();
        }
    }

    @Tag("slow")
    @Test
    void shouldBeIncompleteWhenThePromotedReplicaHasSkippedAnEvictedWrite() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().replicas(1).recordRequests(true).startStepped(1)) {
            ClusterNode old = redis.initialMaster();
            ClusterNode replica = redis.replicas().get(0);
            replica.execute("CONFIG", "SET", "replica-read-only", "no");
            replica.execute("SET", "list", "text");
            old.execute("RPUSH", "list", "x");
            write(old, "k", OVERFLOW);
            redis.await().replicated();
            assertThat(redis).hasNoLostWrites();

            replica.execute("REPLICAOF", "NO", "ONE");
            old.crash();
            assertThat(redis.lostWrites()).isEmpty();
            assertThat(redis.lostWrites().isComplete()).isFalse();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"REDIS_7_2, false", "REDIS_8_8, true", "VALKEY_9_1, true"})
    void shouldPassUntilTheTargetLosesMigratedKeys(ServerVersion version, boolean atomically) {
        start(version);
        overflow("{a}");
        ClusterNode target = otherMaster();
        if (atomically) {
            cluster.reshard("{a}").atomically().to(target);
        } else {
            cluster.reshard("{a}").to(target);
        }
        overflow("{c}");
        assertThat(cluster).hasNoLostWrites();

        cluster.replicasOf(target).forEach(ClusterNode::crash);
        target.crash();
        assertInconclusive();
    }

    @Tag("slow")
    @Test
    void shouldPassWhenTheMasterOfEvictedWritesHasBeenRemoved() {
        start();
        overflow("{a}");
        cluster.removeNode(master);

        assertThat(cluster).hasNoLostWrites();
    }

    @Tag("slow")
    @Test
    void shouldBeIncompleteWhenAnotherMasterTakesASlotWithoutItsKeys() {
        start();
        write(master, "{a}", 1);
        String slot = String.valueOf(master.execute("CLUSTER", "KEYSLOT", "{a}"));
        String tag = "{e}";
        assertThat(cluster.masterOf(tag)).isEqualTo(master);
        overflow(tag);
        assertThat(cluster).hasNoLostWrites();

        ClusterNode thief = otherMaster();
        try (Fault _ = cluster.network().isolate(master)) {
            thief.execute("CLUSTER", "SETSLOT", slot, "NODE", String.valueOf(thief.execute("CLUSTER", "MYID")));
            thief.execute("CLUSTER", "BUMPEPOCH");
            assertInconclusive();
        }
        cluster.await()
                .until(
                        "the key is deleted",
                        () -> master.execute("CLUSTER", "COUNTKEYSINSLOT", slot).equals(0L));
        assertInconclusive();
    }
}
