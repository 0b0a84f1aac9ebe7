package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AtomicResharding;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.ReshardProgress;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests atomic slot migration in both dialects, with faults at each step. */
@SuppressWarnings("try") // faults are active for the length of a block
class AtomicMigrationTest {
    private static final String KEY = "{b}0";
    private static final int SLOT = 3300;
    private static final int KEYS = 600; // several batches

    private EmbeddedCluster cluster;
    private ClusterNode source;
    private ClusterNode target;

    enum Disruption {
        CANCEL,
        FLUSH_TARGET,
        CRASH_SOURCE,
        CRASH_TARGET,
        RESTART_TARGET,
        FAIL_OVER_SOURCE,
        FAIL_OVER_TARGET,
        PARTITION
    }

    static List<ServerVersion> versions() {
        return List.of(ServerVersion.REDIS_8_8, ServerVersion.VALKEY_9_1);
    }

    static Stream<Arguments> disruptions() {
        return versions().stream()
                .flatMap(version -> Stream.of(AtomicReshardStep.values())
                        .flatMap(
                                step -> Stream.of(Disruption.values()).map(each -> Arguments.of(version, step, each))));
    }

    private static EmbeddedClusterBuilder builder(ServerVersion version) {
        return EmbeddedCluster.builder()
                .version(version)
                .masters(3)
                .replicas(1)
                .password("schl\u00fcssel")
                .nodeTimeout(Duration.ofSeconds(2))
                .config("repl-timeout", "15");
    }

    private void use(EmbeddedCluster started) {
        cluster = started;
        source = cluster.masterOf(KEY);
        target = cluster.masterOf("a");
        source.execute("EVAL", "for i = 0, ARGV[1] - 1 do redis.call('SET', '{b}' .. i, i) end", "1", KEY, "" + KEYS);
        cluster.await().replicated();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private AtomicResharding hold(AtomicReshardStep step) {
        return cluster.reshard(KEY).atomically().to(target, step);
    }

    /** Returns the number of keys that a node stores, including hidden ones. */
    private static int stored(ClusterNode node) {
        return node.deployment()
                .queryAtomically(() -> Handles.server(node)
                        .managedNode()
                        .redisNode()
                        .inspector()
                        .countKeysInSlot(SLOT));
    }

    private void awaitKeysOnlyInShardOf(ClusterNode master, int count) {
        cluster.await().untilAsserted(() -> {
            for (ClusterNode node : cluster.nodes()) {
                boolean inShard = node == master || node.master().orElse(null) == master;
                assertThat(stored(node)).as(node.name()).isEqualTo(inShard ? count : 0);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("versions")
    void shouldHideKeysAndCopyChangesWhenHeld(ServerVersion version) {
        use(builder(version).startStepped(1));
        long epoch = target.currentEpoch();
        source.execute("XADD", "{b}s", "1-1", "f", "v");
        source.execute("XGROUP", "CREATE", "{b}s", "g", "0");

        try (AtomicResharding held = hold(AtomicReshardStep.COPIED)) {
            cluster.await().replicated();
            for (ClusterNode node : List.of(target, cluster.replicasOf(target).get(0))) {
                assertThat(stored(node)).isEqualTo(KEYS + 1);
                assertThat(node.execute("DBSIZE")).isEqualTo(0L);
                assertThat(node.execute("KEYS", "*")).isEqualTo(List.of());
                assertThat(node.execute("SCAN", "0", "COUNT", "9999")).isEqualTo(List.of("0", List.of()));
                assertThat(node.execute("RANDOMKEY")).isNull();
                assertThat(node.execute("CLUSTER", "COUNTKEYSINSLOT", "3300")).isEqualTo(0L);
                assertThat(node.execute("CLUSTER", "GETKEYSINSLOT", "3300", "9"))
                        .isEqualTo(List.of());
            }
            assertThatThrownBy(() -> target.execute("GET", KEY)).hasMessageStartingWith("MOVED");
            assertThatThrownBy(() -> source.execute("CLUSTER", "SETSLOT", "3300", "STABLE"))
                    .hasMessageMatching("ERR Slot (export in progress|3300 is currently in an active atomic).*");
            assertThat(source.execute("MGET", KEY, "{b}missing")).isEqualTo(Arrays.asList("0", null));
            source.execute("RENAME", "{b}1", "{b}renamed");
            source.execute("EXPIRE", "{b}2", "1000");
            source.execute("XREADGROUP", "GROUP", "g", "c", "STREAMS", "{b}s", ">");

            held.advanceTo(AtomicReshardStep.HANDOFF);
            cluster.clock().advance(Duration.ofSeconds(20));
            assertThat(source.execute("GET", KEY)).isEqualTo("0");
            assertThat(cluster.faults())
                    .singleElement()
                    .asString()
                    .startsWith("migration ")
                    .contains(" atomic=true step=");
        }

        assertThatThrownBy(() -> source.execute("GET", KEY)).hasMessageStartingWith("MOVED");
        assertThat(target.configEpoch()).isGreaterThan(epoch);
        assertThat(target.execute("MGET", "{b}1", "{b}renamed")).isEqualTo(Arrays.asList(null, "1"));
        assertThat((Long) target.execute("TTL", "{b}2")).isBetween(900L, 1000L);
        assertThat(target.execute("XACK", "{b}s", "g", "1-1")).isEqualTo(1L);
        awaitKeysOnlyInShardOf(target, KEYS + 1);
        assertThat(cluster.replicasOf(target).get(0).execute("DBSIZE")).isEqualTo(KEYS + 1L);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void shouldLoseNoIncrementWhenAClientKeepsWriting(ServerVersion version) throws Exception {
        use(builder(version).start());
        var stop = new java.util.concurrent.atomic.AtomicBoolean();
        var writer = java.util.concurrent.CompletableFuture.supplyAsync(() -> {
            long count = 0;
            try (LocalClient client = cluster.client()) {
                while (!stop.get()) {
                    assertThat(client.incr(KEY)).isEqualTo(++count);
                }
            }
            return count;
        });
        try {
            for (ClusterNode next : List.of(target, source, target)) {
                Object before = cluster.masterOf(KEY).execute("GET", KEY);
                cluster.await()
                        .until(
                                "a write",
                                () -> !before.equals(cluster.masterOf(KEY).execute("GET", KEY)));
                assertThat(cluster.reshard(KEY).atomically().to(next)).isEqualTo(new ReshardProgress(1, 1, KEYS));
            }
        } finally {
            stop.set(true);
        }

        String acknowledged = writer.get().toString();
        assertThat(target.execute("GET", KEY)).isEqualTo(acknowledged);
        awaitKeysOnlyInShardOf(target, KEYS);
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("disruptions")
    void shouldKeepTheSlotInTheSourceShardWhenDisrupted(
            ServerVersion version, AtomicReshardStep step, Disruption disruption) {
        use(builder(version).startStepped(1));
        ClusterNode sourceReplica = cluster.replicasOf(source).get(0);
        ClusterNode targetReplica = cluster.replicasOf(target).get(0);
        AtomicResharding held = hold(step);
        cluster.await().replicated();

        switch (disruption) {
            case CANCEL -> {}
            case FLUSH_TARGET -> target.execute("FLUSHALL");
            case CRASH_SOURCE -> crashUntilFailover(source, sourceReplica);
            case CRASH_TARGET -> crashUntilFailover(target, targetReplica);
            case RESTART_TARGET -> {
                target.execute("SAVE");
                target.crash().close();
            }
            case FAIL_OVER_SOURCE -> failOver(sourceReplica);
            case FAIL_OVER_TARGET -> failOver(targetReplica);
            case PARTITION -> {
                try (Fault cut = cluster.network().partition(source, target)) {
                    cluster.await().until("the import times out", () -> stored(target) == 0);
                }
            }
        }
        held.cancel();

        cluster.await().converged();
        ClusterNode owner = cluster.masterOf(KEY);
        assertThat(owner).isIn(source, sourceReplica);
        awaitKeysOnlyInShardOf(owner, KEYS);
        try (LocalClient client = cluster.client()) {
            assertThat(client.incr(KEY)).isEqualTo(1);
        }
        ClusterNode next = cluster.masterOf("a");
        cluster.reshard(KEY).atomically().to(next);
        awaitKeysOnlyInShardOf(next, KEYS);
    }

    private void crashUntilFailover(ClusterNode master, ClusterNode replica) {
        try (Fault crash = master.crash()) {
            cluster.await().until("the failover", replica::isMaster);
        }
    }

    private void failOver(ClusterNode replica) {
        replica.execute("CLUSTER", "FAILOVER");
        cluster.await().until("the failover", replica::isMaster);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void shouldStartAgainWhenClosedAfterTheSourceWasFlushed(ServerVersion version) {
        use(builder(version).startStepped(1));
        try (AtomicResharding held = hold(AtomicReshardStep.COPIED)) {
            source.execute("FLUSHALL");
            source.execute("SET", KEY, "new");
        }
        awaitKeysOnlyInShardOf(target, 1);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void shouldFailAndKeepTheSlotWhenTheTargetIsOutOfMemory(ServerVersion version) {
        use(builder(version).startStepped(1));
        target.execute("CONFIG", "SET", "maxmemory", "1");

        assertThatThrownBy(() -> cluster.reshard(KEY).atomically().to(target)).hasMessageContaining("was aborted");
        awaitKeysOnlyInShardOf(source, KEYS);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void shouldForgetAHeldMigrationWhenReset(ServerVersion version) {
        use(builder(version).startStepped(1));
        AtomicResharding held = hold(AtomicReshardStep.HANDOFF);

        cluster.reset();

        assertThat(held.isActive()).isFalse();
        source.execute("SET", KEY, "1");
        assertThat(cluster.reshard(10_000).atomically().to(target)).isEqualTo(new ReshardProgress(10_000, 10_000, 1));
    }

    @Test
    void shouldNameTheVersionsWhenTheClusterHasNoAtomicMigration() {
        use(builder(ServerVersion.REDIS_7_2).startStepped(1));

        assertThatThrownBy(() -> cluster.reshard(KEY).atomically().to(target))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("redis-7.2", "REDIS_8_8", "VALKEY_9_1");
    }
}
