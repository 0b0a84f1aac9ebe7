package io.clusterjar.cli.api;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterjar.cli.support.Text;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Selects the events that a person wants to read: faults, failure detection, elections and role changes. Every node
 * reports the same failure, so only the first report passes. The filter has state and is not thread-safe.
 */
public final class EventSummary implements Predicate<JsonNode> {
    private static final List<String> SENTINEL_EVENTS =
            List.of("+sdown", "-sdown", "+odown", "-odown", "+elected-leader", "+switch-master", "-failover-abort");

    /** The last report per topic, such as a node's role. A report that repeats it is dropped. */
    private final Map<String, String> reported = new HashMap<>();

    private final Set<String> suspected = new HashSet<>();
    private final Set<String> failed = new HashSet<>();
    private final Set<String> reportingClusterDown = new HashSet<>();

    /** Creates a filter that has seen no event. */
    public EventSummary() {}

    /** Formats an event as one line: cluster time, node or client, and description. */
    public static String line(JsonNode event) {
        return Text.line(String.format(
                Locale.ROOT,
                "%10s  %-10s  %s",
                Text.seconds(requireNonNull(event, "event").path("timeMs").asDouble()),
                event.path("lane").asText(""),
                event.path("text").asText(event.path("kind").asText())));
    }

    @Override
    public boolean test(JsonNode event) {
        String kind = requireNonNull(event, "event").path("kind").asText();
        return true;
    }
}
