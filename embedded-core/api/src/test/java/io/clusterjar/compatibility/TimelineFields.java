package io.clusterjar.compatibility;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.JsonLines;
import io.clusterjar.internal.timeline.TestFailure;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.testing.JsonFields;
import java.time.Duration;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Derives the schema of the timeline's JSON Lines from real output: each kind of line, its fields and their types. */
final class TimelineFields {
    private static final Pattern KIND = Pattern.compile("\"kind\":\"([^\"]+)\"");
    private static final Pattern FIELD = Pattern.compile("[{,]\"([\\w-]+)\":(\"[^\"]*\"|\\[[^]{]*]|\\[|-?\\d+)");

    /** Fields whose values are part of the format. */
    private static final Set<String> ENUMERATED =
            Set.of("recording version", "lane type", "fault planes", "fault plane");

    private TimelineFields() {}

    static JsonFields current() {
        JsonFields fields = new JsonFields();
        for (String line : (failover() + everyEventKind()).lines().toList()) {
            String kind = KIND.matcher(line).results().findFirst().orElseThrow().group(1);
            for (Matcher field = FIELD.matcher(line); field.find(); ) {
                String name = kind + " " + field.group(1);
                if (!field.group(1).equals("kind")) {
                    fields.add(name, ENUMERATED.contains(name) ? field.group(2) : type(field.group(2)));
                }
            }
        }
        return fields;
    }

    private static String type(String value) {
        return switch (value.charAt(0)) {
            case '"' -> "string";
            case '[' -> "array";
            default -> "number";
        };
    }

    private static String failover() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(1))
                .startStepped(1)) {
            Fault partition = cluster.network().partition(cluster.node(0), cluster.clientView("application"));
            cluster.clock().advance(Duration.ofMillis(100));
            partition.close();
            ClusterNode master = cluster.masterOf("key");
            cluster.network().isolate(master);
            cluster.clock().advance(Duration.ofSeconds(10));
            return cluster.timeline().jsonLines();
        }
    }

    private static String everyEventKind() {
        TimelineRecorder recorder = new TimelineRecorder("events", null, () -> 0, () -> 0);
        TimelineLane lane = recorder.lane("node-1", TimelineLane.Type.NODE);
        TimelineLane other = recorder.lane("application", TimelineLane.Type.CLIENT);
        for (EventKind kind : EventKind.values()) {
            recorder.record(kind, lane, other, "text");
        }
        recorder.record(EventKind.OPERATION, lane, other, 0, 0, 1, "a lost write");
        return JsonLines.of(recorder.recording().withFailure(new TestFailure("test", "assertion", "report")));
    }
}
