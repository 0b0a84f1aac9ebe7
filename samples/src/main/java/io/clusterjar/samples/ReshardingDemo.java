package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClusterClient;

/** Moves slots between masters while clients write. The clients follow redirects, and no write is lost. */
final class ReshardingDemo {
    private static final int WRITERS = 4;
    private static final int COUNTERS_EACH = 500;
    private static final int SLOTS = 1000;
    private static final int REPORTS = 4;

    /**
     * The result of one run.
     *
     * @param totals the writers' final totals
     * @param keysMoved number of migrated keys
     * @param askRedirects number of ASK redirects
     * @param movedRedirects number of MOVED redirects
     * @param allSlotsAtTarget whether the target owns all migrated slots
     */
    record Outcome(
            ConsistencyChecker.Totals totals,
            long keysMoved,
            long askRedirects,
            long movedRedirects,
            boolean allSlotsAtTarget) {
        boolean asExpected() {
            return allSlotsAtTarget
                    && keysMoved > 0
                    && totals.acknowledged() > 0
                    && totals.lost() == 0
                    && totals.notAcknowledged() == 0
                    && totals.failed() == 0;
        }
    }

    private ReshardingDemo() {}

    /** Runs the demo. Returns true if the result is as expected. */
    static boolean run(PrintStream out) {
        out.printf(
                "RESHARDING. Shows that a cluster client keeps working during a slot migration.%n"
                        + "%d slots move from one master to another while %d threads increment counters.%n",
                SLOTS, WRITERS);
        out.println("Times are cluster time since the start.");
        out.println();
        Outcome outcome = runScenario(out);
        ConsistencyChecker.Totals totals = outcome.totals();
        out.println();
        out.println("VERDICT");
        out.printf(
                "  %d increments acknowledged, %d lost, %d applied without a reply, %d errors;%n",
                totals.acknowledged(), totals.lost(), totals.notAcknowledged(), totals.failed());
        out.printf(
                "  %d keys moved; the client followed %d ASK and %d MOVED redirects.%n",
                outcome.keysMoved(), outcome.askRedirects(), outcome.movedRedirects());
        out.println(
                outcome.asExpected() ? "  No write was lost, and the application saw no errors." : StepLog.UNEXPECTED);
        return outcome.asExpected();
    }

    /** Runs the scenario once. */
    static Outcome runScenario(PrintStream out) {
        try (var cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
                RedisClusterClient client = ClusterClients.withRetries(cluster.addresses())) {
            StepLog log = new StepLog(out, cluster.clock());
            ClusterNode source = cluster.node(0);
            ClusterNode target = cluster.node(2);
            CountingWriters writers = new CountingWriters(client, WRITERS, COUNTERS_EACH);
            // Wait until there are keys to migrate.
            cluster.await().until("the source has keys", () -> source.keyCount() >= COUNTERS_EACH);
            log.print("Clients write; %s holds %d keys.", source.name(), source.keyCount());
            long keysMoved = moveSlots(cluster, source, target, log);
            ConsistencyChecker.Totals totals = writers.stop();
            cluster.await().converged();
            log.print("The writers stop, and every counter is checked.");
            Map<String, Long> errors = errorCounts(cluster);
            boolean allAtTarget = cluster.masterOfSlot(0) == target && cluster.masterOfSlot(SLOTS - 1) == target;
            return new Outcome(
                    totals, keysMoved, errors.getOrDefault("ASK", 0L), errors.getOrDefault("MOVED", 0L), allAtTarget);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the writers", e);
        }
    }

    private static long moveSlots(EmbeddedCluster cluster, ClusterNode source, ClusterNode target, StepLog log) {
        return cluster.reshard(SLOTS)
                .from(source)
                .onProgress(progress -> {
                    if (progress.slots() % (SLOTS / REPORTS) == 0) {
                        log.print(
                                "%d slots with %d keys have moved to %s.",
                                progress.slots(), progress.keys(), target.name());
                    }
                })
                .to(target)
                .keys();
    }

    /** Sums the {@code INFO errorstats} lines of all nodes, such as {@code errorstat_MOVED:count=3}. */
    private static Map<String, Long> errorCounts(EmbeddedCluster cluster) {
        Map<String, Long> counts = new LinkedHashMap<>();
        for (ClusterNode node : cluster.nodes()) {
            try (Jedis jedis = new Jedis(node.host(), node.port())) {
                jedis.info("errorstats")
                        .lines()
                        .filter(line -> line.startsWith("errorstat_"))
                        .forEach(line -> {
                            String error = line.substring("errorstat_".length(), line.indexOf(':'));
                            long count = Long.parseLong(
                                    line.substring(line.indexOf('=') + 1).strip());
                            counts.merge(error, count, Long::sum);
                        });
            }
        }
        return counts;
    }
}
