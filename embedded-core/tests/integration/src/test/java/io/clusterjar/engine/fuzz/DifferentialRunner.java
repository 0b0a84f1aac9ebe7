package io.clusterjar.engine.fuzz;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.replay.ReplyOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Runs the same steps on redis-server and an embedded node, and reports the first difference. */
final class DifferentialRunner implements AutoCloseable {
    /** The required options of redis-server. */
    static final String OPTIONS = "--enable-debug-command yes --notify-keyspace-events AE --repl-diskless-sync no";

    private static final int BATCH = 250;

    private final RealServer server;
    private final ServerUnderTest realSide;
    private final ServerUnderTest embeddedSide;
    private final PipelinedClient replica;
    private final DumpRestoreCheck restores;
    private final Replies.Source source = new Replies.Source();
    private byte[] lastReply = {};
    private final boolean[] blocked = new boolean[ServerUnderTest.CLIENTS];
    private long requestCount;

    DifferentialRunner(RealRedis redis, int embeddedPort, int replicaPort) {
        server = redis.server();
        realSide = new ServerUnderTest(redis.port());
        embeddedSide = new ServerUnderTest(embeddedPort);
        replica = new PipelinedClient(replicaPort);
        restores = new DumpRestoreCheck(server, realSide.control(), embeddedSide.control());
        for (ServerUnderTest side : new ServerUnderTest[] {realSide, embeddedSide}) {
            side.control().call("DEBUG SET-ACTIVE-EXPIRE 0"); // the timing of active expiry is not deterministic
        }
    }

    RealServer server() {
        return server;
    }

    /** Returns the number of requests compared. */
    long requestCount() {
        return requestCount;
    }

    /** Sets a parameter on both servers and the replica. */
    void config(String name, String value) {
        for (PipelinedClient server : new PipelinedClient[] {realSide.control(), embeddedSide.control(), replica}) {
            byte[] reply = server.call("CONFIG SET " + name + " " + value);
            if (reply[0] != '+') {
                throw new AssertionError(name + "=" + value + ": " + Bytes.text(reply));
            }
        }
    }

    /** Returns true if the selected server implements the command. */
    boolean hasCommand(String command, boolean real) {
        byte[] reply = (real ? realSide : embeddedSide).control().call("COMMAND INFO " + command);
        return reply[4] == '*' && reply[5] != '-';
    }

    /**
     * Runs the steps on an empty keyspace.
     *
     * @param depth the final checks: 0 compares values and encodings, 1 also the replica, 2 also DUMP payloads
     */
    @Nullable
    Difference run(List<Step> steps, Episode episode, int depth) {
        realSide.reset(episode.version());
        embeddedSide.reset(episode.version());
        java.util.Arrays.fill(blocked, false);
        int at = 0;
        while (at < steps.size()) {
            int end = at;
            while (end < steps.size() && end - at < BATCH && steps.get(end).client() == 0) {
                end++;
            }
            Difference difference = end > at ? runBatch(steps, at, end, episode) : runSingle(steps.get(at), at);
            if (difference != null) {
                return difference;
            }
            at = Math.max(end, at + 1);
        }
        Difference difference = compareData(steps.size() - 1);
        if (difference == null && depth > 0) {
            difference = compareReplica(steps.size() - 1);
        }
        return difference == null && depth > 1 ? restores.compare(steps.size() - 1) : difference;
    }

    private @Nullable Difference runBatch(List<Step> steps, int from, int to, Episode episode) {
        realSide.send(steps, from, to);
        embeddedSide.send(steps, from, to);
        requestCount += to - from;
        byte[][] real = new byte[to - from][];
        byte[][] embedded = new byte[to - from][];
        for (int i = 0; i < real.length; i++) {
            real[i] = realSide.read();
        }
        for (int i = 0; i < embedded.length; i++) {
            embedded[i] = embeddedSide.read();
        }
        for (int i = 0; i < embedded.length; i++) {
            Step step = steps.get(from + i);
            if (step.check() == Comparison.RANDOM && from + i > 0) {
                source.set(steps.get(from + i - 1), i > 0 ? embedded[i - 1] : lastReply);
            }
            if (!Replies.same(step, real[i], embedded[i], source, episode)
                    && !KnownDifferences.tolerates(server, step, real[i], embedded[i])) {
                return new Difference(from + i, step.toString(), RespText.show(real[i]), RespText.show(embedded[i]));
            }
        }
        lastReply = embedded[embedded.length - 1];
        return compareEvents(to - 1);
    }

    private @Nullable Difference runSingle(Step step, int index) {
        requestCount++;
        if (!step.isDrain()) {
            if (step.mayBlock() && blocked[step.client()]) { // after shrinking, the client may still be blocked
                Difference before = runSingle(Step.drain(step.client()), index);
                if (before != null) {
                    return before;
                }
            }
            boolean mayBeQueued = blocked[step.client()];
            blocked[step.client()] |= step.mayBlock();
            realSide.sendOnly(step);
            embeddedSide.sendOnly(step);
            if (!mayBeQueued) {
                realSide.awaitExecution(step);
                embeddedSide.awaitExecution(step);
                return null;
            }
            for (int i = 0; i < 2; i++) { // twice, because one iteration serves clients in any order
                realSide.control().send("PING");
                embeddedSide.control().send("PING");
                realSide.control().read();
                embeddedSide.control().read();
            }
            return null;
        }
        blocked[step.client()] = false;
        List<byte[]> real = realSide.drain(step.client());
        List<byte[]> embedded = embeddedSide.drain(step.client());
        if (step.check() == Comparison.UNORDERED) {
            real.sort(Bytes::compare);
            embedded.sort(Bytes::compare);
        }
        Difference difference = compareMessages(index, step.toString(), real, embedded);
        return difference == null ? compareEvents(index) : difference;
    }

    private @Nullable Difference compareEvents(int index) {
        realSide.feed().mark();
        embeddedSide.feed().mark();
        List<String> realPropagated =
                KnownDifferences.filterPropagated(server, realSide.feed().sent());
        List<String> embeddedPropagated =
                KnownDifferences.filterPropagated(server, embeddedSide.feed().sent());
        List<String> real = withDeletionsInOrder(realPropagated);
        List<String> embedded = withDeletionsInOrder(embeddedPropagated);
        for (int i = 0; i < Math.max(real.size(), embedded.size()); i++) {
            String first = i < real.size() ? real.get(i) : "";
            String second = i < embedded.size() ? embedded.get(i) : "";
            if (!ReplicaFeed.same(first, second)
                    && !isRandomPop(first, second)
                    && !KnownDifferences.toleratesPropagation(server, first, second)) {
                return new Difference(index, "replicated, command " + i, first, second);
            }
        }
        boolean otherOrder = real.equals(embedded) && !realPropagated.equals(embeddedPropagated);
        return otherOrder
                ? compareMessages(index, "events", sorted(realSide.events()), sorted(embeddedSide.events()))
                : compareMessages(index, "events", realSide.events(), embeddedSide.events());
    }

    /** Returns true if both commands may be the effect of an SPOP, which removes random members. */
    private static boolean isRandomPop(String real, String embedded) {
        String taken = "[0-9]+: (SREM|SPOP|DEL|UNLINK) .*";
        return real.matches(taken) && embedded.matches(taken) && real.split(" ")[2].equals(embedded.split(" ")[2]);
    }

    /** Sorts runs of deletions, because a keyspace scan expires keys in hash table order. */
    private static List<String> withDeletionsInOrder(List<String> sent) {
        List<String> ordered = new ArrayList<>(sent);
        for (int from = 0; from < ordered.size(); from++) {
            int to = from;
            while (to < ordered.size() && ordered.get(to).matches("[0-9]+: (DEL|UNLINK) .*")) {
                to++;
            }
            Collections.sort(ordered.subList(from, to));
            from = to;
        }
        return ordered;
    }

    private static List<byte[]> sorted(List<byte[]> messages) {
        return messages.stream().sorted(Bytes::compare).toList();
    }

    private @Nullable Difference compareMessages(int index, String subject, List<byte[]> real, List<byte[]> embedded) {
        for (int i = 0; i < Math.max(real.size(), embedded.size()); i++) {
            byte[] first = i < real.size() ? real.get(i) : new byte[0];
            byte[] second = i < embedded.size() ? embedded.get(i) : new byte[0];
            if (!Arrays.equals(first, second) && !KnownDifferences.toleratesMessage(server, first, second)) {
                return new Difference(index, subject + ", message " + i, RespText.show(first), RespText.show(second));
            }
        }
        return null;
    }

    private @Nullable Difference compareData(int index) {
        String digest = Bytes.text(realSide.control().call("DEBUG DIGEST"));
        boolean same = digest.equals(Bytes.text(embeddedSide.control().call("DEBUG DIGEST")));
        byte[] keys = realSide.control().call("KEYS *");
        byte[] embeddedKeys = embeddedSide.control().call("KEYS *");
        byte[][] request = RespText.splitArgs("KEYS *");
        if (!ReplyOrder.show(request, keys).equals(ReplyOrder.show(request, embeddedKeys))) {
            return new Difference(
                    index, "KEYS *", ReplyOrder.show(request, keys), ReplyOrder.show(request, embeddedKeys));
        }
        boolean hasVectorSet = false;
        for (byte[] key : RespText.bulkStrings(keys)) {
            hasVectorSet |= !same && VectorSetDifferences.isVectorSet(realSide.control(), key);
            Difference difference = compareKey(index, key, !same);
            if (difference != null) {
                return difference;
            }
        }
        return same || hasVectorSet || KnownDifferences.digestsScoresDifferently(server)
                ? null
                : new Difference(
                        index,
                        "DEBUG DIGEST",
                        digest,
                        Bytes.text(embeddedSide.control().call("DEBUG DIGEST")));
    }

    /** Compares the values whose digests are known to differ. */
    private boolean sameValue(byte[] key) {
        return KnownDifferences.digestsScoresDifferently(server)
                ? restores.sameScores(realSide.control(), key, embeddedSide.control(), key)
                : VectorSetDifferences.sameContent(realSide.control(), key, embeddedSide.control(), key);
    }

    private @Nullable Difference compareKey(int index, byte[] key, boolean value) {
        byte[][][] requests = {
            {Bytes.latin1("OBJECT"), Bytes.latin1("ENCODING"), key},
            {Bytes.latin1("PEXPIRETIME"), key},
            {Bytes.latin1("DEBUG"), Bytes.latin1("DIGEST-VALUE"), key}
        };
        Comparison[] checks = {Comparison.EXACT, Comparison.TIME, Comparison.EXACT};
        for (int i = 0; i < (value ? 3 : 2); i++) {
            byte[] real = realSide.control().call(requests[i]);
            byte[] embedded = embeddedSide.control().call(requests[i]);
            Step step = new Step(0, requests[i], checks[i]);
            if (!Replies.same(step, real, embedded, source, Episode.NONE)
                    && !KnownDifferences.tolerates(server, step, real, embedded)
                    && !(i == 2 && sameValue(key))) {
                return new Difference(index, step.toString(), RespText.show(real), RespText.show(embedded));
            }
        }
        return null;
    }

    private @Nullable Difference compareReplica(int index) {
        byte[] acknowledged = embeddedSide.control().call("WAIT 1 15000");
        String master = Bytes.text(embeddedSide.control().call("DEBUG DIGEST"));
        String copy = Bytes.text(replica.call("DEBUG DIGEST"));
        if (acknowledged[1] != '1' || !master.equals(copy)) {
            return new Difference(index, "DEBUG DIGEST of master and replica", master, copy);
        }
        return null;
    }

    /** The parameters of one episode: seed, RESP version, and whether the default encoding limits apply. */
    record Episode(long seed, int version, boolean packed) {
        static final Episode NONE = new Episode(0, 2, false);

        SplittableRandom random() {
            return new SplittableRandom(seed);
        }
    }

    @Override
    public void close() {
        realSide.close();
        embeddedSide.close();
        replica.close();
    }
}
