package io.clusterjar.samples.bench;

import com.sun.management.OperatingSystemMXBean;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.check.Invariants;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.SimulationResult;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultPlan;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Measures the speed of virtual time. Reports wall-clock time and CPU time; the latter is more reliable on a shared
 * machine. The arguments select from {@code start idle commands failover seeds large}. The default is all except
 * {@code large}.
 */
public final class SimulationSpeed {
    private static final int WARM_UPS = 4;
    private static final int STARTS = 300;
    private static final int IDLE_SECONDS = 4000;
    private static final int COMMANDS_A_SECOND = 1000;
    private static final int COMMAND_SECONDS = 100;
    private static final int FAILOVERS = 200;
    private static final int SEEDS = 10_000;
    private static final int LARGE_MASTERS = 500;
    private static final int LARGE_SECONDS = 60;

    private SimulationSpeed() {}

    /** Prints one line per result. */
    public static void main(String[] args) {
        Set<String> selected =
                args.length == 0 ? Set.of("start", "idle", "commands", "failover", "seeds") : Set.of(args);
        if (selected.contains("start")) {
            start();
        }
        if (selected.contains("idle")) {
            idle();
        }
        if (selected.contains("commands")) {
            commands();
        }
        if (selected.contains("failover")) {
            failover();
        }
        if (selected.contains("seeds")) {
            seeds();
        }
        if (selected.contains("large")) {
            large();
        }
    }

    private static EmbeddedClusterBuilder sixNodes() {
        return EmbeddedCluster.builder().masters(3).replicas(1);
    }

    /** Measures wall-clock and CPU time from its creation. */
    private static final class Stopwatch {
        private final OperatingSystemMXBean machine =
                (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        private final long wallNs = System.nanoTime();
        private final long processorNs = machine.getProcessCpuTime();

        double wallMs() {
            return (System.nanoTime() - wallNs) / 1e6;
        }

        double processorMs() {
            return (machine.getProcessCpuTime() - processorNs) / 1e6;
        }

        /** Prints the average time of {@code count} operations. */
        void each(String what, long count) {
            print("%-44s %9.3f ms each, %9.3f ms of CPU", what, wallMs() / count, processorMs() / count);
        }

        /** Prints the virtual seconds per wall-clock second and per CPU second. */
        void perSecond(String what, long seconds) {
            print(
                    "%-44s %9.0f virtual s per second, %7.0f per CPU second",
                    what, seconds * 1000 / wallMs(), seconds * 1000 / processorMs());
        }
    }

    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    private static void start() {
        for (int round = 0; round <= WARM_UPS; round++) {
            Stopwatch watch = new Stopwatch();
            for (int seed = 0; seed < STARTS; seed++) {
                sixNodes().startStepped(seed).close();
            }
            if (round == WARM_UPS) {
                watch.each("start and close six nodes", STARTS);
            }
        }
    }

    private static void idle() {
        try (EmbeddedCluster cluster = sixNodes().startStepped(1)) {
            for (int round = 0; round <= WARM_UPS; round++) {
                Stopwatch watch = new Stopwatch();
                cluster.clock().advance(Duration.ofSeconds(IDLE_SECONDS));
                if (round == WARM_UPS) {
                    watch.perSecond("six nodes idle", IDLE_SECONDS);
                }
            }
        }
    }

    private static void commands() {
        Duration gap = Duration.ofNanos(1_000_000_000 / COMMANDS_A_SECOND);
        try (EmbeddedCluster cluster = sixNodes().startStepped(1);
                LocalClient client = cluster.client()) {
            for (int round = 0; round <= WARM_UPS; round++) {
                Stopwatch watch = new Stopwatch();
                for (int i = 0; i < COMMAND_SECONDS * COMMANDS_A_SECOND; i++) {
                    client.set("key" + i % 5000, "value" + i);
                    cluster.clock().advance(gap);
                }
                if (round == WARM_UPS) {
                    watch.perSecond("six nodes at " + COMMANDS_A_SECOND + " SET/s", COMMAND_SECONDS);
                }
            }
        }
    }

    private static void failover() {
        for (int round = 0; round <= WARM_UPS; round++) {
            Stopwatch watch = new Stopwatch();
            for (int seed = 0; seed < FAILOVERS; seed++) {
                try (EmbeddedCluster cluster = sixNodes().startStepped(seed)) {
                    ClusterNode old = cluster.node(0);
                    old.crash();
                    cluster.await().masterOfSlot(0).isNot(old);
                }
            }
            if (round == WARM_UPS) {
                watch.each("start, crash, failover (node timeout 15 s)", FAILOVERS);
            }
        }
    }

    /** Isolates a master together with a writing client until the failover completes, then heals the partition. */
    private static void seeds() {
        Simulation splitBrain = Simulation.of(sixNodes().nodeTimeout(Duration.ofSeconds(5)))
                .faults(FaultPlan.parse("@1000+15000 cut master(cart) rest"))
                .workload(run -> {
                    write(run, "inside", 0);
                    write(run, "outside", 1);
                })
                .invariants(Invariants.all())
                .duration(Duration.ofSeconds(20))
                .parallelism(2);
        splitBrain.seedRange(-200, -1).run().assertPassed();
        Stopwatch watch = new Stopwatch();
        SimulationResult result = splitBrain.seedRange(1, SEEDS).run();
        result.assertPassed();
        watch.each(SEEDS + " seeds of a split brain, all invariants, two threads", SEEDS);
        print("%-44s %9.1f s for %s of virtual time", "", watch.wallMs() / 1000, result.simulated());
    }

    private static void write(Run run, String name, int number) {
        SimulatedClient client = run.client(name);
        if (number == 0) {
            client.placeWith(run.cluster().masterOf("cart"));
        }
        next(run, client, name, 0);
    }

    private static void next(Run run, SimulatedClient client, String name, int count) {
        if (!run.isOver()) {
            // Send the next write regardless of this one's outcome.
            CompletableFuture<?> unused = client.executeAsync("SET", "cart", name + count);
            run.schedule(Duration.ofMillis(200), () -> next(run, client, name, count + 1));
        }
    }

    private static void large() {
        Stopwatch watch = new Stopwatch();
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(LARGE_MASTERS).replicas(1).startStepped(1)) {
            print("%-44s %9.1f s", 2 * LARGE_MASTERS + " nodes, start", watch.wallMs() / 1000);
            ClusterNode old = cluster.node(0);
            old.crash();
            Stopwatch minute = new Stopwatch();
            cluster.clock().advance(Duration.ofSeconds(LARGE_SECONDS));
            boolean replaced = cluster.masterOfSlot(0) != old;
            print(
                    "%-44s %9.1f s, %9.1f s of CPU%s",
                    2 * LARGE_MASTERS + " nodes, " + LARGE_SECONDS + " s with a failover",
                    minute.wallMs() / 1000,
                    minute.processorMs() / 1000,
                    replaced ? "" : ", BUT NO FAILOVER");
        }
    }
}
