package io.clusterjar.server;

import io.clusterjar.cluster.ClusterTrace;
import io.clusterjar.election.Ballot;
import io.clusterjar.gossip.KnownNode;
import java.util.Locale;

/** What happens to a node as a member of its cluster, in Redis' words. */
final class ServerTrace implements ClusterTrace {
    private final ServerLog log;

    ServerTrace(ServerLog log) {
        this.log = log;
    }

    @Override
    public void log(String text) {
        log.notice(text);
    }

    @Override
    public void log(Severity severity, String text) {
        log.log(
                switch (severity) {
                    case PROGRESS, NOTICE -> ServerLog.Level.NOTICE;
                    case FAULT, WARNING -> ServerLog.Level.WARNING;
                },
                text);
    }

    @Override
    public void onSuspected(KnownNode node) {
        log.log(ServerLog.Level.DEBUG, "*** NODE " + node.id() + " possibly failing");
    }

    @Override
    public void onFailed(KnownNode node, boolean byQuorum) {
        if (!byQuorum) { // else the node has said so itself
            log.notice("FAIL message received about " + node.id() + " ()");
        }
    }

    @Override
    public void onState(boolean ok) {
        log.notice("Cluster state changed: " + (ok ? "ok" : "fail"));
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
    public void onTakenOver() {
        log.notice("Taking over the master (user request).");
    }

    @Override
    public void onElectionBarred(String reason) {
        log.notice("Currently unable to failover: " + reason);
    }

    @Override
    public void onVoteGranted(String candidate, long epoch) {
        log.notice("Failover auth granted to " + candidate + " () for epoch " + epoch);
    }

    @Override
    public void onVoteRefused(String candidate, long epoch, Ballot refused) {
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
