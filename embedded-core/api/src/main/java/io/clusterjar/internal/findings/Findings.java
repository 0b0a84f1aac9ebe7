package io.clusterjar.internal.findings;

import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.internal.deployment.Deployment;
import java.util.List;
import java.util.Optional;

/**
 * What the recorded requests of a deployment show at one moment. Times are relative to the start of the timeline.
 *
 * @param lostWrites in the order of their acknowledgement
 * @param errors the most frequent first
 * @param requests oldest first
 * @param complete false if further writes may have been lost
 * @param hasEvictedWrites true if duplicates and late writes may be missing
 * @param evictedRequests the number of requests that no longer fit in the recording
 */
public record Findings(
        List<Loss> lostWrites,
        List<Duplicate> duplicates,
        List<LateWrite> lateWrites,
        List<ErrorGroup> errors,
        List<ClientRequest> requests,
        boolean complete,
        boolean hasEvictedWrites,
        long evictedRequests) {
    /** The note for a list of lost writes that is not complete. */
    public static final String INCOMPLETE =
            "The list of lost writes is incomplete: writes that no longer fit in the recording may have been lost, or a"
                    + " server outside the deployment has held data.";

    /** Analyses a deployment, which may be closed. Returns empty if its requests are not recorded. */
    public static Optional<Findings> of(Deployment deployment) {
        RequestRecording recording =
                deployment.launcher().requests().recordingSwitch().recording();
        return recording == null ? Optional.empty() : Optional.of(Analysis.run(deployment, recording, true));
    }

    /**
     * Finds the lost writes only.
     *
     * @throws IllegalStateException if requests are not recorded
     */
    public static Findings ofWrites(Deployment deployment) {
        return Analysis.run(deployment, requireRecording(deployment, "lostWrites()"), false);
    }

    /** Returns the recording, or throws an exception that names the operation and explains how to turn it on. */
    public static RequestRecording requireRecording(Deployment deployment, String operation) {
        deployment.requireEmbedded(operation);
        RequestRecording recording =
                deployment.launcher().requests().recordingSwitch().recording();
        if (recording == null) {
            throw new IllegalStateException(operation + " needs recorded requests, but "
                    + deployment.launcher().name()
                    + " does not record them. Call recordRequests(true) on its builder. Under JUnit and Spring,"
                    + " recording is on unless clusterjar.record-requests=false or recordRequests(false) is set");
        }
        return recording;
    }
}
