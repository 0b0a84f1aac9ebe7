package io.clusterjar.simulation.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.simulation.PlanSteps;
import io.clusterjar.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operator actions in fault plans: manual failover, configuration change, slot migration and node replacement. */
class OperationStepsTest {
    private static EmbeddedCluster cluster() {
        return EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(2))
                .startStepped(1);
    }

    private static Fault inject(EmbeddedCluster cluster, String fault) {
        return PlanSteps.inject(cluster, fault);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failover replica(cart)",
                "failover node-4,node-5 mode=force",
                "failover replicas mode=takeover",
                "config all name=repl-backlog-size value=16384",
                "move master(cart) from=1200",
                "wipe node-6"
            })
    void shouldRoundTripThroughText(String text) {
        assertThat(FaultSpec.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            failover masters                | node=masters must be replicas
            wipe master(cart)               | node=master(cart) must be replicas
            config node-1 no-such-thing=1   | Unknown option
            config node-1 hz=fast           | hz=fast
            config node-1 tcp-backlog=7     | can't set immutable config
            config node-1 port=7777         | port=7777: a fault plan cannot change a node's address
            move node-1 from=16384          | from=16384 must be between 0 and 16383
            config node-1                   | name= is missing
            """)
    void shouldRejectInvalidActions(String text, String message) {
        assertThatThrownBy(() -> FaultSpec.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover node-1", "wipe node-1"})
    void shouldRefuseWhenThereAreNoReplicas(String fault) {
        Simulation simulation = Simulation.of(EmbeddedCluster.builder().masters(3));

        assertThatThrownBy(() -> simulation.faults(FaultPlan.parse("@1+1 " + fault)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("has no replicas");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " mode=FORCE", " mode=TAKEOVER"})
    void shouldPromoteAReplicaOnManualFailover(String mode) {
        try (EmbeddedCluster cluster = cluster()) {
            ClusterNode master = cluster.node(0);

            inject(cluster, "failover node-4" + mode);

            cluster.await().masterOfSlot(0).isNot(master);
            cluster.await().converged();
            assertThat(cluster.node(3).isMaster()).isTrue();
        }
    }

    @Test
    void shouldMoveHalfOfASlotAtOnceAndTheRestAtTheEnd() {
        try (EmbeddedCluster cluster = cluster();
                LocalClient client = cluster.client()) {
            for (int i = 0; i < 10; i++) {
                client.set("{cart}" + i, "x");
            }
            ClusterNode source = cluster.masterOf("cart");
            ClusterNode target = source == cluster.node(0) ? cluster.node(1) : cluster.node(0);

            Fault move = inject(cluster, "move " + target.name() + " from=" + EmbeddedCluster.slotOf("cart"));
            cluster.clock().advance(Duration.ofSeconds(10));
            assertThat(source.keyCount()).isEqualTo(5);
            assertThat(target.keyCount()).isEqualTo(5);
            assertThat(client.get("{cart}1")).isEqualTo("x");
            assertThat(client.get("{cart}8")).isEqualTo("x");
            move.close();
            cluster.await().until("moved", () -> !move.isActive());

            cluster.await().converged();
            assertThat(cluster.masterOf("cart")).isEqualTo(target);
            assertThat(target.keyCount()).isEqualTo(10);
        }
    }

    @Test
    void shouldMoveASlotWhenTheNodesHaveAPassword() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                        .masters(2)
                        .password("a secret")
                        .startStepped(1);
                LocalClient client = cluster.client()) {
            client.set("cart", "x");
            ClusterNode target = cluster.masterOf("cart") == cluster.node(0) ? cluster.node(1) : cluster.node(0);

            Fault move = inject(cluster, "move " + target.name() + " from=" + EmbeddedCluster.slotOf("cart"));
            move.close();
            cluster.await().until("moved", () -> !move.isActive());

            assertThat(target.keyCount()).isEqualTo(1);
        }
    }

    /** Only the master decides when a key expires. */
    @Test
    void shouldReplicateMigratedKeysWhenTheyHaveExpiredByTheReplicasClock() {
        try (EmbeddedCluster cluster = cluster();
                LocalClient client = cluster.client()) {
            for (int i = 0; i < 10; i++) {
                client.execute("SET", "{cart}" + i, "x", "PX", "60000");
            }
            ClusterNode target = cluster.masterOf("cart") == cluster.node(0) ? cluster.node(1) : cluster.node(0);
            ClusterNode replica = cluster.replicasOf(target).get(0);
            replica.clock().skew(Duration.ofMinutes(10));

            Fault move = inject(cluster, "move " + target.name() + " from=" + EmbeddedCluster.slotOf("cart"));
            move.close();
            cluster.await().until("moved", () -> !move.isActive());
            cluster.await().replicated();

            assertThat(target.keyCount()).isEqualTo(10);
            assertThat(replica.keyCount()).isEqualTo(10);
        }
    }

    /** The migration state of a slot is not replicated. */
    @Test
    void shouldCompleteAMigrationWhenAMasterFailsOverDuringIt() {
        for (boolean ofSource : new boolean[] {true, false}) {
            try (EmbeddedCluster cluster = cluster();
                    LocalClient client = cluster.client()) {
                for (int i = 0; i < 10; i++) {
                    client.set("{cart}" + i, "x");
                }
                ClusterNode source = cluster.masterOf("cart");
                ClusterNode target = source == cluster.node(0) ? cluster.node(1) : cluster.node(0);
                Fault move = inject(cluster, "move " + target.name() + " from=" + EmbeddedCluster.slotOf("cart"));
                cluster.clock().advance(Duration.ofSeconds(10));

                ClusterNode dead = ofSource ? source : target;
                Fault crash = dead.crash();
                cluster.clock().advance(Duration.ofSeconds(10));
                crash.close();
                move.close();
                cluster.await().until("moved", () -> !move.isActive());

                cluster.await().converged();
                assertThat(cluster.masterOf("cart").keyCount()).isEqualTo(10);
            }
        }
    }

    @Test
    void shouldRestoreTheOriginalValueWhenASettingEnds() {
        try (EmbeddedCluster cluster = cluster()) {
            Object before = cluster.node(1).execute("CONFIG", "GET", "hz");

            Fault setting = inject(cluster, "config node-2 hz=100");
            assertThat(cluster.node(1).execute("CONFIG", "GET", "hz")).isEqualTo(List.of("hz", "100"));
            Fault pause = cluster.node(1).pause();
            setting.close();
            assertThat(setting.isActive()).isTrue(); // a paused node cannot execute CONFIG SET
            pause.close();
            cluster.clock().advance(Duration.ofSeconds(1));

            assertThat(setting.isActive()).isFalse();
            assertThat(cluster.node(1).execute("CONFIG", "GET", "hz")).isEqualTo(before);
        }
    }

    @Test
    void shouldRejoinWithANewIdWhenAReplicaIsWiped() {
        try (EmbeddedCluster cluster = cluster()) {
            ClusterNode node = cluster.node(5);
            String lost = node.id();

            Fault wipe = inject(cluster, "wipe node-6,node-1");
            cluster.clock().advance(Duration.ofSeconds(10));
            assertThat(cluster.node(0).isRunning())
                    .as("a master is passed over")
                    .isTrue();
            assertThat(node.isRunning()).isFalse();
            wipe.close();

            cluster.await().until("replaced", () -> !wipe.isActive());
            cluster.await().converged();
            assertThat(node.id()).isNotEqualTo(lost);
            assertThat(node.master()).contains(cluster.node(2));
            for (ClusterNode other : cluster.nodes()) {
                assertThat((String) other.execute("CLUSTER", "NODES")).doesNotContain(lost);
            }
        }
    }

    @Test
    void shouldRetryWhenTheDiskOfTheReplacementIsFull() {
        try (EmbeddedCluster cluster = cluster()) {
            ClusterNode node = cluster.node(5);
            Fault loss = inject(cluster, "wipe node-6");
            Fault full = inject(cluster, "disk node-6 kind=FULL");

            loss.close();
            cluster.clock().advance(Duration.ofSeconds(2));
            assertThat(node.isRunning()).isFalse();
            assertThat(loss.isActive()).isTrue();
            assertThat(cluster.timeline().jsonLines()).contains("node-6 cannot start: ", "No space left");
            full.close();

            cluster.await().until("replaced", () -> !loss.isActive());
            cluster.await().converged();
        }
    }

    /**
     * The old node ID cannot be forgotten everywhere while another node is down. The replacement may be promoted in
     * that time.
     */
    @Test
    void shouldCompleteAWipeWhenTheReplacementIsPromoted() {
        try (EmbeddedCluster cluster = cluster()) {
            ClusterNode node = cluster.node("node-4");
            Fault wipe = inject(cluster, "wipe node-4");
            cluster.node("node-5").crash();
            wipe.close();
            cluster.await()
                    .until("joined", () -> node.isRunning() && node.master().isPresent());
            cluster.clock().advance(Duration.ofSeconds(2)); // its master learns of it from the next ping

            node.execute("CLUSTER", "FAILOVER");
            cluster.await().until("promoted", node::isMaster);
            assertThat(wipe.isActive()).isTrue();
            cluster.node("node-5").restart();

            cluster.await().until("replaced", () -> !wipe.isActive());
            assertThat(node.slots()).isNotEmpty();
        }
    }
}
