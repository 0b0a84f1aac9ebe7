package io.clusterjar.internal.launch;

import io.clusterjar.engine.cluster.election.VoteDecision;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.persistence.rdb.VersionAdvice;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.NodeLog;
import io.clusterjar.engine.util.SafeText;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Forwards the events of a node or sentinel to the timeline and the listener, and its log lines to the logger. */
final class EventTrace implements InstanceTrace {
    private static final Logger LOG = LazyLogger.of("io.clusterjar.node");

    /** Compiles the pattern lazily, because manual failovers are rare. */
    private static final class NodeIds {
        static final Pattern PATTERN = Pattern.compile("[0-9a-f]{40}");
    }

    private final TimelineRecorder recorder;
    private final TimelineLane node;
    private final CompositeListener listener;
    private final Launcher launcher;
    private final RepeatedWarnings warnings = new RepeatedWarnings();

    EventTrace(Launcher launcher, TimelineLane node, CompositeListener listener) {
        this.launcher = launcher;
        this.recorder = launcher.recorder();
        this.node = node;
        this.listener = listener;
    }

    private void notifyEvent(String event) {
        listener.onEvent(node.name(), event);
    }

    private TimelineLane laneOf(KnownNode other) {
        return recorder.laneAt(other.ip() + ":" + other.anyPort());
    }

    @Override
    public void onSuspected(KnownNode other) {
        notifyEvent("suspected");
        recorder.record(EventKind.SUSPECTED, node, laneOf(other), "");
    }

    @Override
    public void onFailed(KnownNode other, boolean byQuorum) {
        notifyEvent(byQuorum ? "failed-by-quorum" : "failed-as-told");
        recorder.record(EventKind.FAIL, node, laneOf(other), byQuorum ? 1 : 0, 0, 0);
    }

    @Override
    public void onRecovered(KnownNode other) {
        notifyEvent("recovered");
        recorder.record(EventKind.RECOVERED, node, laneOf(other), "");
    }

    @Override
    public void onState(boolean ok) {
        notifyEvent(ok ? "cluster-ok" : "cluster-fail");
        recorder.record(EventKind.STATE, node, null, ok ? 1 : 0, 0, 0);
    }

    @Override
    public void onReplicaOf(KnownNode master) {
        notifyEvent("became-replica");
        recorder.record(EventKind.REPLICA_OF, node, laneOf(master), "");
    }

    @Override
    public void onSlots(KnownNode owner, int count, long epoch) {
        notifyEvent("slots-moved");
        recorder.record(EventKind.SLOTS_SEEN, node, laneOf(owner), count, epoch, 0);
    }

    @Override
    public void log(String text) {
        log(Level.DEBUG, text);
    }

    @Override
    public String prefix() {
        return node + ": ";
    }

    @Override
    public NodeLog nodeLog() {
        return this;
    }

    @Override
    public void log(Severity severity, String text) {
        if (severity == Severity.WARNING || (severity == Severity.FAULT && launcher.isProduction())) {
            long nowNs = launcher.isProduction() ? launcher.runtime().time().nowNs() : 0; // a test can skip days
            int detailStart = severity == Severity.FAULT ? text.indexOf(": ") : -1;
            int count =
                    warnings.count(detailStart < 0 ? text : text.substring(0, detailStart), launcher.resets(), nowNs);
            String note = count == RepeatedWarnings.MAX_REPEATS ? " (further repeats are logged at DEBUG)" : "";
            log(count <= RepeatedWarnings.MAX_REPEATS ? Level.WARNING : Level.DEBUG, text + note);
        } else if (severity != Severity.PROGRESS) {
            log(Level.DEBUG, text);
        }
    }

    private void log(Level level, String text) {
        if (LOG.isLoggable(level)) {
            LOG.log(level, node + ": " + (launcher.isProduction() ? SafeText.line(VersionAdvice.forEdge(text)) : text));
        }
    }

    @Override
    public void onElectionScheduled(long delayMs, int rank, long offset) {
        notifyEvent("election-scheduled");
        recorder.record(EventKind.ELECTION_SCHEDULED, node, null, delayMs, rank, offset);
    }

    @Override
    public void onElectionStarted(long epoch, int rank, long offset) {
        notifyEvent("election-started");
        if (!listener.isEmpty()) {
            listener.dispatch(target -> target.onElectionStarted(node.name(), epoch, rank));
        }
        recorder.record(EventKind.ELECTION_ASKED, node, null, epoch, rank, offset);
    }

    @Override
    public void onElected(long epoch, int votes) {
        notifyEvent("elected");
        if (!listener.isEmpty()) {
            listener.dispatch(target -> target.onElected(node.name(), epoch, votes));
        }
        recorder.record(EventKind.ELECTED, node, null, epoch, votes, 0);
    }

    @Override
    public void onElectionBlocked(String reason) {
        notifyEvent("election-barred");
        recorder.record(EventKind.ELECTION_BARRED, node, null, reason);
    }

    @Override
    public void onVoteGranted(String candidate, long epoch) {
        notifyEvent("vote-granted");
        if (!listener.isEmpty()) {
            listener.dispatch(target -> target.onVote(node.name(), candidate, epoch));
        }
        recorder.record(EventKind.VOTE_GRANTED, node, recorder.laneOfId(candidate), epoch, 0, 0);
    }

    @Override
    public void onVoteRefused(String candidate, long epoch, VoteDecision refused) {
        notifyEvent("vote-denied-" + refused.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        recorder.record(EventKind.VOTE_REFUSED, node, recorder.laneOfId(candidate), epoch, 0, 0, refused.toString());
    }

    @Override
    public void onManualFailover(String step) {
        notifyEvent("manual-failover");
        if (step.equals(MANUAL_FAILOVER_TIMED_OUT)) {
            fault("Manual failover timed out.");
        }
        String named = NodeIds.PATTERN
                .matcher(step)
                .replaceAll(id -> recorder.laneOfId(id.group()).name());
        recorder.record(EventKind.MANUAL_FAILOVER, node, null, named);
    }

    @Override
    public void onTakeover() {
        notifyEvent("taken-over");
        recorder.record(EventKind.MANUAL_FAILOVER, node, null, "taken over");
    }

    @Override
    public void onSaved() {
        listener.onChange(node.name());
    }

    // ---- sentinels

    @Override
    public void onSentinelEvent(String type, String message) {
        notifyEvent(type);
        listener.onSentinelEvent(node.name(), type, message);
        listener.onChange(node.name());
        recorder.record(EventKind.SENTINEL, node, null, type + " " + message);
    }

    @Override
    public void onSaveFailed(String logLine) {
        log(Severity.WARNING, logLine);
        notifyEvent("config-not-saved");
    }

    @Override
    public void onScript(List<String> args) {
        listener.onScript(node.name(), args);
    }

    @Override
    public void onLeaderVote(String master, String leader, long epoch) {
        listener.dispatch(target -> target.onLeaderVote(node.name(), master, leader, epoch));
    }

    @Override
    public void onLeader(String master, long epoch, boolean forced) {
        listener.dispatch(target -> target.onLeader(node.name(), master, epoch, forced));
    }

    @Override
    public void onPromoted(String master, String address, long epoch) {
        listener.dispatch(target -> target.onPromoted(node.name(), master, address, epoch));
    }

    @Override
    public void onMasterSwitched(String master, String address, long epoch) {
        listener.dispatch(target -> target.onMasterSwitched(node.name(), master, address, epoch));
    }
}
