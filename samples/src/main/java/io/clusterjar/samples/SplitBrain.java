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
final class SplitBrain {
    private static final String PRICE = " (the new master has no replica yet)";
    private static final String MINORITY_CLIENT = "client-a";
    private static final String MAJORITY_CLIENT = "client-b";
    private static final int WRITES_BEFORE_CUT = 100;
    private static final int WRITES_AFTER_HEALING = 10;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration SPLIT_LASTS = Duration.ofSeconds(30);
    private static final Duration HEALS_WITHIN = Duration.ofSeconds(60);

    /**
     * The result of one run.
     *
     * @param acceptedAfterCut writes that the isolated master acknowledged
     * @param lost acknowledged writes that are missing after healing
     * @param onlyThoseAfterCut whether exactly the isolated master's writes were lost
     * @param refusal the error with which the isolated master first rejected a write
     * @param stoppedAfter time from the partition to that error
     * @param electedAfter time from the partition to the replica's promotion
     * @param oldMasterFollows whether the old master ends up as a replica of the new one
     */
    record Outcome(
            int acceptedAfterCut,
            int lost,
            boolean onlyThoseAfterCut,
            String refusal,
            Duration stoppedAfter,
            Duration electedAfter,
            boolean oldMasterFollows) {
        boolean asExpected() {
            return onlyThoseAfterCut && lost == acceptedAfterCut && oldMasterFollows;
        }
    }

    private final EmbeddedCluster cluster;
    private final Story story;
    private final ClusterNode b;
    private final ClusterNode b1;
    private final OrderKeys keys;
    private final List<String> writtenBeforeCut = new ArrayList<>();
    private final List<String> writtenAfterCut = new ArrayList<>();
    private final List<String> writtenToNewMaster = new ArrayList<>();
    private @Nullable Duration stoppedAfter;
    private @Nullable Duration electedAfter;
    private String refusal = "";
    private String lastAnswerToM = "";

    private SplitBrain(EmbeddedCluster cluster, PrintStream out) {
        this.cluster = cluster;
        story = new Story(out, cluster.clock());
        b = cluster.node(1);
        b1 = cluster.replicasOf(b).get(0);
        keys = new OrderKeys(b);
    }

    /**
     * Runs with the default configuration, then with {@code min-replicas-to-write 1}. Writes the timeline of the first
     * run to {@code page}. Returns true if both results are as expected.
     */
    static boolean tell(Path page, PrintStream out) {
        out.println("SPLIT BRAIN. Shows how a network partition makes Redis Cluster lose acknowledged writes.");
        out.println("Three masters have one replica each. node-2 is a master, and node-5 is its replica.");
        out.println("Two Jedis clients, client-a and client-b, write to the slots of node-2.");
        out.println("The node timeout is 15s, so detecting a failure takes 15s to 22.5s. Times are cluster time.");
        out.println();
        out.println("Run 1: default configuration (min-replicas-to-write 0).");
        List<Timeline> timelines = new ArrayList<>();
        Outcome byDefault = play(0, out, timelines::add);
        out.println();
        out.println("Run 2: min-replicas-to-write 1, with the default min-replicas-max-lag of 10s.");
        Outcome guarded = play(1, out);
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
                        : Story.UNEXPECTED);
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
                outcome.lost(), Story.seconds(outcome.stoppedAfter()), Story.seconds(outcome.electedAfter()));
    }

    /** Runs the scenario once. */
    static Outcome play(int minReplicasToWrite, PrintStream out) {
        return play(minReplicasToWrite, out, timeline -> {});
    }

    private static Outcome play(int minReplicasToWrite, PrintStream out, Consumer<Timeline> finished) {
        try (var cluster = EmbeddedCluster.builder()
                .name("split brain")
                .masters(3)
                .replicas(1)
                .minReplicasToWrite(minReplicasToWrite)
                .seed(1)
                .start()) {
            cluster.clock().freeze();
            Outcome outcome = new SplitBrain(cluster, out).play();
            finished.accept(cluster.timeline());
            return outcome;
        }
    }

    private Outcome play() {
        ClientView besideB = cluster.clientView(MINORITY_CLIENT).placeWith(b);
        ClientView besideA = cluster.clientView(MAJORITY_CLIENT).placeWith(cluster.node(0));
        try (RedisClusterClient z1 = ClusterClients.patient(besideB.addresses());
                RedisClusterClient m = ClusterClients.impatient(besideA.addresses())) {
            writeBeforeCut(z1);
            Duration cutAt = story.elapsed();
            Fault cut = cluster.network().isolate(b, besideB);
            story.say("A partition isolates node-2 and client-a from the other five nodes and client-b.");
            liveThroughSplit(z1, m, cutAt);
            cut.close();
            story.say("The partition heals.");
            rejoin(z1);
            return count(m);
        }
    }

    private void writeBeforeCut(RedisClusterClient z1) {
        for (int i = 0; i < WRITES_BEFORE_CUT; i++) {
            String key = keys.next();
            z1.set(key, MINORITY_CLIENT);
            writtenBeforeCut.add(key);
        }
        cluster.await().replicated();
        cluster.clock().advance(Duration.ofSeconds(2));
        story.say("client-a has written %d keys to node-2, and node-5 has replicated them.", WRITES_BEFORE_CUT);
    }

    private void liveThroughSplit(RedisClusterClient z1, RedisClusterClient m, Duration cutAt) {
        writeBesideA(m);
        while (story.elapsed().minus(cutAt).compareTo(SPLIT_LASTS) < 0) {
            cluster.clock().advance(STEP);
            Duration sinceCut = story.elapsed().minus(cutAt);
            if (electedAfter == null && b1.isMaster()) {
                electedAfter = sinceCut;
                story.say("node-1 and node-3 elect node-5 as the new master, with epoch %d.", b1.configEpoch());
            }
            if (stoppedAfter == null) {
                writeBesideB(z1, sinceCut);
            }
            if (electedAfter != null) {
                writeBesideA(m);
            }
        }
        String key = keys.next();
        story.say("client-a: SET %s -> %s (still isolated)", key, trySet(z1, key, MINORITY_CLIENT, writtenAfterCut));
    }

    /** Writes from the majority side, and prints the reply if it differs from the previous one. */
    private void writeBesideA(RedisClusterClient m) {
        String key = keys.next();
        String answer = trySet(m, key, MAJORITY_CLIENT, writtenToNewMaster);
        if (!answer.equals(lastAnswerToM)) {
            lastAnswerToM = answer;
            story.say("client-b: SET %s -> %s%s", key, answer, answer.startsWith("NOREPLICAS") ? PRICE : "");
        }
    }

    private void writeBesideB(RedisClusterClient z1, Duration sinceCut) {
        String key = keys.next();
        String answer = trySet(z1, key, MINORITY_CLIENT, writtenAfterCut);
        if (!answer.equals("OK")) {
            stoppedAfter = sinceCut;
            refusal = answer;
            story.say("client-a: SET %s -> %s", key, answer);
            story.say("node-2 now rejects writes. It acknowledged %d while isolated.", writtenAfterCut.size());
        } else if (writtenAfterCut.size() == 1) {
            story.say(
                    "client-a: SET %s -> OK (node-2 has not noticed; one write follows every %dms)",
                    key, STEP.toMillis());
        }
    }

    /** Sends SET, records it in the timeline, and returns the reply or a summary of the error. */
    private String trySet(RedisClusterClient client, String key, String clientName, List<String> acknowledged) {
        TimelineClient.Operation set = cluster.timeline().client(clientName).operation("SET " + key);
        try {
            String answer = client.set(key, clientName);
            acknowledged.add(key);
            set.done(answer);
            return answer;
        } catch (JedisException e) {
            String error = Failures.inOneLine(e);
            if (error.equals(Failures.NO_REPLY)) {
                set.unknown(error);
            } else {
                set.refused(error);
            }
            return error;
        }
    }

    private void rejoin(RedisClusterClient z1) {
        cluster.clock().advanceUntil(() -> !b.isMaster() && b.isLinkedTo(b1), HEALS_WITHIN);
        story.say(
                b.isLinkedTo(b1)
                        ? "node-2 sees the higher epoch, becomes a replica of node-5, and discards its own data."
                        : "node-2 DID NOT BECOME A REPLICA OF node-5.");
        cluster.await().fastForward().converged();
        int written = 0;
        for (int i = 0; i < WRITES_AFTER_HEALING; i++) {
            if (trySet(z1, keys.next(), MINORITY_CLIENT, writtenToNewMaster).equals("OK")) {
                written++;
            }
        }
        story.say("client-a is redirected to node-5: %d of %d writes succeed.", written, WRITES_AFTER_HEALING);
    }

    private Outcome count(RedisClusterClient m) {
        List<String> lost = new ArrayList<>();
        for (List<String> acknowledged : List.of(writtenBeforeCut, writtenAfterCut, writtenToNewMaster)) {
            acknowledged.stream().filter(key -> m.get(key) == null).forEach(lost::add);
        }
        story.say(
                "Surviving writes: %2$d of %1$d before the partition, %4$d of %3$d to the isolated node-2,"
                        + " %6$d of %5$d to node-5.",
                writtenBeforeCut.size(),
                kept(writtenBeforeCut, lost),
                writtenAfterCut.size(),
                kept(writtenAfterCut, lost),
                writtenToNewMaster.size(),
                kept(writtenToNewMaster, lost));
        if (!lost.isEmpty()) {
            cluster.timeline().violation(lost.size() + " acknowledged writes lost", b);
        }
        if (stoppedAfter == null || electedAfter == null) {
            throw new IllegalStateException(
                    "node-2 never rejected a write, or node-5 was never promoted\n" + cluster.describe());
        }
        return new Outcome(
                writtenAfterCut.size(),
                lost.size(),
                lost.equals(writtenAfterCut),
                refusal,
                stoppedAfter,
                electedAfter,
                b.isLinkedTo(b1));
    }

    private static long kept(List<String> acknowledged, List<String> lost) {
        return acknowledged.stream().filter(key -> !lost.contains(key)).count();
    }
}
