package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Plane;
import java.io.PrintStream;
import java.time.Duration;
import redis.clients.jedis.RedisClusterClient;

/**
 * Crashes a master while a client increments counters. Replication is asynchronous, so acknowledged writes that had not
 * reached the replica are lost.
 */
final class FailoverDemo {
    private static final int COUNTERS = 100;
    private static final int ROUNDS_PER_STEP = 20;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final int STEPS_BEFORE = 20;
    private static final int STEPS_WITHOUT_REPLICATION = 20;
    private static final int STEPS_AFTER = 20;
    private static final int MAX_OUTAGE_STEPS = 600;

    /**
     * The result of one run.
     *
     * @param totals the checker's final totals
     * @param outage cluster time from the crash to the promotion
     * @param elected whether the replica was promoted
     */
    record Outcome(ConsistencyChecker.Totals totals, Duration outage, boolean elected) {}

    private FailoverDemo() {}

    /** Runs with healthy replication, then with replication cut. Returns true if both results are as expected. */
    static boolean run(PrintStream out) {
        out.println("FAILOVER. Shows which acknowledged writes survive when a master crashes.");
        out.println("Three masters have one replica each, and the node timeout is 15s. A client increments 100");
        out.println("counters and checks every value that it reads. Times are cluster time since the start.");
        out.println();
        out.println("Run 1: replication is healthy.");
        Outcome replicated = runScenario(false, out);
        out.println();
        out.println("Run 2: the replication link is cut 2s before the crash.");
        Outcome cut = runScenario(true, out);
        out.println();
        out.println("VERDICT");
        out.println("  replication healthy  " + verdict(replicated));
        out.println("  replication cut      " + verdict(cut));
        boolean asExpected = replicated.elected()
                && cut.elected()
                && replicated.totals().lost() == 0
                && cut.totals().lost() > 0;
        out.println(
                asExpected
                        ? "  A failover loses only the writes that had not reached the replica."
                        : StepLog.UNEXPECTED);
        return asExpected;
    }

    private static String verdict(Outcome outcome) {
        ConsistencyChecker.Totals totals = outcome.totals();
        return String.format(
                "%d acknowledged, %d lost, %d applied without a reply, %d errors; failover took %s",
                totals.acknowledged(),
                totals.lost(),
                totals.notAcknowledged(),
                totals.failed(),
                StepLog.seconds(outcome.outage()));
    }

    /** Runs the scenario once. */
    static Outcome runScenario(boolean cutReplicationFirst, PrintStream out) {
        try (var cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).seed(1).start();
                RedisClusterClient client = ClusterClients.withoutRetries(cluster.addresses())) {
            cluster.clock().freeze();
            StepLog log = new StepLog(out, cluster.clock());
            ConsistencyChecker checker = new ConsistencyChecker(client, "counter", COUNTERS);
            ClusterNode master = cluster.node(0);
            ClusterNode replica = cluster.replicasOf(master).get(0);

            runSteps(cluster, checker, STEPS_BEFORE);
            cluster.await().replicated();
            printTotals(log, "Before the fault", checker);
            if (cutReplicationFirst) {
                cluster.network().partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION));
                log.print("Replication from %s to %s is cut.", master.name(), replica.name());
                runSteps(cluster, checker, STEPS_WITHOUT_REPLICATION);
                printTotals(log, "Without replication", checker);
            }
            master.crash();
            log.print("%s crashes. Its slots have no master.", master.name());
            Duration crashedAt = log.elapsed();
            for (int i = 0; i < MAX_OUTAGE_STEPS && !replica.isMaster(); i++) {
                runSteps(cluster, checker, 1);
            }
            Duration outage = log.elapsed().minus(crashedAt);
            boolean elected = replica.isMaster();
            log.print(elected ? "%s is promoted to master." : "%s WAS NOT PROMOTED.", replica.name());
            runSteps(cluster, checker, STEPS_AFTER);
            printTotals(log, "After the failover", checker);
            cluster.network().heal();
            master.restart();
            cluster.await().fastForward().node(master).isReplicaOf(replica);
            cluster.await().fastForward().converged();
            log.print("%s restarts as a replica of %s.", master.name(), replica.name());
            Outcome outcome = new Outcome(checker.checkAll(), outage, elected);
            printTotals(log, "Final check", checker);
            return outcome;
        }
    }

    private static void runSteps(EmbeddedCluster cluster, ConsistencyChecker checker, int steps) {
        for (int i = 0; i < steps; i++) {
            checker.run(ROUNDS_PER_STEP);
            cluster.clock().advance(STEP);
        }
    }

    private static void printTotals(StepLog log, String label, ConsistencyChecker checker) {
        ConsistencyChecker.Totals totals = checker.totals();
        log.print(
                "%s: %d increments acknowledged, %d errors, %d lost, %d applied without a reply.",
                label, totals.acknowledged(), totals.failed(), totals.lost(), totals.notAcknowledged());
    }
}
