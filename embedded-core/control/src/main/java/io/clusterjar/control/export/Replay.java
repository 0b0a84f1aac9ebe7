package io.clusterjar.control.export;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.control.session.Action;
import io.clusterjar.control.session.Durations;
import io.clusterjar.control.session.Quoting;
import io.clusterjar.control.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns a recording into the statements of a test: its actions, the cluster time between them, waits for what happened
 * by itself, and assertions.
 */
final class Replay {
    /** Shorter gaps are carried over to the next one. */
    private static final long MIN_GAP_MS = 10;

    private static final String DELAYS = "latency|loss|bandwidth|flaky|slice|delay";
    private static final String RANDOM_FAULTS = "loss|flaky|share";
    private static final String TOPOLOGY_CHANGES = "reshard|rebalance|addMaster|addReplica|removeNode|failover";
    private static final Pattern DECLARATION = Pattern.compile("^\\w+ (\\w+) = ");

    /** How {@link Session#java} refers to a proxy. */
    private static final String PROXY_LOOKUP = ".servers().stream()";

    private final Session session;
    private final Recording.Contents recording;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> missingVariables = new HashSet<>();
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
        state = snapshots().get(0);
        beforeFault = state;
        startMs = state.timeMs();
        replayedMs = startMs;
        promotions = new Promotion.Detector(session);
        outcomes = new WriteOutcomes(session, recording.shape(), state);
        expectations = new Expectations(session, recording.shape().detectionMs(), state, outcomes);
        frozen = !anyActionCalls(DELAYS + "|" + TOPOLOGY_CHANGES);
        if (!frozen) {
            outcomes.giveUp();
        }
    }

    /** Returns the statements, one per line. */
    static List<String> of(Session session, Recording.Contents recording) {
        return new Replay(session, recording).write();
    }

    private List<String> write() {
        if (!state.faults().isEmpty() || !recording.shape().exact()) {
            diverge("The recording started after faults or changes that this test does not repeat.");
        }
        if (frozen) {
            lines.add(session.variable() + ".clock().freeze(); // time passes only where this test advances it");
        } else if (state.frozen()) {
            lines.add(session.variable() + ".clock().freeze();");
        }
        recording.setup().stream().filter(this::canRepeat).forEach(lines::add);
        List<Recording.Entry> entries = recording.entries();
        for (int i = 0; i < entries.size(); i++) {
            Recording.Entry entry = entries.get(i);
            if (entry instanceof Recording.Observed observed) {
                observe(observed.state(), entries.subList(i, entries.size()));
            } else if (entry instanceof Recording.Acted action) {
                act(action.action(), action.interleaved());
            } else if (entry instanceof Recording.Wrote wrote) {
                repeatWrites(wrote.run(), wrote.continuous());
            }
        }
        boolean running = snapshots().stream().anyMatch(at -> !at.faults().isEmpty() && !at.frozen());
        lines.add("");
        lines.addAll(expectations.assertions(
                startMs,
                (int) state.nodes().stream()
                        .filter(node -> recording
                                .shape()
                                .missingNodes()
                                .contains(node.node().name()))
                        .count(),
                running && anyActionCalls(DELAYS)));
        return lines;
    }

    /** Adds a continuous writer's run. The statement of a batch is already there, and gets its assertion. */
    private void repeatWrites(WriteRun run, boolean continuous) {
        expectations.onWrites(run);
        boolean determined = outcomes.onWrites(run, continuous);
        unsettled |= run.node() != null;
        String java = run.java(session);
        if (continuous && run.node() != null && canRepeat(java)) {
            lines.add("");
            lines.add(JavaSource.comment(run.client().name() + " writes continuously"));
            lines.add(java);
        } else if (!continuous && determined && lines.lastIndexOf(java) >= actionLine) {
            lines.set(lines.lastIndexOf(java), run.assertion(session));
        }
    }

    private List<Snapshot> snapshots() {
        return recording.entries().stream()
                .filter(Recording.Observed.class::isInstance)
                .map(entry -> ((Recording.Observed) entry).state())
                .toList();
    }

    private boolean anyActionCalls(String methods) {
        return recording.entries().stream()
                .anyMatch(entry -> entry instanceof Recording.Acted step
                        && Statements.calls(step.action().java(), methods));
    }

    private void act(Action action, boolean interleaved) {
        String java = action.java();
        acted = true;
        if (java.equals(session.variable() + ".reset();")) {
            return; // the recording starts with it
        }
        outcomes.onAction(action);
        List<String> statements = java.lines()
                .filter(line -> !setsClockRate(line))
                .map(this::adapt)
                .toList();
        if (statements.isEmpty()
                || action.description().matches("(Start|Stop) writing as .*")
                || (interleaved && Statements.isAdvance(action))) {
            return; // the test repeats the resulting writes and gaps instead
        }
        if (Statements.isWait(action) && statements.equals(List.of(lastLine()))) {
            timeCovered = true;
            return;
        }
        lines.add("");
        actionLine = lines.size();
        lines.add(JavaSource.comment(action.description()));
        if (!canRepeat(java)) {
            Matcher declaration = DECLARATION.matcher(java);
            if (declaration.find()) {
                missingVariables.add(declaration.group(1));
            }
            diverge("Not repeated, because it concerns a proxy or node that this test does not start.");
            return;
        }
        if (Statements.calls(java, RANDOM_FAULTS)) {
            diverge("This fault is random, so the test does not wait for its recorded consequences.");
        }
        if (Statements.calls(java, "execute|executeBytes")) {
            expectations.onPossibleWrite();
            unsettled = true;
        }
        timeCovered |= !Statements.code(java).isBlank();
        changedByAction |= Statements.calls(java, "execute|failover");
        if (Statements.code(java).contains("POWER_LOSS") && recording.shape().persists()) {
            expectations.onUnsyncedData();
        }
        boolean mayBeRefused = !state.faults().isEmpty() || !state.converged() || diverged;
        if (mayBeRefused && Statements.code(java).matches(".*\\.execute\\(.*")) {
            lines.addAll(List.of(
                    "try {",
                    "    " + java,
                    "} catch (RedisErrorException e) {",
                    "    // Succeeded in the recording, but when a node refuses commands varies between runs.",
                    "}"));
            return;
        }
        lines.addAll(statements);
    }

    private boolean canRepeat(String java) {
        String code = Statements.code(java);
        return !code.contains(PROXY_LOOKUP)
                && missingVariables.stream().noneMatch(name -> Pattern.compile("\\b" + name + "\\b")
                        .matcher(code)
                        .find())
                && recording.shape().missingNodes().stream()
                        .noneMatch(name -> java.contains(".node(" + Quoting.java(name)));
    }

    /** Returns true for a statement that the test replaces by advancing the clock by the recorded time. */
    private boolean setsClockRate(String line) {
        String clock = session.variable() + ".clock().";
        return line.startsWith(clock + "speed(") || (frozen && line.matches(Pattern.quote(clock) + "(un)?freeze.*"));
    }

    /** Makes a wait independent of real time. */
    private String adapt(String line) {
        String await = session.variable() + ".await()";
        return line.startsWith(await) && !Statements.calls(line, "fastForward")
                ? await + ".fastForward()" + line.substring(await.length())
                : line;
    }

    private void diverge(String reason) {
        diverged = true;
        expectations.giveUp();
        outcomes.giveUp();
        lines.add(JavaSource.comment(reason));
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
            diverge("A fault started here without an action, so the test does not wait for its consequences.");
        }
        for (Promotion promotion : promotions.next(next)) {
            if (expectations.onPromotion(promotion, next, changedByAction) && !diverged) {
                await(promotion, rest);
            } else {
                lines.add("// In the recording, " + promotion.winner().name() + " replaced "
                        + promotion.old().name() + ".");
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
        lines.add(session.variable() + ".clock().advance(" + Durations.java(Duration.ofMillis(lastGapMs)) + ");");
        gapEnd = lines.size();
    }

    private void await(Promotion promotion, List<Recording.Entry> rest) {
        List<ClusterNode> rivals = changedByAction || state.faults().isEmpty() || !isNamedLater(promotion, rest)
                ? List.of()
                : promotion.rivals().stream().filter(this::ranBeforeFault).toList();
        for (ClusterNode rival : rivals) {
            lines.add(
                    faultLine,
                    setEligible(rival, false) + " // so that "
                            + promotion.winner().name() + " wins");
        }
        await(
                promotion.shard().isEmpty()
                        ? ".node(" + session.java(promotion.winner()) + ").isMaster()"
                        : promotion.shard() + ".isNot(" + session.java(promotion.old()) + ")");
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
        return rest.stream().anyMatch(entry -> {
            String java = entry instanceof Recording.Acted step
                    ? step.action().java()
                    : entry instanceof Recording.Wrote wrote ? wrote.run().java(session) : "";
            return candidates.stream().map(session::java).anyMatch(java::contains);
        });
    }

    private String setEligible(ClusterNode replica, boolean eligible) {
        String setting = session.deployment() instanceof EmbeddedCluster
                ? "\"cluster-replica-no-failover\", " + (eligible ? "\"no\"" : "\"yes\"")
                : "\"replica-priority\", " + (eligible ? "\"100\"" : "\"0\"");
        return session.java(replica) + ".execute(\"CONFIG\", \"SET\", " + setting + ");";
    }

    private void awaitRecovery(Snapshot next) {
        boolean awaited =
                next.converged() && next.networkHealthy() && lastLine().endsWith(".converged();");
        for (Snapshot.Node node : next.nodes()) {
            if (node.running() && !node.master() && demoted.remove(node.node()) && !awaited) {
                await(".node(" + session.java(node.node()) + ").isReplica()");
            }
        }
        if (!next.networkHealthy()) {
            unsettled = true;
        } else if (next.converged() && (unsettled || !state.converged())) {
            await(".converged()");
            unsettled = false;
        } else if (next.clusterOk() && !state.clusterOk() && next.faults().isEmpty()) {
            await(".clusterOk()");
        }
    }

    /** Adds a wait, unless the preceding statement is the same one. */
    private void await(String condition) {
        String statement = session.variable() + ".await().fastForward()" + condition + ";";
        outcomes.onWait();
        if (!lastLine().equals(statement)
                && !lastLine().startsWith(statement.replace("isReplica();", "isReplicaOf("))) {
            lines.add(statement);
        }
    }

    /** Returns the last line. A gap does not count while the deployment is healthy, because it changes nothing. */
    private String lastLine() {
        boolean idle =
                gapEnd == lines.size() && state.converged() && state.faults().isEmpty();
        int index = lines.size() - (idle ? 2 : 1);
        return index < 0 ? "" : lines.get(index);
    }
}
