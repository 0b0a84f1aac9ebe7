package io.clusterjar.simulation;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisErrorException;
import io.clusterjar.ServerVersion;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultMix.Kind;
import io.clusterjar.testing.Tier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the invariants while slots migrate atomically. {@code -Dclusterjar.test.seeds=1000} runs more seeds. */
@Timeout(value = 1, unit = TimeUnit.DAYS)
class AtomicMigrationSimulationTest {
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", Tier.isLong() ? 3 : 1);
    private static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"REDIS_8_8,no", "REDIS_8_8,yes", "VALKEY_9_1,no", "VALKEY_9_1,yes"})
    void shouldKeepTheInvariantsWhenSlotsMigrateUnderFaults(ServerVersion version, String appendOnly) {
        List<Invariant> invariants = new ArrayList<>(Invariants.all());
        invariants.add(Invariants.lostWritesAreExcused(LossContract.of(NODE_TIMEOUT)));
        Simulation.of(EmbeddedCluster.builder()
                        .config("appendonly", appendOnly)
                        .config("appendfsync", "always")
                        .version(version)
                        .masters(3)
                        .replicas(1)
                        .nodeTimeout(NODE_TIMEOUT))
                .faults(FaultMix.of(Kind.CRASH, Kind.FAILOVER, Kind.HALVES, Kind.ISOLATE)
                        .perMinute(12))
                .workload(run -> {
                    new WritesBesideNodes().start(run);
                    migrateRepeatedly(run, version, run.random("migrations"));
                })
                .invariants(invariants)
                .probes(Probe.reached("migrated-atomically"))
                .duration(Duration.ofSeconds(30))
                .seedRange(1, SEEDS)
                .run()
                .assertPassed();
    }

    private static void migrateRepeatedly(Run run, ServerVersion version, RandomGenerator random) {
        if (run.isOver()) {
            return;
        }
        List<ClusterNode> masters =
                run.cluster().masters().stream().filter(ClusterNode::isRunning).toList();
        int slot = EmbeddedCluster.slotOf("s" + random.nextInt(24));
        ClusterNode source =
                masters.stream().filter(node -> node.owns(slot)).findFirst().orElse(null);
        ClusterNode target = masters.isEmpty() ? null : masters.get(random.nextInt(masters.size()));
        if (source != null && target != null && !target.owns(slot)) {
            String text = Integer.toString(slot);
            try {
                if (version == ServerVersion.REDIS_8_8) {
                    target.execute("CLUSTER", "MIGRATION", "IMPORT", text, text);
                } else {
                    source.execute("CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", text, text, "NODE", target.id());
                }
                run.schedule(Duration.ofMillis(200), () -> {
                    if (target.isRunning() && target.owns(slot)) {
                        run.reached("migrated-atomically");
                    }
                });
            } catch (RedisErrorException e) {
                run.reached("migration-rejected");
            }
        }
        run.schedule(Duration.ofMillis(300 + random.nextInt(600)), () -> migrateRepeatedly(run, version, random));
    }
}
