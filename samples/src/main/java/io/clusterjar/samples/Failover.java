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
final class Failover {
    private static final int COUNTERS = 100;
    private static final int ROUNDS_PER_STEP = 20;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final int STEPS_BEFORE = 20;
    private static final int STEPS_WITHOUT_REPLICATION = 20;
    private static final int STEPS_AFTER = 20;
    private static final int MOST_STEPS_OF_OUTAGE = 600;

    /**
     * The result of one run.
     *
     * @param findings the checker's final totals
     * @param outage cluster time from the crash to the promotion
     * @param elected whether the replica was promoted
     */
    record Outcome(ConsistencyChecker.Findings findings, Duration outage, boolean elected) {}

    private Failover() {}

    /** Runs with healthy replication, then with replication cut. Returns true if both results are as expected. */
    static boolean tell(PrintStream out) {
        out.println("FAILOVER. Shows which acknowledged writes survive when a master crashes.");
        out.println("Three masters have one replica each, and the node timeout is 15s. A client increments 100");
        out.println("counters and checks every value that it reads. Times are cluster time since the start.");
        out.println();
        out.println("Run 1: replication is healthy.");
        Outcome replicated = play(false, out);
        out.println();
        out.println("Run 2: the replication link is cut 2s before the crash.");
        Outcome cut = play(true, out);
        out.println();
        out.println("VERDICT");
        out.println("  replication healthy  " + verdict(replicated));
        out.println("  replication cut      " + verdict(cut));
        boolean asExpected = replicated.elected()
                && cut.elected()
                && replicated.findings().lost() == 0
                && cut.findings().lost() > 0;
        out.println(
                asExpected ? "  A failover loses only the writes that had not reached the replica." : Story.UNEXPECTED);
        return asExpected;
    }

    private static String verdict(Outcome outcome) {
        ConsistencyChecker.Findings found = outcome.findings();
        return String.format(
                "%d acknowledged, %d lost, %d applied without a reply, %d errors; failover took %s",
                found.acknowledged(),
                found.lost(),
                found.notAcknowledged(),
                found.failed(),
                Story.seconds(outcome.outage()));
    }

    /** Runs the scenario once. */
    static Outcome play(boolean cutReplicationFirst, PrintStream out) {
        try (var cluster =
                        EmbeddedCluster.builder().masters(3).replicas(1).seed(1).start();
                RedisClusterClient client = ClusterClients.impatient(cluster.addresses())) {
            cluster.clock().freeze();
            Story story = new Story(out, cluster.clock());
            ConsistencyChecker checker = new ConsistencyChecker(client, "counter", COUNTERS);
            ClusterNode master = cluster.node(0);
            ClusterNode replica = cluster.replicasOf(master).get(0);

            work(cluster, checker, STEPS_BEFORE);
            cluster.await().replicated();
            tell(story, "Before the fault", checker);
            if (cutReplicationFirst) {
                cluster.network().partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION));
                story.say("Replication from %s to %s is cut.", master.name(), replica.name());
                work(cluster, checker, STEPS_WITHOUT_REPLICATION);
                tell(story, "Without replication", checker);
            }
            master.crash();
            story.say("%s crashes. Its slots have no master.", master.name());
            Duration crashedAt = story.elapsed();
            for (int i = 0; i < MOST_STEPS_OF_OUTAGE && !replica.isMaster(); i++) {
                work(cluster, checker, 1);
            }
            Duration outage = story.elapsed().minus(crashedAt);
            boolean elected = replica.isMaster();
            story.say(elected ? "%s is promoted to master." : "%s WAS NOT PROMOTED.", replica.name());
            work(cluster, checker, STEPS_AFTER);
            tell(story, "After the failover", checker);
            cluster.network().heal();
            master.restart();
            cluster.await().fastForward().node(master).isReplicaOf(replica);
            cluster.await().fastForward().converged();
            story.say("%s restarts as a replica of %s.", master.name(), replica.name());
            Outcome outcome = new Outcome(checker.settle(), outage, elected);
            tell(story, "Final check", checker);
            return outcome;
        }
    }

    private static void work(EmbeddedCluster cluster, ConsistencyChecker checker, int steps) {
        for (int i = 0; i < steps; i++) {
            checker.work(ROUNDS_PER_STEP);
            cluster.clock().advance(STEP);
        }
    }

    private static void tell(Story story, String what, ConsistencyChecker checker) {
        ConsistencyChecker.Findings found = checker.findings();
        story.say(
                "%s: %d increments acknowledged, %d errors, %d lost, %d applied without a reply.",
                what, found.acknowledged(), found.failed(), found.lost(), found.notAcknowledged());
    }
}
