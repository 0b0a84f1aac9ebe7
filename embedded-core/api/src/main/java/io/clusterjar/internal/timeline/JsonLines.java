package io.clusterjar.internal.timeline;

import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.LinkId;
import java.util.List;
import java.util.Map;

/** Renders a recording as JSON Lines, in the format documented by the public {@code Timeline.jsonLines()}. */
public final class JsonLines {
    private static final int VERSION = 1;
    private static final int BYTES_PER_LINE = 100;

    private final StringBuilder out;
    private final TimelineJsonWriter json;

    private JsonLines(int events) {
        out = new StringBuilder(events * BYTES_PER_LINE);
        json = new TimelineJsonWriter(out);
    }

    /** Returns the text. Every line ends with a line feed. */
    public static String of(Recording recording) {
        JsonLines lines = new JsonLines(recording.events().size());
        lines.head(recording);
        TestFailure failure = recording.failure();
        if (failure != null) {
            lines.failure(failure);
        }
        recording.lanes().forEach(lines::lane);
        recording.faults().forEach(lines::fault);
        recording.nodeFaults().forEach(lines::nodeFault);
        recording.packets().forEach(lines::traffic);
        recording.events().forEach(lines::event);
        return lines.out.toString();
    }

    private void head(Recording recording) {
        json.open().field("kind", "recording").field("version", VERSION).field("name", recording.name());
        Long seed = recording.seed();
        if (seed != null) {
            json.field("seed", seed.toString()); // a string, because JavaScript numbers cannot hold 64 bits
        }
        json.field("startedMs", recording.startedMs())
                .field("endedAt", recording.endedNs())
                .field("forgotten", recording.evicted());
        end();
    }

    private void failure(TestFailure failure) {
        json.open()
                .field("kind", "failure")
                .field("test", failure.test())
                .field("assertion", failure.assertion())
                .field("report", failure.report());
        end();
    }

    private void lane(TimelineLane lane) {
        json.open()
                .field("kind", "lane")
                .field("lane", lane.name())
                .field("type", JsonNames.of(lane.type()))
                .fieldIfNotEmpty("address", lane.address())
                .fieldIfNotEmpty("id", lane.id());
        end();
    }

    private void fault(FaultSpan fault) {
        json.open()
                .field("kind", "fault")
                .field("fault", fault.number())
                .field("what", fault.description())
                .field("t", fault.startNs());
        if (fault.endNs() >= 0) {
            json.field("ended", fault.endNs());
        }
        json.field("faultId", fault.id());
        side("from", fault.links().from());
        side("to", fault.links().to());
        json.strings(
                "planes", fault.links().planes().stream().map(JsonNames::of).toList());
        json.field("bothWays", fault.links().bothWays() ? 1 : 0).field("stopped", fault.stopped());
        json.name("links");
        out.append('[');
        String comma = "";
        for (Map.Entry<LinkId, Long> link : fault.stoppedByLink().entrySet()) {
            out.append(comma);
            json.open()
                    .field("from", JsonNames.ofEndpoint(link.getKey().from()))
                    .field("to", JsonNames.ofEndpoint(link.getKey().to()))
                    .field("plane", JsonNames.of(link.getKey().plane()))
                    .field("stopped", link.getValue())
                    .close();
            comma = ",";
        }
        out.append(']');
        end();
    }

    private void nodeFault(FaultHistory.Entry entry) {
        json.open()
                .field("kind", "node-fault")
                .field("faultId", entry.id())
                .field("what", entry.fault().description())
                .field("t", entry.startNs());
        if (entry.endNs() >= 0) {
            json.field("ended", entry.endNs());
        }
        json.strings("nodes", entry.nodes());
        end();
    }

    private void side(String name, Endpoints endpoints) {
        List<String> names =
                endpoints.names().stream().map(JsonNames::ofEndpoint).toList();
        json.strings(endpoints.isAllBut() ? name + "AllBut" : name, names);
    }

    private void traffic(TimelineLane lane, Map<String, Long> packets) {
        json.open().field("kind", "packets").field("lane", lane.name());
        packets.forEach(json::field);
        end();
    }

    private void event(RecordedEvent event) {
        EventKind kind = event.kind();
        json.open().field("t", event.atNs()).field("kind", kind.label());
        json.fieldIfNotEmpty("lane", event.laneName()).fieldIfNotEmpty("other", event.otherName());
        for (int i = 0; i < kind.numbers().size(); i++) {
            json.field(kind.numbers().get(i), event.value(i));
        }
        if (!kind.textField().isEmpty()) {
            json.field(kind.textField(), event.text());
        }
        if (event.isLostOperation()) {
            json.field("lost", 1);
        }
        end();
    }

    private void end() {
        json.close();
        out.append('\n');
    }
}
