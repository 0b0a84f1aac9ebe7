package io.clusterjar.samples;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.Timeline;
import io.clusterjar.TimelineClient;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisException;

/**
 * The split brain from the Redis Cluster tutorial. A master and one client are isolated. The master accepts writes
 * until it detects that it is in the minority, and the majority promotes its replica. After healing, the old master
 * becomes a replica and discards those writes.
 *
 * <p>The clock is frozen and advanced in fixed steps, so timing does not depend on the machine's speed.
 */
final class SplitBrainDemo {
    private static final String NO_REPLICA_NOTE = " (the new master has no replica yet)";
    private static final String MINORITY_CLIENT = "client-a";
    private static final String MAJORITY_CLIENT = "client-b";
    private static final int WRITES_BEFORE_CUT = 100;
    private static final int WRITES_AFTER_HEALING = 10;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration SPLIT_DURATION = Duration.ofSeconds(30);
    private static final Duration HEAL_TIMEOUT = Duration.ofSeconds(60);

    /**
     * The result of one run.
     *
     * @param acceptedAfterCut writes that the isolated master acknowledged
     * @param lost acknowledged writes that are missing after healing
     * @param onlyThoseAfterCut whether exactly the isolated master's writes were lost
     * @param rejection the error with which the isolated master first rejected a write
     * @param stoppedAfter time from the partition to that error
     * @param electedAfter time from the partition to the replica's promotion
     * @param oldMasterIsReplica whether the old master ends up as a replica of the new one
     */
    record Outcome(
            int acceptedAfterCut,
            int lost,
            boolean onlyThoseAfterCut,
            String rejection,
            Duration stoppedAfter,
            Duration electedAfter,
            boolean oldMasterIsReplica) {
        boolean asExpected() {
            return onlyThoseAfterCut && lost == acceptedAfterCut && oldMasterIsReplica;
        }
    }

    private final EmbeddedCluster cluster;
    private final StepLog log;
    private final ClusterNode master;
    private final ClusterNode replica;
    private final OrderKeys keys;
    private final List<String> writtenBeforeCut = new ArrayList<>();
    private final List<String> writtenAfterCut = new ArrayList<>();
    private final List<String> writtenToNewMaster = new ArrayList<>();
    private @Nullable Duration stoppedAfter;
    private @Nullable Duration electedAfter;
    private String rejection = "";
    private String lastMajorityReply = "";

    private SplitBrainDemo(EmbeddedCluster cluster, PrintStream out) {
        this.cluster = cluster;
        log = new StepLog(out, cluster.clock());
        master = cluster.node(1);
        replica = cluster.replicasOf(master).get(0);
        keys = new OrderKeys(master);
    }

    /**
     * Runs with the default configuration, then with {@code min-replicas-to-write 1}. Writes the timeline of the first
     * run to {@code page}. Returns true if both results are as expected.
     */
    static boolean run(Path page, PrintStream out) {
        out.println("SPLIT BRAIN. Shows how a network partition makes Redis Cluster lose acknowledged writes.");
        out.println("Three masters have one replica each. node-2 is a master, and node-5 is its replica.");
        out.println("Two Jedis clients, client-a and client-b, write to the slots of node-2.");
        out.println("The node timeout is 15s, so detecting a failure takes 15s to 22.5s. Times are cluster time.");
        out.println();
        out.println("Run 1: default configuration (min-replicas-to-write 0).");
        List<Timeline> timelines = new ArrayList<>();
        Outcome byDefault = runScenario(0, out, timelines::add);
        out.println();
        out.println("Run 2: min-replicas-to-write 1, with the default min-replicas-max-lag of 10s.");
        Outcome guarded = runScenario(1, out);
        out.println();
        writePage(timelines.get(0), page, out);
        out.println();
        out.println("VERDICT");
        out.println("  default configuration    " + verdict(byDefault));
        out.println("  min-replicas-to-write 1  " + verdict(guarded));
        boolean asExpected = byDefault.asExpected() && guarded.asExpected() && guarded.lost() < byDefault.lost();
        out.println(
                asExpected
                        ? "  Exactly the writes to the isolated master were lost."
                                + " min-replicas-to-write limits the loss but does not prevent it."
                        : StepLog.UNEXPECTED);
        return asExpected;
    }

    private static void writePage(Timeline timeline, Path page, PrintStream out) {
        try {
            out.println("Timeline of run 1: " + timeline.writeTo(page).toAbsolutePath());
        } catch (UncheckedIOException e) {
            out.println("Cannot write the timeline to " + page.toAbsolutePath() + ": " + e.getMessage());
        }
    }

    private static String verdict(Outcome outcome) {
        return String.format(
                "%d acknowledged writes lost; node-2 accepted writes for %s, failover took %s",
                outcome.lost(), StepLog.seconds(outcome.stoppedAfter()), StepLog.seconds(outcome.electedAfter()));
    }

    /** Runs the scenario once. */
    static Outcome runScenario(int minReplicasToWrite, PrintStream out) {
        return runScenario(minReplicasToWrite, out, timeline -> {});
    }

    private static Outcome runScenario(int minReplicasToWrite, PrintStream out, Consumer<Timeline> finished) {
        try (var cluster = EmbeddedCluster.builder()
                .name("split brain")
                .masters(3)
                .replicas(1)
                .minReplicasToWrite(minReplicasToWrite)
                .seed(1)
                .start()) {
            cluster.clock().freeze();
            Outcome outcome = new SplitBrainDemo(cluster, out).runScenario();
            finished.accept(cluster.timeline());
            return outcome;
        }
    }

    private Outcome runScenario() {
        ClientView minorityView = cluster.clientView(MINORITY_CLIENT).placeWith(master);
        ClientView majorityView = cluster.clientView(MAJORITY_CLIENT).placeWith(cluster.node(0));
        try (RedisClusterClient minorityClient = ClusterClients.withRetries(minorityView.addresses());
                RedisClusterClient majorityClient = ClusterClients.withoutRetries(majorityView.addresses())) {
            writeBeforeCut(minorityClient);
            Duration cutAt = log.elapsed();
            Fault cut = cluster.network().isolate(master, minorityView);
            log.print("A partition isolates node-2 and client-a from the other five nodes and client-b.");
            writeDuringSplit(minorityClient, majorityClient, cutAt);
            cut.close();
            log.print("The partition heals.");
            rejoin(minorityClient);
            return collectOutcome(majorityClient);
        }
    }

    private void writeBeforeCut(RedisClusterClient minorityClient) {
        for (int i = 0; i < WRITES_BEFORE_CUT; i++) {
            String key = keys.next();
            minorityClient.set(key, MINORITY_CLIENT);
            writtenBeforeCut.add(key);
        }
        cluster.await().replicated();
        cluster.clock().advance(Duration.ofSeconds(2));
        log.print("client-a has written %d keys to node-2, and node-5 has replicated them.", WRITES_BEFORE_CUT);
    }

    private void writeDuringSplit(
            RedisClusterClient minorityClient, RedisClusterClient majorityClient, Duration cutAt) {
        writeOnMajoritySide(majorityClient);
        while (log.elapsed().minus(cutAt).compareTo(SPLIT_DURATION) < 0) {
            cluster.clock().advance(STEP);
            Duration sinceCut = log.elapsed().minus(cutAt);
            if (electedAfter == null && replica.isMaster()) {
                electedAfter = sinceCut;
                log.print("node-1 and node-3 elect node-5 as the new master, with epoch %d.", replica.configEpoch());
            }
            if (stoppedAfter == null) {
                writeOnMinoritySide(minorityClient, sinceCut);
            }
            if (electedAfter != null) {
                writeOnMajoritySide(majorityClient);
            }
        }
        String key = keys.next();
        log.print(
                "client-a: SET %s -> %s (still isolated)",
                key, trySet(minorityClient, key, MINORITY_CLIENT, writtenAfterCut));
    }

    /** Writes from the majority side, and prints the reply if it differs from the previous one. */
    private void writeOnMajoritySide(RedisClusterClient majorityClient) {
        String key = keys.next();
        String reply = trySet(majorityClient, key, MAJORITY_CLIENT, writtenToNewMaster);
        if (!reply.equals(lastMajorityReply)) {
            lastMajorityReply = reply;
            log.print("client-b: SET %s -> %s%s", key, reply, reply.startsWith("NOREPLICAS") ? NO_REPLICA_NOTE : "");
        }
    }

    private void writeOnMinoritySide(RedisClusterClient minorityClient, Duration sinceCut) {
        String key = keys.next();
        String reply = trySet(minorityClient, key, MINORITY_CLIENT, writtenAfterCut);
        if (!reply.equals("OK")) {
            stoppedAfter = sinceCut;
            rejection = reply;
            log.print("client-a: SET %s -> %s", key, reply);
            log.print("node-2 now rejects writes. It acknowledged %d while isolated.", writtenAfterCut.size());
        } else if (writtenAfterCut.size() == 1) {
            log.print(
                    "client-a: SET %s -> OK (node-2 has not noticed; one write follows every %dms)",
                    key, STEP.toMillis());
        }
    }

    /** Sends SET, records it in the timeline, and returns the reply or a summary of the error. */
    private String trySet(RedisClusterClient client, String key, String clientName, List<String> acknowledged) {
        TimelineClient.Operation set = cluster.timeline().client(clientName).operation("SET " + key);
        try {
            String reply = client.set(key, clientName);
            acknowledged.add(key);
            set.done(reply);
            return reply;
        } catch (JedisException e) {
            String error = ClientErrors.summarise(e);
            if (error.equals(ClientErrors.NO_REPLY)) {
                set.unknown(error);
            } else {
                set.refused(error);
            }
            return error;
        }
    }

    private void rejoin(RedisClusterClient minorityClient) {
        cluster.clock().advanceUntil(() -> !master.isMaster() && master.isLinkedTo(replica), HEAL_TIMEOUT);
        log.print(
                master.isLinkedTo(replica)
                        ? "node-2 sees the higher epoch, becomes a replica of node-5, and discards its own data."
                        : "node-2 DID NOT BECOME A REPLICA OF node-5.");
        cluster.await().fastForward().converged();
        int written = 0;
        for (int i = 0; i < WRITES_AFTER_HEALING; i++) {
            if (trySet(minorityClient, keys.next(), MINORITY_CLIENT, writtenToNewMaster)
                    .equals("OK")) {
                written++;
            }
        }
        log.print("client-a is redirected to node-5: %d of %d writes succeed.", written, WRITES_AFTER_HEALING);
    }

    private Outcome collectOutcome(RedisClusterClient majorityClient) {
        List<String> lost = new ArrayList<>();
        for (List<String> acknowledged : List.of(writtenBeforeCut, writtenAfterCut, writtenToNewMaster)) {
            acknowledged.stream().filter(key -> majorityClient.get(key) == null).forEach(lost::add);
        }
        log.print(
                "Surviving writes: %2$d of %1$d before the partition, %4$d of %3$d to the isolated node-2,"
                        + " %6$d of %5$d to node-5.",
                writtenBeforeCut.size(),
                countSurviving(writtenBeforeCut, lost),
                writtenAfterCut.size(),
                countSurviving(writtenAfterCut, lost),
                writtenToNewMaster.size(),
                countSurviving(writtenToNewMaster, lost));
        if (!lost.isEmpty()) {
            cluster.timeline().violation(lost.size() + " acknowledged writes lost", master);
        }
        if (stoppedAfter == null || electedAfter == null) {
            throw new IllegalStateException(
                    "node-2 never rejected a write, or node-5 was never promoted\n" + cluster.describe());
        }
        return new Outcome(
                writtenAfterCut.size(),
                lost.size(),
                lost.equals(writtenAfterCut),
                rejection,
                stoppedAfter,
                electedAfter,
                master.isLinkedTo(replica));
    }

    private static long countSurviving(List<String> acknowledged, List<String> lost) {
        return acknowledged.stream().filter(key -> !lost.contains(key)).count();
    }
}
