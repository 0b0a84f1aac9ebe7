package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.Plane;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.rules.CopyPosition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy's position and acknowledgements describe the data on its disk. */
class CopyDataTest {
    /** The tests confirm single writes, and need the reply to a write that cannot be confirmed. */
    private final ShardFixture shard = new ShardFixture(builder -> SimulatedSite.confirmReplies(builder, false));

    private final SimulatedSite site = shard.site;
    private final ClusterNode master = shard.master;
    private final ClusterNode replica = shard.first;

    @AfterEach
    void close() {
        shard.close();
    }

    private void cutLink(ClusterNode node) {
        site.cluster.network().link(master, node).on(Plane.REPLICATION).cut(CutMode.HOLD);
    }

    private void forceFullResync() {
        master.execute("DEBUG", "CHANGE-REPL-ID");
        replica.execute("CLIENT", "KILL", "TYPE", "master");
    }

    @ParameterizedTest
    @TieredSource(value = "false", addsSlow = "true")
    void shouldConfirmOnlyWhileTwoDisksFsync(boolean stallsMaster) {
        (stallsMaster ? master : shard.second).disk().slow(Duration.ofSeconds(20));
        assertThat(shard.confirm("SET", "order{b}", "paid")).isEqualTo("OK");

        replica.disk().slow(Duration.ofSeconds(20));

        assertThat(shard.confirm("SET", "order{b}", "sent")).isNotEqualTo("OK");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"disabled", "swapdb"})
    void shouldNotConfirmAWriteThatADelayedSnapshotHasButThePositionLacks(String loadMode) {
        replica.execute("CONFIG", "SET", "repl-diskless-load", loadMode);
        master.execute("CONFIG", "SET", "repl-diskless-sync-delay", "1", "repl-diskless-sync-max-replicas", "0");
        replica.execute("CONFIG", "SET", "key-load-delay", "300000");
        forceFullResync();
        shard.awaitInfo(master, "state=wait_bgsave");
        shard.second.disk().slow(Duration.ofSeconds(20));
        site.startThread("load", () -> {
            shard.awaitInfo(replica, "\nloading:1");
            site.cluster
                    .network()
                    .link(master, replica)
                    .oneWay()
                    .on(Plane.REPLICATION)
                    .cut(CutMode.HOLD);
        });

        String reply = shard.call(
                        master, List.of(List.of("SET", "order{b}", "paid"), SiteRequest.CONFIRM.command(4500)))
                .text();

        assertThat(replica.execute("GET", "order{b}")).isEqualTo("paid");
        assertThat(reply.equals("OK")).isEqualTo(shard.positionOf(replica).equals(shard.positionOf(master)));
    }

    @Test
    @Tag("slow")
    void shouldNotShareASnapshotThatLacksAWrite() throws IOException {
        master.execute("CONFIG", "SET", "rdbcompression", "no");
        master.execute("EVAL", "for i = 1, 200 do redis.call('SETRANGE', KEYS[1] .. i, 65536, 'x') end", "1", "{b}");
        try (NodeAccess early = new SiteAccess(Handles.server(master))) {
            Address address = Handles.server(master).clientAddress();
            String shared = early.require(address, "PSYNC", "?", "-1").text();

            String own = shard.call(master, List.of(List.of("SET", "order{b}", "paid"), List.of("PSYNC", "?", "-1")))
                    .text();

            assertThat(own).startsWith("FULLRESYNC").isNotEqualTo(shared);
        }
    }

    @Test
    @Tag("slow")
    void shouldNotSynchroniseAReplicaWhoseHandshakeBeganInAnEarlierTerm() throws IOException {
        try (NodeAccess slow = new SiteAccess(Handles.server(master))) {
            Address address = Handles.server(master).clientAddress();
            slow.require(address, "REPLCONF", "capa", "psync2");
            replica.execute("CLUSTER", "FAILOVER");
            shard.await(() -> master.isLinkedTo(replica));

            assertThatThrownBy(() -> slow.require(address, "PSYNC", "?", "-1")).hasMessageContaining("NOMASTERLINK");
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepThePositionOnDiskWhenAReplicaStopsDuringALoad() {
        CopyPosition before = shard.positionOf(replica);
        Fault loading = replica.holdLoading(LoadCause.FULL_SYNC);
        shard.awaitInfo(replica, "\nloading:1");
        cutLink(replica);

        replica.stop();
        loading.close();
        replica.restart();
        shard.awaitInfo(replica, "\nloading:0");

        assertThat(replica.keyCount()).isEqualTo(1);
        assertThat(shard.positionOf(replica)).isEqualTo(before);
    }

    @Test
    @Tag("slow")
    void shouldFinishALoadWhenTheMasterChanges() {
        replica.execute("CONFIG", "SET", "key-load-delay", "20000000");
        forceFullResync();
        shard.awaitInfo(replica, "\nloading:1");

        site.crash(site.machineOf(master), CrashMode.PROCESS);

        shard.await(() -> Stream.of(replica, shard.second)
                .anyMatch(node -> site.status(node).startsWith("ACTIVE")));
        assertThat(replica.keyCount()).isEqualTo(1);
    }
}
