package io.clusterjar.cli.api;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.Text;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Selects the events that a person wants to read: faults, failure detection, elections and role changes. Every node
 * reports the same failure, so only the first report passes. The filter has state and is not thread-safe.
 */
public final class EventSummary implements Predicate<JsonNode> {
    /** The last report per topic. A report that repeats it is dropped. */
    private final Map<String, String> reports = new HashMap<>();

    /** The master of each node, or the node itself if it is a master. */
    private final Map<String, String> masters = new HashMap<>();

    /** The suspicions that passed, by suspecting node. An isolated node suspects all others, but only one passes. */
    private final Map<String, String> suspicions = new HashMap<>();

    private final Set<String> failed = new HashSet<>();
    private final Set<String> reportingClusterDown = new HashSet<>();
    private final Set<String> awaitingLink = new HashSet<>();
    private final Set<String> justElected = new HashSet<>();

    /** Creates a filter that has seen no event. */
    public EventSummary() {}

    /** Formats an event as one line: cluster time, node or client, and description. */
    public static String line(JsonNode event) {
        String text = requireNonNull(event, "event")
                .path("text")
                .asString(event.path("kind").asString(""));
        if (event.path("kind").asString("").equals("role")) {
            text = text.replaceFirst(", epoch 0$", ""); // nodes outside a cluster have no epoch
        }
        return Text.line(String.format(
                Locale.ROOT,
                "%10s  %-10s  %s",
                Text.seconds(event.path("timeMs").asDouble(0)),
                event.path("lane").asString(""),
                text));
    }

    @Override
    public boolean test(JsonNode event) {
        String node = requireNonNull(event, "event").path("lane").asString("");
        String other = event.path("other").asString("");
        String text = event.path("text").asString("");
        JsonNode fields = event.path("fields");
        return switch (event.path("kind").asString("")) {
            case "paused",
                    "resumed",
                    "fault-begun",
                    "fault-ended",
                    "election-asked",
                    "manual-failover",
                    "clock-advanced",
                    "clock-skewed",
                    "clock-drifts",
                    "note",
                    "violation",
                    "gap" -> true;
            case "deployment" -> onDeployment(text);
            case "started" -> !masters.isEmpty(); // the first start precedes all roles
            case "stopped", "crashed", "failed" -> onDown(node);
            case "role" -> onRole(node, fields.path("master").asInt(0) == 1 ? node : other);
            case "suspected" -> !isSuspected(other) && suspicions.putIfAbsent(node, other) == null;
            case "fail" -> failed.add(other);
            case "recovered" -> onRecovered(node, other);
            case "state" -> onClusterState(node, fields.path("ok").asInt(0) == 1);
            case "election-barred" -> isNew("barred " + node, text);
            case "vote-refused" ->
                !fields.path("why").asString("").equals("NOT_A_VOTER") && isNew("denied " + other, text);
            case "elected" -> {
                justElected.add(node);
                yield true;
            }
            case "slots" -> justElected.contains(node); // a resharding reports every single slot
            case "link-down" -> !justElected.contains(node) && awaitingLink.add(node);
            case "link-up" -> awaitingLink.remove(node);
            case "sentinel" -> onSentinel(text);
            case "lost-write" -> isNew("lost " + node, fields.path("discarded").asString(""));
            default -> false;
        };
    }

    private boolean onDeployment(String what) {
        if (what.equals("reset")) {
            List.of(reports, masters, suspicions).forEach(Map::clear);
            List.of(failed, reportingClusterDown, awaitingLink, justElected).forEach(Set::clear);
        }
        return true;
    }

    private boolean onDown(String node) {
        suspicions.remove(node);
        reportingClusterDown.remove(node);
        return true;
    }

    private boolean onRole(String node, String master) {
        justElected.remove(node);
        String before = masters.put(node, master);
        if (before == null || before.equals(master)) {
            return false;
        }
        reports.remove("barred " + node);
        if (master.equals(node)) {
            awaitingLink.remove(node);
        } else {
            awaitingLink.add(node);
        }
        return true;
    }

    private boolean onRecovered(String node, String other) {
        if (failed.remove(other)) {
            suspicions.values().removeIf(other::equals);
            return true;
        }
        return suspicions.remove(node, other);
    }

    /** Passes one report of the majority, and that of each suspected node, which may be in the minority. */
    private boolean onClusterState(String node, boolean ok) {
        if (ok) {
            return reportingClusterDown.remove(node);
        }
        boolean isFirst = isSuspected(node) || reportingClusterDown.stream().allMatch(this::isSuspected);
        return isFirst && reportingClusterDown.add(node);
    }

    private boolean isSuspected(String node) {
        return failed.contains(node) || suspicions.containsValue(node);
    }

    /** Takes an event in Redis' format, such as {@code +odown master mymaster 127.0.0.1 7000 #quorum 2/2}. */
    private boolean onSentinel(String text) {
        String type = text.split(" ", 2)[0];
        return switch (type) {
            case "+sdown", "-sdown", "+odown", "-odown" ->
                isNew(text.substring(1).split(" #", 2)[0], type);
            case "+switch-master" -> {
                String name = text.split(" ", 3)[1];
                boolean isFirst = isNew("switch " + name, text);
                if (isFirst) {
                    // The old master is now a replica, so no event ends its down states.
                    reports.keySet().removeIf(topic -> topic.contains("down master " + name + " "));
                }
                yield isFirst;
            }
            default -> type.equals("+elected-leader") || type.startsWith("-failover-abort");
        };
    }

    private boolean isNew(String topic, String report) {
        return !report.equals(reports.put(topic, report));
    }
}
