package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Simulates the later versions and upgrades to them. {@code -Dclusterjar.test.seeds=1000} runs more seeds. */
@Timeout(value = 1, unit = TimeUnit.DAYS)
class ServerVersionsSimulationTest {
    private static final long SEEDS = Long.getLong("clusterjar.test.seeds", 1);
    private static final long FIRST_SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final int THREADS = 2;
    private static final int WRITERS = 3;
    private static final int LISTS = 6;
    private static final List<List<ServerVersion>> UPGRADES = List.of(
            List.of(ServerVersion.REDIS_7_2, ServerVersion.VALKEY_9_1),
            List.of(ServerVersion.REDIS_7_2, ServerVersion.REDIS_8_8),
            List.of(ServerVersion.REDIS_7_4, ServerVersion.REDIS_8_8),
            List.of(ServerVersion.VALKEY_8_1, ServerVersion.VALKEY_9_1));

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REDIS_7_2")
    void shouldHoldEveryInvariantUnderTheStandardMix(ServerVersion version) {
        Simulation.of(EmbeddedCluster.builder().replicas(1).version(version).nodeTimeout(Duration.ofSeconds(5)))
                .faults(FaultMix.standard().perMinute(12))
                .workload(new BusyClients())
                .invariants(Invariants.all())
                .duration(Duration.ofSeconds(SEEDS == 1 ? 20 : 120))
                .seedRange(FIRST_SEED, FIRST_SEED + SEEDS - 1)
                .parallelism(THREADS)
                .run()
                .assertPassed();
    }

    @Test
    void shouldLoseNoAcknowledgedWriteDuringARollingUpgrade() {
        for (List<ServerVersion> versions : UPGRADES) {
            Simulation.of(EmbeddedCluster.builder().replicas(1).version(versions.get(0)))
                    .workload(run -> run.thread("operator", () -> upgradeUnderLoad(run, versions.get(1))))
                    .invariants(Invariants.all())
                    .duration(Duration.ofMinutes(5))
                    .endsWithThreads()
                    .seedRange(FIRST_SEED, FIRST_SEED + SEEDS - 1)
                    .parallelism(THREADS)
                    .run()
                    .assertPassed();
        }
    }

    private static void upgradeUnderLoad(Run run, ServerVersion version) {
        EmbeddedCluster cluster = run.cluster();
        List<String> acknowledged = new ArrayList<>();
        boolean[] upgraded = {false};
        for (int i = 0; i < WRITERS; i++) {
            String name = "writer-" + i;
            write(run, run.client(name), run.random(name), acknowledged, upgraded);
        }
        run.sleep(Duration.ofMillis(100 + run.random("start").nextInt(1000)));
        int before = acknowledged.size();

        cluster.rollingUpgrade(version);
        upgraded[0] = true;

        List<String> expected = List.copyOf(acknowledged);
        List<String> stored = new ArrayList<>();
        for (int i = 0; i < LISTS; i++) {
            stored.addAll(run.client("reader").elements("list:" + i));
        }
        assertThat(expected).hasSizeGreaterThan(before);
        assertThat(stored).doesNotHaveDuplicates().containsAll(expected);
        assertThat(cluster.nodes()).extracting(ClusterNode::version).containsOnly(version);
    }

    private static void write(
            Run run, SimulatedClient client, RandomGenerator random, List<String> acknowledged, boolean[] upgraded) {
        if (upgraded[0] || run.isOver()) {
            return;
        }
        String element = Long.toHexString(random.nextLong());
        var _ = client.executeAsync("RPUSH", "list:" + random.nextInt(LISTS), element)
                .thenRun(() -> acknowledged.add(element));
        run.schedule(
                Duration.ofMillis(1 + random.nextInt(20)), () -> write(run, client, random, acknowledged, upgraded));
    }
}
