package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.access.Handles;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The operations of the test API work under any ACL rules and renamed commands. Applications stay subject to both. */
class AdministrationTest {
    /** More keys than an unauthenticated client may send arguments. */
    private static final int KEYS = 24;

    private static final String REPLICATION_USER = "copier on >one +psync +replconf +ping";
    private static final List<String> COMMANDS = List.of(
            "CLUSTER MIGRATE RESTORE RESTORE-ASKING DUMP DEL ASKING CONFIG CLIENT INFO DEBUG ACL FLUSHALL KEYS SCAN"
                    .split(" "));

    enum Lockdown {
        DEFAULT_OFF(builder -> withUsers(builder, "default off")),
        DEFAULT_WITHOUT_COMMANDS(builder -> withUsers(builder, "default on nopass ~* -@all")),
        DEFAULT_WITHOUT_KEYS(builder -> withUsers(builder, "default on nopass ~other:* +@all")),
        PASSWORD(builder -> builder.password("secret")),
        RENAMED(builder -> renamed(builder, false)),
        DISABLED(builder -> renamed(builder, true));

        private final UnaryOperator<EmbeddedClusterBuilder> settings;

        Lockdown(UnaryOperator<EmbeddedClusterBuilder> settings) {
            this.settings = settings;
        }

        EmbeddedClusterBuilder cluster() {
            return settings.apply(EmbeddedCluster.builder().replicas(1));
        }
    }

    private static EmbeddedClusterBuilder withUsers(EmbeddedClusterBuilder builder, String defaultUser) {
        return builder.config("user", defaultUser)
                .config("user", REPLICATION_USER)
                .config("masteruser", "copier")
                .config("masterauth", "one");
    }

    private static EmbeddedClusterBuilder renamed(EmbeddedClusterBuilder builder, boolean disabled) {
        COMMANDS.forEach(name -> builder.config("rename-command", name + (disabled ? " \"\"" : " x-" + name)));
        return builder;
    }

    private static EmbeddedCluster filled(EmbeddedCluster cluster) {
        for (int i = 0; i < KEYS; i++) {
            cluster.masterOf("a").execute("SET", "{a}" + i, "value " + i);
        }
        cluster.await().replicated();
        return cluster;
    }

    private static void assertOnlyShardWithKeys(EmbeddedCluster cluster, ClusterNode master) {
        cluster.await().converged();
        assertThat(cluster.masterOf("a")).isSameAs(master);
        assertThat(master.execute("GET", "{a}7")).isEqualTo("value 7");
        for (ClusterNode node : cluster.nodes()) {
            boolean inShard = node.master().orElse(node) == master;
            assertThat(node.keyCount()).as("keys of %s", node).isEqualTo(inShard ? KEYS : 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldMoveKeysWhenResharded(Lockdown lockdown) {
        try (EmbeddedCluster cluster = filled(lockdown.cluster().startStepped(1))) {
            ClusterNode source = cluster.masterOf("a");
            ClusterNode target = cluster.masterOf("b");

            cluster.reshard("a").to(target);
            assertOnlyShardWithKeys(cluster, target);

            try (Resharding held = cluster.reshard("a").to(source, ReshardStep.values()[0])) {
                for (ReshardStep step : List.of(ReshardStep.values()).subList(1, ReshardStep.values().length)) {
                    held.advanceTo(step);
                }
            }
            assertOnlyShardWithKeys(cluster, source);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldReturnKeysWhenTheTargetOfAHeldReshardIsRemoved(Lockdown lockdown) {
        try (EmbeddedCluster cluster = filled(lockdown.cluster().startStepped(1))) {
            ClusterNode source = cluster.masterOf("a");
            ClusterNode added = cluster.addMaster();
            ClusterNode replica = cluster.addReplica(added);
            var _ = cluster.reshard("a").to(added, ReshardStep.HALF_MOVED);
            assertThat(added.keyCount()).isEqualTo(KEYS / 2);

            cluster.removeNode(added);

            assertOnlyShardWithKeys(cluster, source);
            assertThat(replica.master()).isPresent();
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepKeysWhenRebalanced(Lockdown lockdown) {
        try (EmbeddedCluster cluster = filled(lockdown.cluster().startStepped(1))) {
            cluster.reshard("a").to(cluster.masterOf("b"));

            assertThat(cluster.rebalance().slots()).isPositive();

            assertOnlyShardWithKeys(cluster, cluster.masterOf("a"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailOverRestartAndReset(Lockdown lockdown) {
        try (EmbeddedCluster cluster = filled(lockdown.cluster().startStepped(1))) {
            ClusterNode old = cluster.masterOf("a");
            old.stop();
            ClusterNode promoted = cluster.await().masterOf("a").isNot(old);
            assertThat(cluster.describe()).contains(promoted.name());
            old.restart();
            cluster.await().node(old).isReplicaOf(promoted);
            assertOnlyShardWithKeys(cluster, promoted);

            cluster.reset();

            assertThat(cluster.masterOf("a")).isSameAs(old);
            assertThat(cluster.nodes()).allMatch(node -> node.keyCount() == 0);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldRunOperatorFaultsWhenSimulated(Lockdown lockdown) {
        Simulation simulation = Simulation.of(lockdown.cluster())
                .workload(run -> filled(run.cluster()))
                .faults(FaultPlan.parse("@1000+1000 move master(b) from=15495; @6000+100 failover node-4;"
                        + " @7000+100 wipe node-5; @8000+100 config all maxmemory-samples=7"))
                .duration(Duration.ofSeconds(10));

        SeedResult result = simulation.runSeed(1);

        assertThat(result.violation()).isEmpty();
        assertThat(result.probes()).contains("fault-move", "fault-failover", "fault-wipe", "elected");
    }

    @Test
    void shouldReadAcknowledgedWritesWhenInvariantsNeedDisabledCommands() {
        Simulation.of(EmbeddedCluster.builder().config("rename-command", "GET \"\"\nSMEMBERS \"\"\nSISMEMBER \"\""))
                .workload(run -> run.thread("c", () -> run.client("c").set("k", "v")))
                .duration(Duration.ofSeconds(1))
                .run()
                .assertPassed();
    }

    @Test
    void shouldMoveKeysWhenThePasswordOfTheTargetHasChanged() {
        try (EmbeddedCluster cluster = filled(Lockdown.PASSWORD.cluster().startStepped(1))) {
            ClusterNode target = cluster.masterOf("b");
            target.execute("CONFIG", "SET", "requirepass", "rotated");

            cluster.reshard("a").to(target);

            assertOnlyShardWithKeys(cluster, target);
        }
    }

    @Test
    void shouldReloadTheAofWhenAReshardWroteDisabledCommands() {
        try (EmbeddedCluster cluster =
                filled(Lockdown.DISABLED.cluster().config("appendonly", "yes").startStepped(1))) {
            ClusterNode source = cluster.masterOf("a");
            ClusterNode target = cluster.masterOf("b");
            cluster.reshard("a").to(target);

            source.restart();
            target.restart();

            assertOnlyShardWithKeys(cluster, target);
        }
    }

    @Test
    void shouldRestrictTheMigrateOfAnApplicationWhenAReshardUsedTheSameTarget() {
        try (EmbeddedCluster cluster = filled(Lockdown.DEFAULT_OFF
                .cluster()
                .config("user", "app on >two ~* +@all")
                .eventLoops(2)
                .start())) {
            ClusterNode source = cluster.masterOf("a");
            ClusterNode target = cluster.masterOf("b");
            try (Resharding held = cluster.reshard("a").to(target, ReshardStep.HALF_MOVED);
                    LocalClient app = source.client("app", "two");
                    LocalClient anonymous = source.client()) {
                assertThat(held.keysMoved()).isEqualTo(KEYS / 2);
                assertThatThrownBy(
                                () -> app.execute("MIGRATE", target.host(), "" + target.port(), "{a}9", "0", "60000"))
                        .hasMessageContaining("NOAUTH");
                assertThatThrownBy(() -> anonymous.execute("PING")).hasMessageContaining("NOAUTH");
            }
            assertThat(target.execute("ACL", "USERS")).isEqualTo(List.of("app", "copier", "default"));
            assertOnlyShardWithKeys(cluster, target);
        }
    }

    @Test
    void shouldUseClientNamesWhenATestExecutesCommands() {
        try (EmbeddedCluster cluster = filled(EmbeddedCluster.builder()
                .password("secret")
                .config("rename-command", "AUTH login\nASKING may-i\nSELECT \"\"\nDBSIZE \"\"")
                .startStepped(1))) {
            ClusterNode source = cluster.masterOf("a");
            assertThatThrownBy(() -> source.execute("DBSIZE")).hasMessageContaining("unknown command");
            assertThat(Handles.server(source).administer("DBSIZE")).isEqualTo((long) KEYS);
            try (Resharding held = cluster.reshard("a").to(cluster.masterOf("b"), ReshardStep.HALF_MOVED);
                    LocalClient client = cluster.client()) {
                assertThat(held.keysMoved()).isEqualTo(KEYS / 2);
                assertThat(client.execute("GET", "{a}0")).isEqualTo("value 0");
            }
        }
    }
}
