package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.OperationalState;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs machines through random start orders, crashes, lost disks and partitions. {@code -Dclusterjar.test.seeds} sets
 * the number of seeds, and {@code -Dclusterjar.test.seed} the first.
 */
@Tag("slow")
class FormationSimulationTest {
    /** Machines and replicas. */
    private static final int[][] SHAPES = {{3, 1}, {3, 1}, {3, 2}, {2, 1}, {4, 1}, {5, 2}, {3, 0}};

    private static final int KEYS = 24;

    @ParameterizedTest
    @ValueSource(longs = {0, 3, 509})
    void shouldConvergeWithoutWipingACopy(long seed) {
        new Run(seed).check();
    }

    @Test
    void shouldConvergeWithoutWipingACopyForManySeeds() {
        long first = Long.getLong("clusterjar.test.seed", 4);
        Map<Long, AssertionError> failures = new TreeMap<>();
        for (long seed = first; seed < first + Long.getLong("clusterjar.test.seeds", Tier.select(4, 4, 40)); seed++) {
            try {
                new Run(seed).check();
            } catch (AssertionError e) {
                failures.put(seed, e);
            }
        }
        assertThat(failures.keySet())
                .withFailMessage(() -> "Seeds " + failures.keySet() + " failed. The first: "
                        + failures.values().iterator().next().getMessage())
                .isEmpty();
    }

    private static final class Run {
        private final long seed;
        private final int machines;
        private final SimulatedSite site;
        private final Random random;
        private final List<Fault> partitions = new ArrayList<>();
        /** The nodes on whose disks each key was last seen. A key is removed when all of those disks are lost. */
        private final Map<String, Set<ClusterNode>> holders = new TreeMap<>();

        Run(long seed) {
            this.seed = seed;
            int[] shape = SHAPES[(int) (seed % SHAPES.length)];
            machines = shape[0];
            ServerVersion[] versions = ServerVersion.values();
            ServerVersion version = seed % 2 == 0 ? ServerVersion.REDIS_7_2 : versions[(int) (seed % versions.length)];
            site = new SimulatedSite(seed, machines, machines, shape[1], version);
            random = site.random;
        }

        void check() {
            try (site) {
                List<Integer> order =
                        new ArrayList<>(IntStream.range(0, machines).boxed().toList());
                Collections.shuffle(order, random);
                for (int machine : order) {
                    assertThat(site.cluster.masters())
                            .allMatch(node -> node.slots().isEmpty());
                    site.start(machine, false);
                    site.run(random.nextInt(1500));
                }
                injectFaults(random.nextInt(4), 700);
                healAndConverge();
                write();
                injectFaults(2 + random.nextInt(8), 12_000);
                healAndConverge();
                for (String key : holders.keySet()) {
                    assertThat(site.cluster.masterOf(key).execute("GET", key))
                            .as(() -> key + " survived on " + holders.get(key) + "\n" + site.describe())
                            .isEqualTo(key);
                }
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dclusterjar.test.seed=" + seed + ": " + e.getMessage(), e);
            }
        }

        private void write() {
            for (int i = 0; i < KEYS; i++) {
                String key = "key" + i;
                assertThat(site.cluster.masterOf(key).execute("SET", key, key)).isEqualTo("OK");
                holders.put(key, new HashSet<>());
            }
            site.cluster.await().replicated();
            site.run(100);
        }

        private void injectFaults(int count, int maxPauseMs) {
            for (int i = 0; i < count; i++) {
                int machine = random.nextInt(machines);
                recordHolders();
                switch (random.nextInt(7)) {
                    case 0 -> site.crash(machine, random.nextBoolean() ? CrashMode.PROCESS : CrashMode.POWER_LOSS);
                    case 1, 2 -> restart(machine, true);
                    case 3 -> restart(machine, false);
                    case 4 -> partition(machine, random.nextInt(machines));
                    case 5 -> startStopped();
                    default -> heal();
                }
                site.run(random.nextInt(random.nextBoolean() ? maxPauseMs : maxPauseMs / 20));
                assertOneCluster();
            }
        }

        private void restart(int machine, boolean empty) {
            site.crash(machine, CrashMode.PROCESS);
            if (empty) {
                holders.values().forEach(nodes -> site.nodes(machine).forEach(nodes::remove));
                holders.values().removeIf(Set::isEmpty);
            }
            site.start(machine, empty);
        }

        private void partition(int one, int other) {
            site.note("partition " + one + " from " + (one == other ? "all" : other));
            partitions.add(
                    one == other
                            ? site.cluster.network().isolate(site.nodes(one))
                            : site.cluster.network().partition(site.nodes(one), site.nodes(other)));
        }

        private void heal() {
            site.note("heal");
            partitions.forEach(Fault::close);
            partitions.clear();
        }

        private void startStopped() {
            IntStream.range(0, machines).filter(each -> !site.isUp(each)).forEach(each -> site.start(each, false));
        }

        private void healAndConverge() {
            heal();
            startStopped();
            site.awaitPlacement(machines);
            assertOneCluster();
        }

        /** Also checks that only the loss of a disk removes the last copy of a key. */
        private void recordHolders() {
            holders.forEach((key, nodes) -> {
                String slot = Integer.toString(EmbeddedCluster.slotOf(key));
                for (ClusterNode node : site.cluster.nodes()) {
                    if (node.isRunning() && !isLoading(node)) {
                        if (node.execute("CLUSTER", "GETKEYSINSLOT", slot, "9") instanceof List<?> keys
                                && keys.contains(key)) {
                            nodes.add(node);
                        } else {
                            nodes.remove(node);
                        }
                    }
                }
                assertThat(nodes)
                        .as(() -> key + " was wiped\n" + site.describe())
                        .isNotEmpty();
            });
        }

        private static boolean isLoading(ClusterNode node) {
            return OperationalState.of(Handles.server(node)).loading();
        }

        /** Any two masters with slots know a node in common. */
        private void assertOneCluster() {
            List<List<String>> views = site.cluster.masters().stream()
                    .filter(node -> !node.slots().isEmpty() && !isLoading(node))
                    .map(node -> SimulatedSite.view(node)
                            .lines()
                            .map(line -> line.substring(0, line.indexOf(' ')))
                            .toList())
                    .toList();
            for (List<String> view : views) {
                assertThat(views).as(site::describe).noneMatch(other -> Collections.disjoint(view, other));
            }
        }
    }
}
