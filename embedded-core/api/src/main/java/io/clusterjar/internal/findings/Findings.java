package io.clusterjar.internal.findings;

import io.clusterjar.RedisDeployment;
import io.clusterjar.engine.recording.RecordReader;
import io.clusterjar.engine.recording.RecordedRequest;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.Launcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What the recorded requests of a deployment show at one moment. Times are relative to the start of the timeline.
 *
 * @param lostWrites in the order of their acknowledgement
 * @param errors the most frequent first
 * @param requests oldest first
 * @param complete false if further writes may have been lost
 * @param evictedRequests the number of requests that no longer fit in the recording
 */
public record Findings(
        List<Loss> lostWrites,
        List<Duplicate> duplicates,
        List<ErrorGroup> errors,
        List<ClientRequest> requests,
        boolean complete,
        long evictedRequests) {
    /** The note for a list of lost writes that is not complete. */
    public static final String INCOMPLETE =
            "The list of lost writes is incomplete: the recording has overflowed, or data came from an unknown server.";

    /** Analyses a deployment, which may be closed. Returns empty if its requests are not recorded. */
    public static Optional<Findings> of(RedisDeployment deployment) {
        RequestRecording recording =
                Internals.launcher(deployment).requests().recordingSwitch().recording();
        return recording == null ? Optional.empty() : Optional.of(analyse(deployment, recording, true));
    }

    /**
     * Finds the lost writes only.
     *
     * @throws IllegalStateException if requests are not recorded
     */
    public static Findings ofWrites(RedisDeployment deployment) {
        return analyse(deployment, requireRecording(deployment, "lostWrites()"), false);
    }

    /** Returns the recording, or throws an exception that names the operation and explains how to turn it on. */
    public static RequestRecording requireRecording(RedisDeployment deployment, String operation) {
        EngineLimits.requireEmbedded(deployment, operation);
        RequestRecording recording =
                Internals.launcher(deployment).requests().recordingSwitch().recording();
        if (recording == null) {
            throw new IllegalStateException(operation + " needs recorded requests, but "
                    + Internals.launcher(deployment).name()
                    + " does not record them. Call recordRequests(true) on its builder. Under JUnit and Spring,"
                    + " recording is on unless clusterjar.record-requests=false or recordRequests(false) is set");
        }
        return recording;
    }

    private static Findings analyse(RedisDeployment deployment, RequestRecording recording, boolean all) {
        Launcher launcher = Internals.launcher(deployment);
        return launcher.query(() -> {
            long startNs = recording.nowNs() - launcher.recorder().sinceStartNs();
            RecordReader records = recording.read(all);
            LossSearch search = new LossSearch(recording, new Holders(deployment, recording), records.moves());
            boolean complete = recording.evictedWrites() == 0
                    && recording.horizonNs() == Long.MIN_VALUE
                    && !search.hasUnknownData();
            List<Loss> losses = new ArrayList<>();
            ActiveFaults faults = null;
            for (RecordedRequest write : records.requests()) {
                if (!write.isAcknowledgedWrite()) {
                    continue;
                }
                complete &= search.canDecide(write);
                LossSearch.Verdict verdict = search.canDecide(write) ? search.check(write) : null;
                if (verdict != null) {
                    faults = faults == null
                            ? new ActiveFaults(launcher.recorder().recording())
                            : faults;
                    ClientRequest request = ClientRequest.of(write, startNs);
                    long discardedNs = Math.max(0, verdict.atNs() - startNs);
                    String fault = faults.at(request.atNs(), request.node());
                    losses.add(new Loss(request, write.key(), fault, discardedNs, verdict.cause(), verdict.reason()));
                }
            }
            List<RecordedRequest> requests = all ? records.requests() : List.of();
            return new Findings(
                    List.copyOf(losses),
                    DuplicateSearch.find(
                            requests, write -> search.canDecide(write) && search.check(write) == null, startNs),
                    recording.errors().groups().stream()
                            .map(group -> ErrorGroup.of(group, startNs))
                            .sorted(Comparator.comparingLong(ErrorGroup::count).reversed())
                            .toList(),
                    requests.stream()
                            .map(request -> ClientRequest.of(request, startNs))
                            .toList(),
                    complete,
                    recording.evictedRequests());
        });
    }
}
