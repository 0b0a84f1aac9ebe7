package io.clusterjar;

import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.engine.recording.WriteTally;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.findings.Findings;
import java.util.List;

/**
 * The outcomes of one client's write commands, as the nodes saw them. A request that never reached a node is not
 * counted, and neither is a successful command that changed no data. Each write command of a transaction or script
 * counts separately. Immutable.
 *
 * @see RedisDeployment#writeCounts
 * @since 0.1.0
 */
public final class WriteCounts {
    private final String client;
    private final WriteTally tally;

    private WriteCounts(String client, WriteTally tally) {
        this.client = client;
        this.tally = tally;
    }

    static List<WriteCounts> listOf(Deployment deployment) {
        RequestRecording recording = Findings.requireRecording(deployment, "writeCounts()");
        return deployment.queryEvenIfClosed(recording::writeTallies).entrySet().stream()
                .map(entry -> new WriteCounts(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** Returns the name of the client, as {@link LostWrite#client} does. */
    public String client() {
        return client;
    }

    /** Returns the number of writes whose successful reply reached the client, including those that were lost later. */
    public long acknowledged() {
        return tally.acknowledged();
    }

    /** Returns the number of writes that a node answered with an error other than a redirect. */
    public long refused() {
        return tally.refused();
    }

    /**
     * Returns the number of executed writes whose reply is in transit, was lost with the connection, or was turned off.
     * An undelivered reply counts as acknowledged once its request has been evicted from the recording.
     */
    public long unanswered() {
        return tally.unanswered();
    }

    @Override
    public String toString() {
        return client + ": " + acknowledged() + " acknowledged, " + refused() + " refused, " + unanswered()
                + " unanswered";
    }
}
