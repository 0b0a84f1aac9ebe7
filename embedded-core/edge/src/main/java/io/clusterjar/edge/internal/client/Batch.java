package io.clusterjar.edge.internal.client;

import io.clusterjar.ClusterjarException;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.client.Redirect;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.client.Transport.NotSentException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes many commands with few round trips. A <em>pass</em> sends the unfinished commands in <em>waves</em>, each of
 * which has one pipeline per node. What a node rejects for a reason that passes is left for the next pass.
 *
 * <p>The commands of a <em>lane</em> take effect in their order. A lane is a slot of a site, or a whole machine without
 * peers. A rejected command therefore holds up its lane. It is not repeated if a later command of its lane may have been
 * executed. Used once, by one thread.
 */
final class Batch {
    /** A node queues the writes beyond 512 KB until the earlier ones are confirmed, so a larger wave gains nothing. */
    private static final int MAX_PIPELINE_BYTES = 500_000;

    /** About the length of the protocol around each word. */
    private static final int WORD_OVERHEAD_BYTES = 8;

    private static final class Entry {
        final Call call;
        final int lane;
        /** True if the command needs the whole procedure of {@link Session}, after all earlier commands. */
        boolean isAlone;

        @Nullable
        Outcome outcome;

        /** The outcome if the command cannot be repeated. */
        @Nullable
        Outcome rejection;

        Entry(Call call, int lane, boolean isAlone) {
            this.call = call;
            this.lane = lane;
            this.isAlone = isAlone;
        }
    }

    private static final class Pipeline {
        final List<Entry> entries = new ArrayList<>();
        final List<byte[][]> requests = new ArrayList<>();
        long lengthBytes;

        @Nullable
        NodeConnection connection;
    }

    private final Session session;
    private final Connections connections;
    private final Waits waits;
    private final boolean clustered;
    private final CallOptions options;
    private final long deadlineNs;
    private final Map<Integer, Target> targets = new HashMap<>();
    private final Map<Target, Pipeline> wave = new LinkedHashMap<>();
    /** The commands of each lane that have been rejected in this pass, and are to be repeated. */
    private final Map<Integer, List<Entry>> rejected = new HashMap<>();
    /** The nodes that get no further command in this pass, so that they delay the others only once. */
    private final Set<Target> failed = new HashSet<>();

    private String problem = "the earlier commands have used the time";
    /** The passes since a command was last finished. */
    private int attempt;

    Batch(
            Session session,
            Connections connections,
            Waits waits,
            boolean clustered,
            CallOptions options,
            Duration limit) {
        this.session = session;
        this.connections = connections;
        this.waits = waits;
        this.clustered = clustered;
        this.options = options;
        deadlineNs = waits.nowNs() + limit.toNanos();
    }

    List<Outcome> execute(List<Call> calls) {
        List<Entry> entries = new ArrayList<>(calls.size());
        for (Call call : calls) {
            boolean isAlone = (options.waits() && call.mayWrite()) || (clustered && call.slot() == SlotMap.NO_SLOT);
            entries.add(new Entry(call, clustered ? call.slot() : 0, isAlone));
        }
        Function<Call, Exception> unsent = call -> call.timedOut(options, problem, null);
        try {
            List<Entry> unfinished = new ArrayList<>(entries);
            do {
                runPass(unfinished);
                attempt = unfinished.removeIf(entry -> entry.outcome != null) ? 0 : attempt + 1;
            } while (!unfinished.isEmpty() && session.awaitRetry(attempt, deadlineNs));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            unsent = call -> Call.interrupted(call.command(), e);
        } catch (ClusterjarException closed) {
            unsent = _ -> closed;
        } finally {
            wave.keySet().forEach(connections::drop); // an Error can leave replies unread
        }
        List<Outcome> outcomes = new ArrayList<>(entries.size());
        Map<String, Outcome> unsentByName = new HashMap<>(); // an exception is too large to create for each command
        for (Entry entry : entries) {
            Function<Call, Exception> failure = unsent;
            outcomes.add(
                    entry.outcome != null
                            ? entry.outcome
                            : unsentByName.computeIfAbsent(
                                    Call.nameOf(entry.call.command()),
                                    _ -> new Outcome(null, failure.apply(entry.call))));
        }
        return outcomes;
    }

    private void runPass(List<Entry> entries) throws InterruptedException {
        rejected.clear();
        failed.clear();
        boolean hasSkipped = false;
        for (Entry entry : entries) {
            if (entry.isAlone) {
                sendWave();
                if (hasSkipped || !rejected.isEmpty() || !mayContinue()) {
                    return;
                }
                executeAlone(entry);
                continue;
            }
            Target target = rejected.containsKey(entry.lane) ? null : targetOf(entry);
            if (target == null || failed.contains(target)) {
                hasSkipped = true;
            } else if (add(target, entry) >= MAX_PIPELINE_BYTES) {
                sendWave();
                if (!mayContinue()) {
                    return;
                }
            }
        }
        sendWave();
    }

    private boolean mayContinue() {
        session.checkOpen();
        return waits.nowNs() - deadlineNs < 0 && !Thread.currentThread().isInterrupted();
    }

    private Target targetOf(Entry entry) {
        return targets.computeIfAbsent(entry.lane, _ -> session.ownerOf(entry.call.slot(), attempt));
    }

    /** Adds a command to the next wave, and returns the length of its pipeline. */
    private long add(Target target, Entry entry) {
        Pipeline pipeline = wave.computeIfAbsent(target, _ -> new Pipeline());
        pipeline.entries.add(entry);
        pipeline.requests.add(entry.call.request());
        if (entry.call.runsScript()) {
            pipeline.requests.add(Call.outcomeRequest());
        }
        for (byte[] word : entry.call.request()) {
            pipeline.lengthBytes += word.length + WORD_OVERHEAD_BYTES;
        }
        return pipeline.lengthBytes;
    }

    private void executeAlone(Entry entry) throws InterruptedException {
        try {
            RespValue reply = session.execute(entry.call, options, Duration.ofNanos(deadlineNs - waits.nowNs()));
            entry.outcome = new Outcome(reply, null);
        } catch (IOException | ClusterjarException | IllegalArgumentException e) {
            entry.outcome = new Outcome(null, e);
        }
    }

    /** Sends all pipelines before it waits for the first, so that the shards work at the same time. */
    private void sendWave() {
        wave.forEach((target, pipeline) -> {
            connections.begin(pipeline.entries.getFirst().call, null, deadlineNs, null);
            try {
                NodeConnection connection = connections.connectionTo(target);
                connection.send(pipeline.requests);
                pipeline.connection = connection;
            } catch (NotSentException e) {
                onFailure(target, pipeline.entries, e);
            }
        });
        long endNs = Math.max(deadlineNs, waits.nowNs() + Connections.MIN_REPLY_TIME.toNanos());
        wave.forEach((target, pipeline) -> receive(target, pipeline, endNs));
        wave.clear();
    }

    private void receive(Target target, Pipeline pipeline, long endNs) {
        NodeConnection connection = pipeline.connection;
        if (connection == null) {
            return;
        }
        int received = 0;
        try {
            for (Entry entry : pipeline.entries) {
                int slot = entry.call.slot();
                Reply reply = receive(connection, slot, endNs);
                boolean hadNoEffect = entry.call.runsScript()
                        ? Call.wasRejected(reply, receive(connection, slot, endNs), slot)
                        : reply.isError();
                // After a rejected command, an error may be the result of the wrong order.
                onReply(
                        target,
                        entry,
                        reply,
                        hadNoEffect && (Call.isTransient(reply) || rejected.containsKey(entry.lane)));
                received++;
            }
        } catch (IOException e) {
            onFailure(target, pipeline.entries.subList(received, pipeline.entries.size()), e);
        }
    }

    private Reply receive(NodeConnection connection, int slot, long endNs) throws IOException {
        return connection.receive(Duration.ofNanos(Math.max(0, endNs - waits.nowNs())), connections.takeoverOf(slot));
    }

    private void onReply(Target target, Entry entry, Reply reply, boolean mayRepeat) {
        if (!mayRepeat) {
            try {
                entry.call.requireOutbox(reply, target);
                finish(entry, new Outcome(reply.value(), null));
            } catch (ClusterjarException e) {
                finish(entry, new Outcome(null, e));
            }
            return;
        }
        reject(entry, new Outcome(reply.value(), null));
        problem = target + " replied " + reply.readableText();
        Redirect redirect = Redirect.parse(reply.text());
        if (redirect != null && !redirect.ask()) {
            targets.put(entry.lane, connections.nodeAt(redirect.host(), redirect.port(), target));
        } else if (reply.isError("NOREPLICAS")) {
            failed.add(target);
        }
        entry.isAlone = redirect != null && redirect.ask();
    }

    private void onFailure(Target target, List<Entry> unanswered, IOException cause) {
        connections.drop(target);
        failed.add(target);
        IOException failure = Connections.naming(target, cause);
        problem = Objects.requireNonNull(failure.getMessage());
        Outcome unchanged =
                new Outcome(null, new ClusterjarException("The command has changed nothing: " + problem, failure));
        Map<String, Outcome> unconfirmed = new HashMap<>();
        for (Entry entry : unanswered) {
            if (failure instanceof NotSentException || entry.call.isReadOnly()) {
                reject(entry, unchanged);
            } else {
                finish(
                        entry,
                        unconfirmed.computeIfAbsent(
                                Call.nameOf(entry.call.command()),
                                _ -> new Outcome(null, entry.call.unconfirmed(failure))));
            }
        }
    }

    private void reject(Entry entry, Outcome rejection) {
        entry.rejection = rejection;
        rejected.computeIfAbsent(entry.lane, _ -> new ArrayList<>()).add(entry);
        targets.remove(entry.lane);
    }

    /** Also ends the rejected commands of the lane, because a retry would now change the order. */
    private void finish(Entry entry, Outcome outcome) {
        entry.outcome = outcome;
        List<Entry> overtaken = rejected.isEmpty() ? null : rejected.remove(entry.lane);
        if (overtaken != null) {
            overtaken.forEach(earlier -> earlier.outcome = earlier.rejection);
        }
    }
}
