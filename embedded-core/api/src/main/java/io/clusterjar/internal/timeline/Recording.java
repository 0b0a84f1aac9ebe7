package io.clusterjar.internal.timeline;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a timeline.
 *
 * @param seed the random seed, or null if unknown
 * @param startedMs the deployment's wall-clock time at the start, since the Unix epoch
 * @param endedNs the time of the snapshot, relative to the start
 * @param evicted the number of events evicted from the rings
 * @param lanes the nodes in order, then the clients and other participants
 * @param events oldest first
 * @param faults the network faults, in order of injection
 * @param nodeFaults the other faults, such as crashes and disk and clock faults, in order of injection
 * @param packets the number of delivered bus packets by sender and type
 * @param failure the failed test for which the snapshot was taken, if any
 */
public record Recording(
        String name,
        @Nullable Long seed,
        long startedMs,
        long endedNs,
        long evicted,
        List<TimelineLane> lanes,
        List<RecordedEvent> events,
        List<FaultSpan> faults,
        List<FaultHistory.Entry> nodeFaults,
        Map<TimelineLane, Map<String, Long>> packets,
        @Nullable TestFailure failure) {
    public Recording withFailure(TestFailure newFailure) {
        return new Recording(
                name, seed, startedMs, endedNs, evicted, lanes, events, faults, nodeFaults, packets, newFailure);
    }
}
