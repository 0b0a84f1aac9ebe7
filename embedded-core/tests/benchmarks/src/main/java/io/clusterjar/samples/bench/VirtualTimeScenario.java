package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ChildJvms.report;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.LocalClient;
import io.clusterjar.check.History;
import io.clusterjar.check.RegisterChecker;
import java.time.Duration;
import java.util.function.IntConsumer;

/** Measures the speed of clusters in virtual time, and of a history checker. Runs in a child JVM. */
final class VirtualTimeScenario {
    private static final int COMMANDS_PER_SECOND = 1000;
    private static final int VIRTUAL_SECONDS = 100;
    private static final int FAILOVERS_PER_ROUND = 40;
    private static final int KEYS_PER_LARGE_MASTER = 10_000;

    private VirtualTimeScenario() {}

    /** Takes the number of rounds and the number of keys, which scales the workloads. */
    public static void main(String[] args) {
        int rounds = Integer.parseInt(args[0]);
        int keys = Integer.parseInt(args[1]);
        commands(rounds);
        report("Start, crash and failover, in ms", medianMs(rounds * FAILOVERS_PER_ROUND, seed -> failover(3, seed)));
        int masters = Math.max(3, keys / KEYS_PER_LARGE_MASTER);
        report("The same with " + 2 * masters + " nodes, in ms", medianMs(1, seed -> failover(masters, seed)));
        History history = RegisterHistories.linearizable(keys, 1000);
        report(
                "Checking " + Report.count(keys) + " register operations, in ms",
                medianMs(rounds, _ -> new RegisterChecker().check(history).orThrow()));
    }

    private static void commands(int rounds) {
        Duration gap = Duration.ofSeconds(1).dividedBy(COMMANDS_PER_SECOND);
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1);
                LocalClient client = cluster.client()) {
            double ms = medianMs(rounds, _ -> {
                for (int i = 0; i < VIRTUAL_SECONDS * COMMANDS_PER_SECOND; i++) {
                    client.set("key" + i % 5000, "value" + i);
                    cluster.clock().advance(gap);
                }
            });
            report("Virtual seconds per second, with 1,000 `SET` in each", VIRTUAL_SECONDS * 1e3 / ms);
        }
    }

    private static void failover(int masters, int seed) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(masters).replicas(1).startStepped(seed)) {
            ClusterNode old = cluster.node(0);
            old.crash();
            cluster.await().masterOfSlot(0).isNot(old);
        }
    }

    /** Runs as many warm-up rounds as measured ones. */
    private static double medianMs(int rounds, IntConsumer round) {
        Samples times = new Samples();
        for (int i = 0; i < 2 * rounds; i++) {
            long startNs = System.nanoTime();
            round.accept(i);
            times.addTimeSince(startNs);
        }
        return times.medianAfter(rounds);
    }
}
