package io.clusterjar.control.state;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterjar.TimelineEvent;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One server-sent event. */
record Event(
        @JsonPropertyDescription("The cursor from which the stream continues after this event.")
        long cursor,

        @JsonPropertyDescription("The cluster time since the start or the last reset.")
        long timeMs,

        @JsonPropertyDescription("A kind of the timeline, such as elected, or gap if events were evicted unread.")
        String kind,

        @JsonPropertyDescription("The node or client where it occurred. Null for the whole deployment.") @Nullable
        String lane,

        @JsonPropertyDescription("A second node or client involved.") @Nullable
        String other,

        @JsonPropertyDescription("A description without the lane.")
        String text,

        @JsonPropertyDescription("The numbers and strings that the timeline has for this kind. A gap has missed.")
        Map<String, Object> fields) {
    static Event of(TimelineEvent event) {
        Map<String, Object> fields = event.fields();
        return new Event(
                event.cursor(),
                event.time().toMillis(),
                event.kind(),
                event.lane().orElse(null),
                event.other().orElse(null),
                text(event, fields),
                fields);
    }

    static Event gap(long cursor, long timeMs, long missed) {
        return new Event(
                cursor,
                timeMs,
                "gap",
                null,
                null,
                missed + " events are no longer available",
                Map.of("missed", missed));
    }

    /** Names a fault by the ID with which it can be healed. The timeline numbers network faults separately. */
    private static String text(TimelineEvent event, Map<String, Object> fields) {
        String fault = fields.containsKey("faultId") ? "fault " + fields.get("faultId") : "network outage";
        String what = String.valueOf(fields.get("what"));
        return switch (event.kind()) {
            case "fault-begun" -> fault + " begins: " + what;
            case "fault-ended" -> fault + " ends, " + fields.get("stopped") + " packets blocked: " + what;
            case "drop" -> what + " to " + event.other().orElse("") + " blocked by " + fault;
            default -> event.text();
        };
    }
}
