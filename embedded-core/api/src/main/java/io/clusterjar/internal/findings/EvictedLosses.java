package io.clusterjar.internal.findings;

import io.clusterjar.engine.recording.EvictedWrites;
import io.clusterjar.engine.recording.EvictedWrites.Span;
import io.clusterjar.engine.recording.Lineage;
import io.clusterjar.engine.recording.Position;
import io.clusterjar.engine.recording.RequestRecording;
import java.util.ArrayList;
import java.util.List;

/** Rules out the loss of writes whose records, or those of their migration, have been evicted. Used at a safepoint. */
final class EvictedLosses {
    private EvictedLosses() {}

    /** Returns true if all evicted writes survive, and so do the given ones. */
    static boolean areRuledOut(RequestRecording recording, Holders holders, List<Position> writes) {
        EvictedWrites evicted = recording.evicted();
        if (evicted.isInconclusive() || holders.all().stream().anyMatch(holders::hasStrandedKeys)) {
            return false;
        }
        List<Position> kept = new ArrayList<>(evicted.drained());
        holders.all().stream().filter(holder -> holders.counts(holder, -1)).forEach(each -> kept.addAll(each.copies));
        List<Span> spans = new ArrayList<>(evicted.spans());
        writes.forEach(write -> spans.add(new Span(write.term(), write.mark(), write.mark())));
        Lineage lineage = recording.lineage();
        return spans.stream().allMatch(span -> kept.stream().anyMatch(data -> lineage.holdsAll(data, span)));
    }
}
