package io.clusterjar.control.export;

import io.clusterjar.ClusterNode;
import io.clusterjar.ProxyNode;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.action.ClockChange;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.action.Wait;
import io.clusterjar.control.action.WaitCondition;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation;
import io.clusterjar.control.session.Operation.Trait;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns a recording into the statements of a test: its actions, the cluster time between them, waits for what happened
 * by itself, and assertions.
 *
 * <p>The test freezes the clock, unless the session has delays, resharding, added or removed nodes, or a managed
 * failover. It has one {@code write(..)} call for each stretch of a continuous writer with the same node and outcome.
 * It has a {@code fail(..)} call for each action that it cannot repeat.
 */
final class Replay {
    /** Shorter gaps are carried over to the next one. */
    private static final long MIN_GAP_MS = 10;

    private static final Code BLANK = Code.of("");
    private static final String MISSING_OPERAND = "It concerns a proxy, node or fault that this test does not have.";
    private static final String RANDOM_FAULT =
            "This fault is random, so the test does not wait for its recorded consequences.";

    private final Session session;
    private final Recording.Contents recording;
    private final List<Code> lines = new ArrayList<>();
    private final Set<Code.Variable> missingVariables = new HashSet<>();
    private final Set<ClusterNode> demoted = new HashSet<>();
    private final Promotion.Detector promotions;
    private final Expectations expectations;
    private final WriteOutcomes outcomes;
    private final long startMs;

    /** Whether the test freezes the clock, which makes it independent of the machine's speed. */
    private final boolean frozen;

    private Snapshot state;
    private long replayedMs;

    /** Whether an action has come since the last snapshot, and whether it accounts for the time since then. */
    private boolean acted;

    private boolean timeCovered;
    private boolean changedByAction;
    private boolean unsettled;

    /** Set once the recording contains something that the test cannot repeat. Waits could then time out. */
    private boolean diverged;

    private int gapEnd = -1;
    private long lastGapMs;
    private int actionLine;
    private int faultLine;
    private Snapshot beforeFault;

    private Replay(Session session, Recording.Contents recording) {
        this.session = session;
        this.recording = recording;
        state = snapshots().getFirst();
        beforeFault = state;
        startMs = state.timeMs();
        replayedMs = startMs;
        promotions = new Promotion.Detector(session.topology());
        outcomes = new WriteOutcomes(session.topology(), recording.shape(), state);
        expectations = new Expectations(session, recording.shape().detectionMs(), state, outcomes);
        frozen = !anyActionHas(Trait.DELAYS) && !anyActionHas(Trait.CHANGES_TOPOLOGY);
        if (!frozen) {
            outcomes.giveUp();
        }
    }

    /** Returns the statements, one per line. */
    static List<Code> of(Session session, Recording.Contents recording) {
        return new Replay(session, recording).write();
    }

    private List<Code> write() {
        if (frozen) {
            lines.add(Code.of("#.clock().freeze(); // time passes only where this test advances it"));
        } else if (state.frozen()) {
            lines.add(Code.of("#.clock().freeze();"));
        }
        restoreStart();
        List<Recording.Entry> entries = recording.entries();
        for (int i = 0; i < entries.size(); i++) {
            switch (entries.get(i)) {
                case Recording.Observed observed -> observe(observed.state(), entries.subList(i, entries.size()));
                case Recording.Acted(Operation operation, boolean interleaved) -> act(operation, interleaved);
                case Recording.Wrote(WriteRun run, boolean continuous) -> repeatWrites(run, continuous);
            }
        }
        boolean running = snapshots().stream().anyMatch(at -> !at.faults().isEmpty() && !at.frozen());
        lines.add(BLANK);
        lines.addAll(expectations.assertions(
                startMs,
                (int) state.nodes().stream()
                        .filter(node -> recording
                                .shape()
                                .missingNodes()
                                .contains(node.node().name()))
                        .count(),
                running && anyActionHas(Trait.DELAYS)));
        return lines;
    }

    private void restoreStart() {
        StartState start = recording.start();
        for (Code placement : recording.setup()) {
            lines.add(canRepeat(placement) ? placement : notRepeated("Place a client", MISSING_OPERAND));
        }
        lines.addAll(start.statements());
        missingVariables.addAll(start.omittedFaults());
        if (!start.isExact()) {
            diverge("The recording started after changes that this test does not repeat.");
        } else if (start.traits().contains(Trait.RANDOM)) {
            diverge(RANDOM_FAULT);
        } else if (!state.faults().isEmpty() || !state.converged()) {
            expectations.giveUp();
            outcomes.giveUp();
        }
    }

    /** Adds a continuous writer's run. The statement of a batch is already there, and gets its assertion. */
    private void repeatWrites(WriteRun run, boolean continuous) {
        expectations.onWrites(run);
        boolean determined = outcomes.onWrites(run, continuous);
        unsettled |= run.node() != null;
        Code java = run.java();
        if (continuous && run.node() != null) {
            String description = run.client().name() + " writes continuously";
            lines.add(BLANK);
            lines.add(Code.comment(description));
            if (!canRepeat(java)) {
                lines.add(notRepeated(description, MISSING_OPERAND));
            } else if (state.frozen() && run.outcome() != WriteRun.Outcome.UNKNOWN && anyActionHas(Trait.DELAYS)) {
                lines.add(Code.of("#.clock().unfreeze(); // a delayed reply needs cluster time"));
                lines.add(java);
                lines.add(Code.of("#.clock().freeze();"));
            } else {
                lines.add(java);
            }
        } else if (!continuous && determined && lines.lastIndexOf(java) >= actionLine) {
            lines.set(lines.lastIndexOf(java), run.assertion());
        }
    }

    private List<Snapshot> snapshots() {
        return recording.entries().stream()
                .filter(Recording.Observed.class::isInstance)
                .map(entry -> ((Recording.Observed) entry).state())
                .toList();
    }

    private boolean anyActionHas(Trait trait) {
        return recording.start().traits().contains(trait)
                || recording.entries().stream()
                        .anyMatch(entry -> entry instanceof Recording.Acted step
                                && step.operation().traits().contains(trait));
    }

    private void act(Operation operation, boolean interleaved) {
        acted = true;
        Set<Trait> traits = operation.traits();
        if (traits.contains(Trait.IMPLIED) || (interleaved && operation instanceof Advance)) {
            return; // the test repeats the resulting writes and gaps instead
        }
        outcomes.onAction(operation);
        Operation.Forms forms = adapt(operation).render();
        List<Code> statements = forms.java();
        if (statements.isEmpty()) {
            return;
        }
        if (operation instanceof Wait && statements.equals(List.of(lastLine()))) {
            timeCovered = true;
            return;
        }
        lines.add(BLANK);
        actionLine = lines.size();
        lines.add(Code.comment(forms.description()));
        if (!statements.stream().allMatch(this::canRepeat)) {
            statements.forEach(statement -> statement.declared().ifPresent(missingVariables::add));
            lines.add(notRepeated(forms.description(), MISSING_OPERAND));
            diverge("The test does not wait for the consequences of that action.");
            return;
        }
        if (traits.contains(Trait.UNANSWERED)) {
            lines.add(notRepeated(forms.description(), "Its reply was missing or too large."));
            return;
        }
        if (traits.contains(Trait.RANDOM)) {
            diverge(RANDOM_FAULT);
        }
        if (traits.contains(Trait.RUNS_COMMANDS)) {
            expectations.onPossibleWrite();
            unsettled = true;
            changedByAction = true;
        }
        if (traits.contains(Trait.LOSES_UNSYNCED_DATA) && recording.shape().persists()) {
            expectations.onUnsyncedData();
        }
        timeCovered |= !statements.stream().allMatch(Code::isComment);
        boolean mayBeRefused = traits.contains(Trait.REFUSABLE)
                && recording.start().isExact() // otherwise the node may refuse it in every run
                && (!state.faults().isEmpty() || !state.converged() || diverged);
        String reason = "Succeeded in the recording, but when a node refuses commands varies between runs.";
        statements.forEach(statement -> lines.add(mayBeRefused ? statement.ignoringErrorReply(reason) : statement));
    }

    private static Code notRepeated(String description, String reason) {
        return Expectations.assertion("fail", "Not repeated: " + description + ". " + reason)
                .plus("; // replace or delete this call");
    }

    private boolean canRepeat(Code java) {
        return java.operands()
                .noneMatch(operand -> operand instanceof ProxyNode
                        || (operand instanceof Code.Variable variable && missingVariables.contains(variable))
                        || (operand instanceof ClusterNode node
                                && recording.shape().missingNodes().contains(node.name())));
    }

    /** Makes an operation independent of real time. The test replaces a clock's rate by the recorded time. */
    private Operation adapt(Operation operation) {
        if (operation instanceof ClockChange change) {
            return new ClockChange(frozen ? null : change.frozen(), null);
        }
        return operation instanceof Wait wait ? wait.fastForwarded() : operation;
    }

    private void diverge(String reason) {
        diverged = true;
        expectations.giveUp();
        outcomes.giveUp();
        lines.add(Code.comment(reason));
    }

    private void observe(Snapshot next, List<Recording.Entry> rest) {
        long gapMs = next.timeMs() - replayedMs;
        if (timeCovered) {
            replayedMs += next.timeMs() - state.timeMs();
        } else if (gapMs >= MIN_GAP_MS) {
            advance(gapMs);
            replayedMs = next.timeMs();
        }
        boolean injected = !state.faults().containsAll(next.faults());
        if (injected && !acted && !diverged) {
            next.faults().stream()
                    .filter(id -> !state.faults().contains(id))
                    .forEach(id -> missingVariables.add(Code.Variable.ofFault(id)));
            diverge("A fault started here without an action, so the test does not wait for its consequences.");
        }
        for (Promotion promotion : promotions.next(next)) {
            if (expectations.onPromotion(promotion, next, changedByAction) && !diverged) {
                await(promotion, rest);
            } else {
                lines.add(Code.comment("In the recording, " + promotion.winner().name() + " replaced "
                        + promotion.old().name() + "."));
            }
        }
        if (injected) {
            faultLine = actionLine;
            beforeFault = state;
        }
        if (!diverged) {
            awaitRecovery(next);
        }
        expectations.onState(next);
        outcomes.onState(next);
        state = next;
        acted = false;
        timeCovered = false;
        changedByAction = false;
    }

    /** Adds a gap, or extends the one on the last line. */
    private void advance(long gapMs) {
        if (gapEnd == lines.size()) {
            lines.remove(gapEnd - 1);
            lastGapMs += gapMs;
        } else {
            lastGapMs = gapMs;
        }
        lines.add(new Advance(Duration.ofMillis(lastGapMs)).java());
        gapEnd = lines.size();
    }

    private void await(Promotion promotion, List<Recording.Entry> rest) {
        List<ClusterNode> rivals = changedByAction || state.faults().isEmpty() || !isNamedLater(promotion, rest)
                ? List.of()
                : promotion.rivals().stream().filter(this::ranBeforeFault).toList();
        for (ClusterNode rival : rivals) {
            lines.add(
                    faultLine,
                    setEligible(rival, false)
                            .plus(
                                    " $",
                                    Code.comment("so that " + promotion.winner().name() + " wins")));
        }
        Shard shard = promotion.shard();
        await(
                shard == null
                        ? Wait.until(WaitCondition.MASTER, promotion.winner())
                        : Wait.untilReplaced(shard, promotion.old()));
        rivals.forEach(rival -> lines.add(setEligible(rival, true)));
        demoted.add(promotion.old());
        unsettled = true;
    }

    private boolean ranBeforeFault(ClusterNode node) {
        return beforeFault.nodes().stream().anyMatch(known -> known.node() == node && known.running());
    }

    /** Returns true if it matters for the rest of the test which of the replicas wins. */
    private boolean isNamedLater(Promotion promotion, List<Recording.Entry> rest) {
        List<ClusterNode> candidates = new ArrayList<>(promotion.rivals());
        candidates.add(promotion.winner());
        return rest.stream()
                .flatMap(entry -> switch (entry) {
                    case Recording.Acted step -> step.operation().render().java().stream();
                    case Recording.Wrote wrote -> Stream.of(wrote.run().java());
                    case Recording.Observed _ -> Stream.<Code>empty();
                })
                .flatMap(Code::operands)
                .anyMatch(candidates::contains);
    }

    private Code setEligible(ClusterNode replica, boolean eligible) {
        return Code.of("$.execute($);", replica, session.topology().allowPromotion(eligible));
    }

    private void awaitRecovery(Snapshot next) {
        boolean awaited = next.converged()
                && next.networkHealthy()
                && lastLine().equals(Wait.until(WaitCondition.CONVERGED).java());
        for (Snapshot.Node node : next.nodes()) {
            if (node.running() && !node.master() && demoted.remove(node.node()) && !awaited) {
                awaitDemotion(node);
            }
        }
        if (!next.networkHealthy()) {
            unsettled = true;
        } else if (next.converged() && (unsettled || !state.converged())) {
            await(Wait.until(WaitCondition.CONVERGED));
            unsettled = false;
        } else if (next.clusterOk() && !state.clusterOk() && next.faults().isEmpty()) {
            await(Wait.until(WaitCondition.CLUSTER_OK));
        }
    }

    private void awaitDemotion(Snapshot.Node node) {
        Wait following =
                node.follows() == null ? null : Wait.until(WaitCondition.REPLICA_OF, node.node(), node.follows());
        await(
                following != null && following.java().equals(lastLine())
                        ? following
                        : Wait.until(WaitCondition.REPLICA, node.node()));
    }

    /** Adds a wait, unless the preceding statement is the same one. */
    private void await(Wait wait) {
        outcomes.onWait();
        if (!lastLine().equals(wait.java())) {
            lines.add(wait.java());
        }
    }

    /** Returns the last line. A gap does not count while the deployment is healthy, because it changes nothing. */
    private Code lastLine() {
        boolean idle =
                gapEnd == lines.size() && state.converged() && state.faults().isEmpty();
        int index = lines.size() - (idle ? 2 : 1);
        return index < 0 ? BLANK : lines.get(index);
    }
}
