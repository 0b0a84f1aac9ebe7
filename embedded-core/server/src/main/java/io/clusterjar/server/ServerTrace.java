package io.clusterjar.server;

import io.clusterjar.engine.cluster.ClusterTrace;
import io.clusterjar.engine.cluster.election.VoteDecision;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import java.util.Locale;

/** Logs a node's cluster events with Redis' messages. */
final class ServerTrace implements ClusterTrace {
    private final ServerLog log;
    private final Runnable updateRole;
    private final RepeatLimiter repeats = new RepeatLimiter();

    /** Takes an action that updates the log's role letter, since the role can change in the middle of an iteration. */
    ServerTrace(ServerLog log, Runnable updateRole) {
        this.log = log;
        this.updateRole = updateRole;
    }

    @Override
    public void log(String text) {
        log.notice(text);
    }

    @Override
    public void log(Severity severity, String text) {
        updateRole.run();
        ServerLog.Level level = switch (severity) {
            case PROGRESS, NOTICE -> ServerLog.Level.NOTICE;
            case EXPECTED, FAULT, WARNING -> ServerLog.Level.WARNING;
        };
        log.log(
                repeats.tryAcquire(text, System.nanoTime()) ? level : ServerLog.Level.VERBOSE,
                text.replace('\r', ' ').replace('\n', ' '));
    }

    @Override
    public void onSuspected(KnownNode node) {
        log.log(ServerLog.Level.DEBUG, "*** NODE " + node.id() + " possibly failing");
    }

    @Override
    public void onFailureReport(KnownNode reporter, KnownNode node, boolean unreachable) {
        log.log(
                ServerLog.Level.VERBOSE,
                "Node " + name(reporter) + " reported node " + name(node)
                        + (unreachable ? " as not reachable." : " is back online."));
    }

    private static String name(KnownNode node) {
        return node.id() + " (" + node.nodename() + ")";
    }

    @Override
    public void onState(boolean ok) {
        log.log(
                ok ? ServerLog.Level.NOTICE : ServerLog.Level.WARNING,
                "Cluster state changed: " + (ok ? "ok" : "fail"));
    }

    @Override
    public void onElectionScheduled(long delayMs, int rank, long offset) {
        log.notice("Start of election delayed for " + delayMs + " milliseconds (rank #" + rank + ", offset " + offset
                + ").");
    }

    @Override
    public void onElectionStarted(long epoch, int rank, long offset) {
        log.notice("Starting a failover election for epoch " + epoch + ".");
    }

    @Override
    public void onElected(long epoch, int votes) {
        log.notice("Failover election won: I'm the new master.");
        log.notice("configEpoch set to " + epoch + " after successful failover");
    }

    @Override
    public void onTakeover() {
        log.notice("Taking over the master (user request).");
    }

    @Override
    public void onElectionBlocked(String reason) {
        log.notice("Currently unable to failover: " + reason);
    }

    @Override
    public void onVoteGranted(String candidate, long epoch) {
        log.notice("Failover auth granted to " + candidate + " () for epoch " + epoch);
    }

    @Override
    public void onVoteRefused(String candidate, long epoch, VoteDecision refused) {
        log.notice("Failover auth denied to " + candidate + " () for epoch " + epoch + ": "
                + refused.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    @Override
    public void onManualFailover(String step) {
        log.notice(
                switch (step) {
                    case "requested" -> "Manual failover user request accepted.";
                    case "forced" -> "Forced failover user request accepted.";
                    case "in sync" -> "All master replication stream processed, manual failover can start.";
                    case "timed out" -> "Manual failover timed out.";
                    default ->
                        step.startsWith("paused for ")
                                ? "Manual failover requested by replica " + step.substring("paused for ".length()) + "."
                                : "Received replication offset for paused master manual failover: "
                                        + step.substring(step.lastIndexOf(' ') + 1);
                });
    }
}
