package io.clusterjar.internal.findings;

import io.clusterjar.LostWrite;
import io.clusterjar.engine.recording.RecordedRequest;
import org.jspecify.annotations.Nullable;

/**
 * A lost write.
 *
 * @param key the first key, or null
 * @param fault the fault that was active at the acknowledgement, or empty
 * @param discardedNs relative to the start of the timeline
 * @param reason a clause that can follow "when"
 */
public record Loss(
        ClientRequest request,
        RecordedRequest.@Nullable Key key,
        String fault,
        long discardedNs,
        LostWrite.Cause cause,
        String reason) {
    /** Returns the line that introduces a list of losses. */
    public static String heading(int count) {
        return switch (count) {
            case 0 -> "No acknowledged write was lost.";
            case 1 -> "1 acknowledged write was lost:";
            default -> count + " acknowledged writes were lost:";
        };
    }

    @Override
    public String toString() {
        String summary = request.summary() + "  ";
        return summary + "from " + request.client() + ", acknowledged by " + request.node() + " at "
                + FindingText.time(request.atNs()) + (fault.isEmpty() ? "" : " during \"" + fault + "\"") + ";\n"
                + " ".repeat(summary.length()) + "discarded at " + FindingText.time(discardedNs) + " when " + reason;
    }
}
