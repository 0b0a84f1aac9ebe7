package io.clusterjar.engine.cluster.fanout;

import io.clusterjar.engine.cluster.fanout.ShardCommands.Kind;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.module.Shards;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One request on its way to all shards, while its client is blocked.
 *
 * <p>The masters run a read at different times, so keys can move in between. Two rules cover each key once. First, the
 * slots that the masters report must neither overlap nor leave a gap; otherwise the read starts again. Second, the
 * source of a migrating slot reports the keys that it still has, and the target then gets a step for all others.
 */
final class FanOut {
    private static final long MIN_TIMEOUT_MS = 5000;
    private static final int SUPPLEMENT_RETRIES = 3;
    private static final long FIRST_RETRY_MS = 5;
    private static final long MAX_RETRY_MS = 500;

    private final Engine engine;
    private final ClusterState state;
    private final ShardLinks links;
    private final Kind kind;
    private final Shards.Merger merger;
    private final Connection client;
    private final RespWriter out;
    private final Args request;
    private final int database;
    private final List<RespValue> results = new ArrayList<>();

    private List<Step> steps = List.of();
    private boolean supplementing;
    private int supplementedSlots;
    private int supplementRetries;
    private long retryMs = FIRST_RETRY_MS;
    private Timers.@Nullable Timer retry;
    private boolean completing;
    private boolean ended;

    private static final class Step {
        final KnownNode node;
        final byte[][] words;
        boolean resent;
        boolean answered;

        @Nullable
        StepReply reply;

        @Nullable
        String error;

        Step(KnownNode node, byte[][] words) {
            this.node = node;
            this.words = words;
        }
    }

    FanOut(Engine engine, ClusterState state, ShardLinks links, Kind kind, EngineCall call, Shards.Merger merger) {
        this.engine = engine;
        this.state = state;
        this.links = links;
        this.kind = kind;
        this.merger = merger;
        client = call.connection();
        out = call.caller().out();
        database = call.db().index();
        byte[][] words = call.args().toArray();
        words[0] = Bytes.latin1(call.command().name()); // it may have been renamed
        request = Args.of(words);
    }

    CallOutcome start(EngineCall call) {
        List<Step> first = firstSteps();
        if (first.isEmpty()) {
            return merger.reply(call, List.of());
        }
        send(first);
        return call.park(timeoutMs(), this::onTimeout, this::onEnd);
    }

    private long timeoutMs() {
        return Math.max(MIN_TIMEOUT_MS, engine.env().config().number(ConfigKey.CLUSTER_NODE_TIMEOUT));
    }

    private List<Step> firstSteps() {
        byte[][] words = kind.wrap(database, List.of(), List.of(), request);
        List<Step> first = new ArrayList<>();
        for (KnownNode node : state.nodes()) {
            if (node.isMaster() && (kind == Kind.READ ? !node.slots().isEmpty() : receivesWrites(node))) {
                first.add(new Step(node, words));
            }
        }
        // The same order on every node, so that ties between shards do not depend on the node that a client asks.
        first.sort(Comparator.comparingInt(step -> step.node.slots().next(0)));
        return first;
    }

    private static boolean receivesWrites(KnownNode node) {
        int doubtful = NodeFlag.PFAIL | NodeFlag.FAIL | NodeFlag.HANDSHAKE | NodeFlag.NOADDR;
        return !node.isMyself() && (!node.slots().isEmpty() || !node.hasFlag(doubtful));
    }

    private void send(List<Step> next) {
        steps = next;
        next.forEach(this::send);
    }

    private void send(Step step) {
        if (kind == Kind.WRITE) {
            links.renew(step.node);
        }
        links.send(step.node, step.words, reply -> onReply(step, reply));
    }

    private void onReply(Step step, @Nullable RespValue reply) {
        if (ended || completing) {
            return;
        }
        if (reply == null && kind == Kind.READ && !step.resent) {
            step.resent = true; // the peer may have closed an idle connection
            send(step);
            return;
        }
        StepReply parsed = reply == null ? null : StepReply.parse(reply);
        if (parsed != null && parsed.result().equals(new RespValue.Status(ClusterShards.POSTPONED))) {
            repeat(step);
            return;
        }
        step.answered = true;
        step.reply = parsed;
        if (parsed == null) {
            step.error = refusal(step.node, reply);
        } else if (parsed.result() instanceof RespValue.ErrorReply error) {
            step.error = error.text();
        }
        if (kind == Kind.READ && step.error != null) {
            fail(step.error);
        } else if (steps.stream().allMatch(each -> each.answered)) {
            onAllAnswered();
        }
    }

    /** Sends a postponed step again, also if the clock is frozen. Its shard is alive, so the timeout restarts. */
    private void repeat(Step step) {
        engine.blockedClients().restartTimeout(client, timeoutMs());
        engine.env().timers().processor().nextSlice(FIRST_RETRY_MS, () -> {
            if (!ended && !completing) {
                links.send(step.node, step.words, reply -> onReply(step, reply));
            }
        });
    }

    private static String refusal(KnownNode node, @Nullable RespValue reply) {
        if (!(reply instanceof RespValue.ErrorReply error)) {
            return ClusterShards.unavailable(node, reply == null ? "cannot be reached" : "sent an invalid reply");
        }
        // Before authentication, a request of more than ten arguments is a protocol error.
        return switch (error.text().startsWith("ERR Protocol error: unauthenticated") ? "NOAUTH" : error.code()) {
            case "NOAUTH", "NOPERM" ->
                "ERR The shard at " + ClusterShards.address(node) + " refused this node; check masteruser and"
                        + " masterauth: " + error.text();
            case "ERR" -> "ERR The shard at " + ClusterShards.address(node) + " replied: " + error.text();
            default -> ClusterShards.unavailable(node, "replied: " + error.text());
        };
    }

    private void onAllAnswered() {
        List<StepReply> replies = new ArrayList<>();
        for (Step step : steps) {
            if (step.error != null && !step.node.slots().isEmpty()) {
                fail(step.error);
                return;
            } else if (step.error == null && step.reply != null) {
                replies.add(step.reply);
            }
        }
        boolean firstRead = kind == Kind.READ && !supplementing;
        if (firstRead) {
            dropHandedOverSlots(replies);
        }
        List<Step> supplements = firstRead ? supplements(replies) : List.of();
        if (supplements == null || (firstRead && !coverEachSlotOnce(replies))) {
            restartLater();
            return;
        }
        int held = replies.stream().mapToInt(reply -> reply.slots().count()).sum();
        if (supplementing && held != supplementedSlots && supplementRetries++ < SUPPLEMENT_RETRIES) {
            restartLater(); // a slot has moved on; if this persists, its target just does not import it
            return;
        }
        replies.forEach(reply -> results.add(reply.result()));
        if (supplements.isEmpty()) {
            complete(merger);
        } else {
            supplementing = true;
            supplementedSlots = replies.stream()
                    .mapToInt(reply -> reply.migrations().size())
                    .sum();
            send(supplements);
        }
    }

    private void restartLater() {
        retry = engine.env().timers().after(retryMs, this::restart);
        retryMs = Math.min(2 * retryMs, MAX_RETRY_MS);
    }

    private void restart() {
        supplementing = false;
        results.clear();
        List<Step> first = firstSteps();
        if (first.isEmpty()) {
            fail(ClusterShards.CLUSTER_DOWN);
        } else {
            send(first);
        }
    }

    /** Removes the slots from a source's reply that have lost all their keys and that the target already claims. */
    private static void dropHandedOverSlots(List<StepReply> replies) {
        for (StepReply source : replies) {
            for (StepReply.Migration migration : List.copyOf(source.migrations())) {
                int slot = migration.slot();
                if (migration.keys().isEmpty()
                        && replies.stream()
                                        .filter(reply -> reply.slots().get(slot))
                                        .count()
                                > 1) {
                    source.slots().clear(slot);
                    source.migrations().remove(migration);
                }
            }
        }
    }

    private boolean coverEachSlotOnce(List<StepReply> replies) {
        SlotSet covered = new SlotSet();
        int total = 0;
        for (StepReply reply : replies) {
            covered.addAll(reply.slots());
            total += reply.slots().count();
        }
        boolean disjoint = total == covered.count();
        state.nodes().forEach(node -> covered.addAll(node.slots()));
        return disjoint && total == covered.count();
    }

    /** Returns a step for each target of a migration, or null if this node does not know one of them yet. */
    private @Nullable List<Step> supplements(List<StepReply> replies) {
        Map<String, List<StepReply.Migration>> byTarget = new LinkedHashMap<>();
        for (StepReply reply : replies) {
            for (StepReply.Migration migration : reply.migrations()) {
                byTarget.computeIfAbsent(migration.targetId(), _ -> new ArrayList<>())
                        .add(migration);
            }
        }
        List<Step> supplements = new ArrayList<>();
        for (Map.Entry<String, List<StepReply.Migration>> entry : byTarget.entrySet()) {
            KnownNode target = state.lookup(entry.getKey());
            if (target == null) {
                return null;
            }
            List<Integer> slots = new ArrayList<>();
            List<byte[]> covered = new ArrayList<>();
            for (StepReply.Migration migration : entry.getValue()) {
                slots.add(migration.slot());
                covered.addAll(migration.keys());
            }
            supplements.add(new Step(target, kind.wrap(database, slots, covered, request)));
        }
        return supplements;
    }

    private void fail(String error) {
        complete((call, _) -> call.reply().error(error));
    }

    private void complete(Shards.Merger last) {
        completing = true;
        engine.nestedCalls().runWhenIdle(() -> {
            if (!ended) {
                engine.blockedClients().resumeCall(client, call -> last.reply(call, results));
            }
        });
    }

    private void onTimeout() {
        String error = "TRYAGAIN The masters disagree about the owners of slots";
        for (Step step : steps) {
            if (!step.answered) {
                error = ClusterShards.unavailable(step.node, "did not answer in time");
                links.abort(step.node.id());
            }
        }
        out.error(error);
    }

    private void onEnd() {
        ended = true;
        Timers.cancel(retry);
    }
}
