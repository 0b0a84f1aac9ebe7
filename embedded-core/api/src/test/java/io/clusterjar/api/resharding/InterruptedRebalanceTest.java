package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.ReshardProgress;
import io.clusterjar.SlotRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests failures in the middle of a window of slots that {@code rebalance()} migrates at once. */
class InterruptedRebalanceTest {
    /** Hash tags of ten slots in the first window, in slot order. */
    private static final List<String> TAGS =
            IntStream.range(0, 10).mapToObj(i -> tagOf(i * 10)).toList();

    private final EmbeddedCluster cluster = EmbeddedCluster.builder().masters(3).start();
    private final ClusterNode source = cluster.masterOfSlot(0);
    private final ClusterNode target = cluster.addMaster();
    private final List<String> keys = new ArrayList<>();

    private static String tagOf(int slot) {
        int i = 0;
        while (EmbeddedCluster.slotOf(Integer.toString(i)) != slot) {
            i++;
        }
        return "{" + i + "}";
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void fill(int keysPerSlot) {
        for (String tag : TAGS) {
            List<String> command = new ArrayList<>(List.of("MSET"));
            for (int i = 0; i < keysPerSlot; i++) {
                keys.add(tag + i);
                command.addAll(List.of(tag + i, tag + i));
            }
            source.execute(command.toArray(String[]::new));
        }
        cluster.await().fastForward().replicated();
    }

    /** Starts a rebalance, and runs {@code failure} when the source has handed over {@code movedKeys} keys. */
    private CompletableFuture<ReshardProgress> interruptRebalance(int movedKeys, Runnable failure) {
        // An active fault would disable the window, so hold the first MIGRATE before slowing the link.
        target.execute("CLIENT", "PAUSE", "60000", "WRITE");
        CompletableFuture<ReshardProgress> rebalance = CompletableFuture.supplyAsync(cluster::rebalance);
        cluster.await().until("the first MIGRATE runs", this::isMigrateRunning);
        Fault freeze = cluster.clock().freeze();
        Fault latency = cluster.network().link(source, target).latency(Duration.ofMillis(500));
        target.execute("CLIENT", "UNPAUSE");
        assertThat(cluster.clock()
                        .advanceUntil(() -> source.keyCount() <= keys.size() - movedKeys, Duration.ofSeconds(30)))
                .isTrue();
        failure.run();
        latency.close();
        freeze.close();
        return rebalance;
    }

    private boolean isMigrateRunning() {
        return String.valueOf(source.execute("INFO", "clients")).contains("blocked_clients:1");
    }

    private void assertRepeatedCallCompletes() {
        cluster.rebalance();
        assertThat(cluster.masters()).hasSize(4).allSatisfy(master -> {
            assertThat(master.slots().stream().mapToInt(SlotRange::count).sum()).isEqualTo(4096);
            assertThat(String.valueOf(master.execute("CLUSTER", "NODES"))).doesNotContain("[");
        });
        try (LocalClient client = cluster.client()) {
            assertThat(keys.stream().map(client::get).toList()).isEqualTo(keys);
        }
        assertThat(cluster.masters().stream().mapToLong(ClusterNode::keyCount).sum())
                .isEqualTo(keys.size());
    }

    @Test
    void shouldLeaveOneSlotOpenWhenTheTargetRunsOutOfMemoryAmongLargeSlots() {
        fill(150);
        keys.forEach(key -> source.execute("SET", key, "x".repeat(2000)));
        String memory = String.valueOf(target.execute("INFO", "memory"));
        long usedBytes = Long.parseLong(memory.replaceFirst("(?s).*used_memory:(\\d+).*", "$1"));
        target.execute("CONFIG", "SET", "maxmemory", Long.toString(usedBytes + 1_200_000));

        assertThatThrownBy(cluster::rebalance).hasMessageContaining("OOM");
        assertThat(target.keyCount()).isGreaterThan(200);
        assertThat(source.snapshot().migratingSlots()).hasSize(1);
    }

    @Test
    void shouldLoseNoKeyWhenTheSourceIsFailedOver() {
        ClusterNode successor = cluster.addReplica(source);
        fill(2);
        var rebalance = interruptRebalance(6, source::crash);

        assertThatThrownBy(rebalance::join).hasMessageContaining(source.name());
        cluster.await().fastForward().masterOfSlot(127).is(successor);
        assertThat(target.owns(20)).as("the third slot with keys was emptied").isTrue();
        cluster.clock().advance(Duration.ofSeconds(1)); // every master learns of the failover
        assertRepeatedCallCompletes();
    }

    @Tag("slow")
    @Test
    void shouldLoseNoKeyWhenTheTargetIsFailedOver() {
        cluster.reshard(new SlotRange(16383, 16383)).to(target); // a master without slots is not failed over
        ClusterNode successor = cluster.addReplica(target);
        fill(2);
        var rebalance = interruptRebalance(6, target::crash);

        assertThatThrownBy(() -> cluster.await().fastForward().resultOf(rebalance))
                .hasStackTraceContaining("cannot migrate keys to " + target.name());
        cluster.await().fastForward().masterOfSlot(16383).is(successor);
        cluster.clock().advance(Duration.ofSeconds(1)); // every master learns of the failover
        assertRepeatedCallCompletes();
    }

    @Tag("slow")
    @Test
    void shouldStartNoQueuedMigrateWhenTheTargetIsPaused() {
        fill(2);
        var rebalance = interruptRebalance(6, target::pause);
        cluster.clock().advance(Duration.ofSeconds(62)); // one MIGRATE timeout

        assertThatThrownBy(rebalance::join).hasMessageContaining("IOERR");
        try (LocalClient client = source.client()) {
            // Another MIGRATE would block this write for 60 seconds.
            var write = CompletableFuture.supplyAsync(() -> client.del(tagOf(5000)));
            assertThat(cluster.await().atMost(Duration.ofSeconds(10)).resultOf(write))
                    .isFalse();
        }
        target.resume();
        cluster.await().fastForward().node(target).isClusterOk();
        assertRepeatedCallCompletes();
    }
}
