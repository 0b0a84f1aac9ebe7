package io.clusterjar.samples;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisErrorException;
import io.clusterjar.TimelineClient;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a split brain in virtual time and writes its timeline page. The lost writes are recorded as a violation.
 * The seed is fixed, so every run writes the same page.
 */
final class TimelineDemo {
    private static final long SEED = 7;
    private static final int WRITES_BEFORE_CUT = 12;
    private static final Duration STEP = Duration.ofMillis(200);
    private static final Duration SPLIT_DURATION = Duration.ofSeconds(30);

    /**
     * The result of one run.
     *
     * @param page path of the timeline page
     * @param acknowledgedAfterCut writes that the isolated master acknowledged
     * @param lost acknowledged writes that are missing after healing
     */
    record Outcome(Path page, int acknowledgedAfterCut, int lost) {
        boolean asExpected() {
            return lost > 0 && lost == acknowledgedAfterCut;
        }
    }

    private final EmbeddedCluster cluster;
    private final ClusterNode oldMaster;
    private final OrderKeys keys;
    private final List<String> acknowledged = new ArrayList<>();

    private TimelineDemo(EmbeddedCluster cluster) {
        this.cluster = cluster;
        oldMaster = cluster.node(1);
        keys = new OrderKeys(oldMaster);
    }

    /** Runs the demo and writes the page. Returns true if the result is as expected. */
    static boolean run(Path page, PrintStream out) {
        out.println("TIMELINE. Shows a split brain in virtual time: node-2 is isolated for 30s while client-a");
        out.println("writes to it. Each column is a node (M master, r replica), followed by the active faults.");
        out.println();
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .name("split brain")
                .masters(3)
                .replicas(1)
                .startStepped(SEED)) {
            Outcome outcome = new TimelineDemo(cluster).runAndWrite(page);
            out.print(cluster.timeline().ascii(130));
            out.printf(
                    "%nTimeline: %s (and .jsonl)%n%nVERDICT%n", outcome.page().toAbsolutePath());
            out.println(
                    outcome.asExpected()
                            ? "  All " + outcome.lost() + " writes that node-2 acknowledged while isolated were lost."
                            : StepLog.UNEXPECTED);
            return outcome.asExpected();
        }
    }

    /** Runs the scenario and writes the page. */
    static Outcome runScenario(Path page) {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(SEED)) {
            return new TimelineDemo(cluster).runAndWrite(page);
        }
    }

    private Outcome runAndWrite(Path page) {
        ClusterNode successor = cluster.replicasOf(oldMaster).get(0);
        TimelineClient minorityLane = cluster.timeline().client("client-a");
        TimelineClient majorityLane = cluster.timeline().client("client-b");
        try (LocalClient minorityClient = oldMaster.client();
                LocalClient majorityClient = successor.client()) {
            for (int i = 0; i < WRITES_BEFORE_CUT; i++) {
                write(minorityLane, minorityClient);
                cluster.clock().advance(STEP);
            }
            int before = acknowledged.size();
            Fault cut = cluster.network().isolate(oldMaster);
            splitBrain(minorityLane, minorityClient, majorityLane, majorityClient);
            cut.close();
            int afterCut = acknowledged.size() - before;
            cluster.await().converged();
            cluster.clock().advance(Duration.ofMillis(500));
            int lost = countLost();
            if (lost > 0) {
                cluster.timeline().violation(lost + " acknowledged writes lost", oldMaster);
            }
            cluster.clock().advance(Duration.ofMillis(500));
            return new Outcome(cluster.timeline().writeTo(page), afterCut, lost);
        }
    }

    private void splitBrain(
            TimelineClient minorityLane,
            LocalClient minorityClient,
            TimelineClient majorityLane,
            LocalClient majorityClient) {
        long steps = SPLIT_DURATION.dividedBy(STEP);
        boolean rejected = false;
        for (long step = 0; step < steps; step++) {
            rejected = rejected || write(minorityLane, minorityClient) != null;
            if (step % 5 == 0) {
                read(majorityLane, majorityClient);
            }
            cluster.clock().advance(STEP);
        }
    }

    /** Writes a new key. Returns the error reply, or null on success. */
    private @Nullable String write(TimelineClient client, LocalClient connection) {
        String key = keys.next();
        TimelineClient.Operation set = client.operation("SET " + key + " book");
        try {
            connection.set(key, "book");
            acknowledged.add(key);
            set.done("OK");
            return null;
        } catch (RedisErrorException e) {
            String error = String.valueOf(e.getMessage());
            set.refused(error);
            return error;
        }
    }

    private void read(TimelineClient client, LocalClient connection) {
        String key = acknowledged.get(0);
        TimelineClient.Operation get = client.operation("GET " + key);
        try {
            get.done(String.valueOf(connection.get(key)));
        } catch (RedisErrorException e) {
            get.refused(String.valueOf(e.getMessage()));
        }
    }

    private int countLost() {
        try (LocalClient client = cluster.client()) {
            return (int)
                    acknowledged.stream().filter(key -> client.get(key) == null).count();
        }
    }
}
