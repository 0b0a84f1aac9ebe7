package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.TieredSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;

/** Repairs the states in which earlier versions, which resized with {@code MIGRATE}, can have left a site. */
@Tag("slow")
class InterruptedMigrationTest {
    enum State {
        /** Both masters have their marks, and some of the keys. */
        OPEN,
        /** The same, but the target is a new machine that has no slots yet. */
        OPEN_TO_NEW_MACHINE,
        /** Failovers have dropped both marks. */
        FAILED_OVER,
        /** Only the source has its mark. */
        SOURCE_MARKED,
        /** The source has given the slot away, and the target has lost its acceptance. They redirect to each other. */
        UNCLAIMED,
        /** The target has taken the slot, and the source has lost the deletion of a key. */
        DUPLICATED
    }

    @ParameterizedTest
    @TieredSource(
            value = {"OPEN, VALKEY_9_1, true", "DUPLICATED, REDIS_7_2, true"},
            addsLong = {
                "OPEN, REDIS_7_2, false",
                "OPEN_TO_NEW_MACHINE, REDIS_7_2, true",
                "FAILED_OVER, REDIS_7_2, false",
                "SOURCE_MARKED, REDIS_7_2, false",
                "UNCLAIMED, REDIS_7_2, true"
            })
    void shouldServeEveryKeyFromOneMasterAgain(State state, ServerVersion version, boolean powerCut) {
        boolean confirms = state != State.OPEN_TO_NEW_MACHINE; // a master without replicas would not confirm the key
        try (ResizedSite run = new ResizedSite(
                1,
                4,
                3,
                1,
                builder -> SimulatedSite.confirmReplies(builder, confirms).version(version))) {
            String key = run.keys.get(0);
            String stayed = "{" + key + "}stayed";
            ClusterNode source = run.site.cluster.masterOf(key);
            ClusterNode target = run.site.cluster.masterOf(run.keys.get(16_383));
            if (state == State.OPEN_TO_NEW_MACHINE) {
                run.start(3);
                run.site.run(10_000);
                target = run.site.nodes(3).get(0);
            }
            run.call(source, "SET", stayed, "v");
            interrupt(run, state, source, target, stayed);
            run.site.run(2000);
            if (powerCut) {
                int[] running = run.machines().filter(run.site::isUp).toArray();
                run.cutPower();
                for (int machine : running) {
                    run.start(machine);
                }
            }

            run.site.run(5000);
            run.await(() -> run.site.isClean(0) && run.site.isClean(1) ? "" : "the health has reasons");

            run.checkData();
            assertThat(run.call(run.site.cluster.masterOf(key), "GET", stayed).text())
                    .isEqualTo(state == State.DUPLICATED ? "newer" : "v");
            assertThat(run.site.cluster.masters())
                    .noneMatch(node -> SimulatedSite.view(node).contains("["));
        }
    }

    private static void interrupt(ResizedSite run, State state, ClusterNode source, ClusterNode target, String stayed) {
        if (state == State.SOURCE_MARKED) {
            run.call(source, "CLUSTER", "SETSLOT", "0", "MIGRATING", target.id());
            return;
        }
        run.migrate(0, source, target);
        switch (state) {
            case FAILED_OVER -> {
                for (ClusterNode master : new ClusterNode[] {source, target}) {
                    run.site.run(1000);
                    run.call(run.site.cluster.replicasOf(master).get(0), "CLUSTER", "FAILOVER", "TAKEOVER");
                }
            }
            case UNCLAIMED -> {
                run.migrateKey(stayed, source, target);
                run.call(source, "CLUSTER", "SETSLOT", "0", "NODE", target.id());
            }
            case DUPLICATED -> {
                source.crash(CrashMode.PROCESS);
                run.call(target, "CLUSTER", "SETSLOT", "0", "NODE", target.id());
                run.call(target, "SET", stayed, "newer");
                source.restart();
            }
            default -> {}
        }
    }
}
