package io.clusterjar.check;

import static io.clusterjar.check.PermittedLossesTest.CONTRACT;
import static io.clusterjar.check.PermittedLossesTest.add;
import static io.clusterjar.check.PermittedLossesTest.assertLosses;
import static io.clusterjar.check.PermittedLossesTest.cluster;
import static io.clusterjar.check.PermittedLossesTest.otherMaster;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.ServerVersion;
import io.clusterjar.simulation.plan.FaultSpec;
import org.junit.jupiter.api.Test;

/** Judges the writes that are lost around the migration of a slot. */
@SuppressWarnings("try")
class MigrationLossesTest {
    private static final String SLOT = Integer.toString(EmbeddedCluster.slotOf("k"));

    @Test
    void shouldNotPermitALossWhenAnOperatorReassignsASlotWithKeys() {
        try (EmbeddedCluster cluster = cluster(0).startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode source = cluster.masterOf("k");
            ClusterNode target = otherMaster(cluster, source);
            add(ledger, source, "a");
            target.execute("CLUSTER", "SETSLOT", SLOT, "IMPORTING", source.id());
            target.execute("CLUSTER", "SETSLOT", SLOT, "NODE", target.id());

            assertLosses(cluster, ledger, "a false: no failover or restart interrupted the migration of slot " + SLOT);
        }
    }

    @Test
    void shouldPermitALossInAnInterruptedMoveWhenTheKeyHasMovedBefore() {
        try (EmbeddedCluster cluster = cluster(1).startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode source = cluster.masterOf("k");
            ClusterNode target = otherMaster(cluster, source);
            add(ledger, source, "a");
            finish(cluster, move(cluster, target));
            finish(cluster, move(cluster, source));
            Fault move = move(cluster, target);
            add(ledger, failOver(cluster, source), "b");
            finish(cluster, move);

            assertLosses(cluster, ledger, "a true: " + interruptedBy(source));
        }
    }

    @Test
    void shouldPermitALossWhenAMoveIsRolledBackLongAfterTheFailover() {
        try (EmbeddedCluster cluster =
                cluster(1).version(ServerVersion.VALKEY_8_1).startStepped(1)) {
            ClusterNode source = cluster.masterOf("k");
            ClusterNode target = otherMaster(cluster, source);
            source.execute("SET", "{k}other", "1");
            Fault move = move(cluster, target);
            ClusterNode successor = failOver(cluster, target);
            cluster.clock().advance(ofMinutes(1));
            cluster.client().execute("SADD", "k", "a"); // Valkey redirects it to the successor
            successor.execute("CONFIG", "SET", "min-replicas-to-write", "2"); // delays the return of the keys
            move.close();
            cluster.clock().advance(ofSeconds(1));
            source.execute("SADD", "k", "b");
            successor.execute("CONFIG", "SET", "min-replicas-to-write", "0");
            finish(cluster, move);

            assertThat(cluster.lostWrites())
                    .extracting(write -> write.args().get(1) + " " + write.isPermitted() + ": " + write.explanation())
                    .containsExactly("a true: " + interruptedBy(target));
        }
    }

    private static String interruptedBy(ClusterNode node) {
        return "its slot was migrated, and " + node.name() + " was replaced or restarted";
    }

    private static Fault move(EmbeddedCluster cluster, ClusterNode target) {
        Fault move = cluster.inject(FaultSpec.parse("move " + target.name() + " from=" + SLOT));
        cluster.clock().advance(ofSeconds(1));
        return move;
    }

    private static void finish(EmbeddedCluster cluster, Fault move) {
        move.close();
        cluster.await().until("the end of the move", () -> !move.isActive());
    }

    private static ClusterNode failOver(EmbeddedCluster cluster, ClusterNode master) {
        ClusterNode replica = cluster.replicasOf(master).get(0);
        replica.execute("CLUSTER", "FAILOVER");
        cluster.await().node(master).isReplicaOf(replica);
        return replica;
    }

    @Test
    void shouldExcuseOnlyTheRestartOfTheNewOwnerAfterAnAtomicMigration() {
        try (EmbeddedCluster cluster =
                cluster(0).version(ServerVersion.REDIS_8_8).startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode source = cluster.masterOf("k");
            add(ledger, source, "a");
            ClusterNode target = migrateAtomically(cluster, otherMaster(cluster, source));
            restart(cluster, source);
            target.execute("DEL", "k");
            assertThat(ledger.report().inexcusable()).hasSize(1);

            restart(cluster, target);

            assertLosses(cluster, ledger, "a true: " + target.name() + " had not persisted it before its restart");
        }
    }

    @Test
    void shouldPermitALossWhenThePromotedReplicaLackedAnAtomicMigration() {
        try (EmbeddedCluster cluster =
                cluster(1).version(ServerVersion.REDIS_8_8).startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode source = cluster.masterOf("k");
            ClusterNode target = otherMaster(cluster, source);
            ClusterNode replica = cluster.replicasOf(target).get(0);
            add(ledger, source, "a");
            cluster.clock().advance(ofMinutes(10)); // the age counts from the migration
            try (Fault cut = cluster.network().partition(target, replica, Cut.BLACKHOLE.on(Plane.REPLICATION))) {
                migrateAtomically(cluster, target);
                target.crash();
                cluster.await().masterOf("k").is(replica);
            }
            target.restart();

            assertLosses(cluster, ledger, "a true: " + replica.name() + " took over before it had received the write");
        }
    }

    private static ClusterNode migrateAtomically(EmbeddedCluster cluster, ClusterNode target) {
        target.execute("CLUSTER", "MIGRATION", "IMPORT", SLOT, SLOT);
        cluster.await().masterOf("k").is(target);
        cluster.clock().advance(ofSeconds(2));
        return target;
    }

    private static void restart(EmbeddedCluster cluster, ClusterNode node) {
        node.crash();
        node.restart();
        cluster.await().converged();
    }
}
