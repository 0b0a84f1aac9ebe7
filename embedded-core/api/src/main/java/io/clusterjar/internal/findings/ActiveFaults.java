package io.clusterjar.internal.findings;

import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.FaultSpan;
import io.clusterjar.internal.timeline.RecordedEvent;
import io.clusterjar.internal.timeline.Recording;
import io.clusterjar.runtime.virtualnet.Endpoints;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Looks up the fault that was active at a time of the timeline. */
final class ActiveFaults {
    private final List<FaultSpan> spans;
    private final List<RecordedEvent> outages;

    ActiveFaults(Recording timeline) {
        spans = timeline.faults().stream()
                .filter(span -> span.endNs() != span.startNs() || span.stopped() > 0) // the others explain nothing
                .toList();
        outages = timeline.events().stream()
                .filter(event -> switch (event.kind()) {
                    case CRASHED, PAUSED, STARTED, RESUMED -> true;
                    default -> false;
                })
                .toList();
    }

    /** Returns the latest network fault on the node's links, or else any crash, pause or network fault, or "". */
    String at(long atNs, String node) {
        String own = "";
        String other = "";
        for (FaultSpan span : spans) {
            if (span.startNs() <= atNs && (span.endNs() < 0 || atNs <= span.endNs())) {
                boolean named = isNamed(span.links().from(), node)
                        || isNamed(span.links().to(), node);
                own = named ? span.description() : own;
                other = span.description();
            }
        }
        return !own.isEmpty() ? own : !other.isEmpty() ? other : outageAt(atNs, node);
    }

    /** Returns the last time up to {@code atNs} at which a network fault, crash or pause ended, or -1. */
    long lastEndNs(long atNs) {
        return LongStream.concat(
                        spans.stream().mapToLong(FaultSpan::endNs),
                        outages.stream()
                                .filter(event -> event.kind() == EventKind.STARTED || event.kind() == EventKind.RESUMED)
                                .mapToLong(RecordedEvent::atNs))
                .filter(endNs -> endNs <= atNs)
                .max()
                .orElse(-1);
    }

    /** Returns the last time up to {@code atNs} at which a fault of the node's bus links began, or -1. */
    long lastBusFaultStartNs(long atNs, String node) {
        return spans.stream()
                .filter(span -> span.links().planes().contains(StreamPlane.BUS)
                        && (span.links().from().containsServer(node)
                                || span.links().to().containsServer(node)))
                .mapToLong(FaultSpan::startNs)
                .filter(startNs -> startNs <= atNs)
                .max()
                .orElse(-1);
    }

    private static boolean isNamed(Endpoints endpoints, String node) {
        return !endpoints.isAllBut() && endpoints.names().contains(node);
    }

    private String outageAt(long atNs, String node) {
        Map<String, String> active = new LinkedHashMap<>();
        for (RecordedEvent event : outages) {
            if (event.atNs() <= atNs && !event.laneName().equals(node)) {
                active.remove(event.laneName());
                if (event.kind() == EventKind.CRASHED || event.kind() == EventKind.PAUSED) {
                    String kind = event.kind() == EventKind.CRASHED ? "crash " : "pause ";
                    active.put(event.laneName(), kind + event.laneName());
                }
            }
        }
        return active.values().stream().reduce("", (_, later) -> later);
    }
}
