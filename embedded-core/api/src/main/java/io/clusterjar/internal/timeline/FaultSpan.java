package io.clusterjar.internal.timeline;

import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.Links;
import java.util.Map;

/**
 * A network fault in a recording. Times are relative to the start of the recording.
 *
 * @param id the ID in the fault registry, or 0 for a side effect of another fault
 * @param endNs the end time, or -1 while the fault is active
 * @param stopped the number of segments and packets that it stopped
 * @param stoppedByLink the counts for at most {@value #MAX_LINKS} links
 */
public record FaultSpan(
        long number,
        long id,
        String description,
        Links links,
        long startNs,
        long endNs,
        long stopped,
        Map<LinkId, Long> stoppedByLink) {
    public static final int MAX_LINKS = 256;
}
