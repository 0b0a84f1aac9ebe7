package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.LocalClient;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.site.AdminGuard;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** The commands, parameters and private requests that an operator can send to a site. */
class AdministrationTest {
    private static final String REFUSED = "An edge site refuses";

    private static void assertRefuses(ClusterNode node, String... commands) {
        try (LocalClient client = node.client()) {
            for (String command : commands) {
                assertThatThrownBy(() -> client.execute(command.split(" ", -1)), command)
                        .hasMessageContaining(REFUSED);
            }
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "REDIS_7_2, CLUSTER FLUSHSLOTS",
            addsSlow = {
                "REDIS_8_8, CLUSTER MIGRATION IMPORT 1 2;TRIMSLOTS RANGES 1 1 2;CLUSTER SYNCSLOTS SYNC x 1 2",
                "VALKEY_9_1, CLUSTER MIGRATESLOTS SLOTSRANGE 1 2 NODE x;CLUSTER REPLICATE NO ONE;CLUSTER SYNCSLOTS ACK"
            })
    void shouldRefuseWhatCouldLoseConfirmedWrites(ServerVersion version, String ofThisVersion) {
        try (ShardFixture shard = new ShardFixture(builder -> builder.version(version))) {
            ClusterNode other = shard.site.cluster.masterOf("{a}");
            String address = other.host() + " " + other.port();

            assertRefuses(shard.master, ofThisVersion.split(";", -1));
            assertRefuses(
                    shard.master,
                    "CLUSTER SETSLOT 3300 MIGRATING " + other.id(),
                    "CLUSTER DELSLOTS 3300",
                    "CLUSTER FORGET " + other.id(),
                    "CLUSTER MEET " + address,
                    "MIGRATE " + address + " order{b} 0 100 AUTH copy",
                    "CONFIG SET hz 20 APPENDONLY no",
                    "DEBUG POPULATE 1",
                    "DEBUG RELOAD NOSAVE",
                    "DEBUG LOADAOF");
            assertRefuses(
                    shard.first, "CLUSTER RESET", "CLUSTER REPLICATE " + other.id(), "CONFIG SET slave-read-only no");
            List<String> promotion = List.of("PSYNC", shard.first.replicationId(), "1", "FAILOVER");
            assertThat(shard.call(shard.first, List.of(promotion)).text()).contains(REFUSED);
            assertThatThrownBy(() -> shard.master.execute("EVAL", "redis.call('CLUSTER', 'DELSLOTS', 3300)", "0"))
                    .hasMessageContaining(REFUSED);
            assertThat(shard.call(shard.first, List.of(List.of("MULTI"), List.of("CLUSTER", "RESET"), List.of("EXEC")))
                            .at(0)
                            .text())
                    .contains(REFUSED, "removeMachine");
            assertThat(shard.confirm("SET", "order{b}", "paid")).isEqualTo("OK");
        }
    }

    @Test
    @Tag("slow")
    void shouldAcceptWhatKeepsTheGuarantee() {
        try (ShardFixture shard = new ShardFixture()) {
            ClusterNode master = shard.master;
            assertThat(shard.first.execute("CLUSTER", "REPLICATE", master.id())).isEqualTo("OK");
            assertThat(shard.call(master, List.of(AdminGuard.DRIVE, List.of("CLUSTER", "SETSLOT", "1", "STABLE")))
                            .text())
                    .isEqualTo("OK");
            assertThat(master.execute("MIGRATE", master.host(), "" + master.port(), "no{b}", "0", "100", "COPY"))
                    .isEqualTo("NOKEY");
            for (ClusterNode node : List.of(master, shard.first, shard.second)) {
                node.execute("CONFIG", "SET", "appendonly", "YES", "appendfsync", "no");
                node.execute("CONFIG", "SET", "no-appendfsync-on-rewrite", "yes", "rdb-key-save-delay", "60000000");
                node.execute("BGSAVE");
            }

            String script = "redis.set_repl(redis.REPL_NONE) redis.call('SET', KEYS[1], 'paid')";
            assertThat(shard.confirm("EVAL", script, "1", "order{b}")).isEqualTo("OK");

            IntStream.range(0, 3).forEach(machine -> shard.site.crash(machine, CrashMode.POWER_LOSS));
            IntStream.range(0, 3).forEach(machine -> shard.site.start(machine, false));
            shard.await(() -> IntStream.range(0, 3).allMatch(shard.site::isClean));
            shard.site.awaitPlacement(3);
            assertThat(shard.site.cluster.masterOf("{b}").execute("GET", "order{b}"))
                    .isEqualTo("paid");
        }
    }

    @Test
    @Tag("slow")
    void shouldReportAnUnsafeParameterAndEvictedKeysUntilTheyAreCorrected() {
        try (ShardFixture shard = new ShardFixture(builder -> builder.config("replica-read-only", "no"))) {
            int machine = shard.site.machineOf(shard.master);
            shard.master.execute("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "1");
            shard.await(() -> shard.master.keyCount() == 0);
            shard.master.execute("CONFIG", "SET", "maxmemory", "0");
            shard.site.run(5000);

            assertThat(shard.site.health(machine).toString())
                    .startsWith("ready")
                    .contains("replica-read-only", "has evicted keys");

            shard.site.nodes(machine).forEach(node -> node.execute("CONFIG", "SET", "replica-read-only", "yes"));
            shard.master.execute("CONFIG", "RESETSTAT");
            shard.await(() -> shard.site.isClean(machine));
        }
    }

    @Test
    @Tag("slow")
    void shouldLetAMonitoringUserOnlyRead() {
        List<List<String>> changes = new ArrayList<>(List.of(AdminGuard.DRIVE));
        EnumSet.complementOf(
                        EnumSet.of(SiteRequest.STATUS, SiteRequest.EVENTS, SiteRequest.CONFIRM, SiteRequest.OUTCOME))
                .forEach(request -> changes.add(request.command(1)));
        EnumSet.allOf(SlotRequest.class).forEach(request -> changes.add(request.command(1)));
        EnumSet.allOf(TransferRequest.class)
                .forEach(request -> changes.add(
                        Stream.of(request.command()).map(Bytes::text).toList()));
        try (ShardFixture shard = new ShardFixture()) {
            shard.master.execute("ACL", "SETUSER", "watcher", "on", ">pw", "+replconf", "+cluster|nodes");
            try (LocalClient watcher = shard.master.client("watcher", "pw")) {
                assertThat(send(watcher, SiteRequest.STATUS.command())).startsWith("ACTIVE");
                assertThat(changes)
                        .allSatisfy(request ->
                                assertThatThrownBy(() -> send(watcher, request)).hasMessageContaining("NOPERM"));

                shard.master.execute("ACL", "SETUSER", "watcher", "+psync");

                assertThatThrownBy(() -> send(watcher, SiteRequest.FOLLOW.command()))
                        .hasMessageContaining("syntax");
                assertThatThrownBy(() -> send(watcher, SiteRequest.LOST.command("abc")))
                        .hasMessageContaining("NOPERM");
            }
        }
    }

    private static String send(LocalClient client, List<String> command) {
        return String.valueOf(client.execute(command.toArray(String[]::new)));
    }
}
