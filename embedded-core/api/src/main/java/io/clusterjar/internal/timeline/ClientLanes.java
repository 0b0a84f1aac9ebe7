package io.clusterjar.internal.timeline;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds recorded requests and lost writes to a recording, in a lane per client. */
public final class ClientLanes {
    /** Further clients share one lane. */
    static final int MAX_LANES = 32;

    private static final String OTHERS = "other clients";

    private final Recording recording;
    private final Map<String, TimelineLane> lanes = new LinkedHashMap<>();
    private final Set<TimelineLane> lanesWithRequests = new HashSet<>();
    private final List<RecordedEvent> added = new ArrayList<>();
    /** The times at which lost writes were acknowledged, by {@link Keys#stem} and number. */
    private final Map<String, NavigableMap<Long, NavigableSet<Long>>> lostAtNs = new HashMap<>();

    /**
     * The keys that an event names, such as {@code SET order:7} or the range {@code SET order:1..10}.
     *
     * @param stem the lane, the command, and the key without its number
     * @param first the number at the end of the first key, or -1 if it has none
     */
    private record Keys(String stem, long first, long last) {
        private static final String NUMBER = "(0|[1-9]\\d{0,17})";
        private static final Pattern TEXT =
                Pattern.compile("([^ ]* [^ ]*?)(?:" + NUMBER + "(?:\\.\\." + NUMBER + ")?)?(?= |$)");

        static Keys of(RecordedEvent event) {
            Matcher text = TEXT.matcher(event.text());
            if (!text.lookingAt()) {
                return new Keys(event.laneName() + "\n" + event.text(), -1, -1);
            }
            long first = text.group(2) == null ? -1 : Long.parseLong(text.group(2));
            long last = text.group(3) == null ? first : Long.parseLong(text.group(3));
            return new Keys(event.laneName() + "\n" + text.group(1), first, Math.max(first, last));
        }
    }

    /** The outcomes of {@link EventKind#OPERATION}, in the order of their numbers. */
    public enum Outcome {
        SUCCEEDED,
        REFUSED,
        UNKNOWN
    }

    public ClientLanes(Recording recording) {
        this.recording = recording;
        recording.lanes().forEach(lane -> lanes.put(lane.name(), lane));
        for (RecordedEvent event : recording.events()) {
            if (event.kind() == EventKind.OPERATION || event.kind() == EventKind.REQUEST) {
                lanesWithRequests.add(event.lane());
            }
        }
    }

    /** Adds a request, unless the client's lane already has operations from a journal or from the test. */
    public void addRequest(long atNs, String client, String node, String text, Outcome outcome) {
        TimelineLane lane = client(client);
        if (!lanesWithRequests.contains(lane)) {
            added.add(new RecordedEvent(
                    0, atNs, EventKind.OPERATION, lane, node(node), atNs, outcome.ordinal(), 0, text));
        }
    }

    public void addLostWrite(long acknowledgedNs, String client, String node, String text, long discardedNs) {
        RecordedEvent write = new RecordedEvent(
                0, acknowledgedNs, EventKind.LOST_WRITE, client(client), node(node), discardedNs, 0, 0, text);
        added.add(write);
        Keys key = Keys.of(write);
        lostAtNs.computeIfAbsent(key.stem(), _ -> new TreeMap<>())
                .computeIfAbsent(key.first(), _ -> new TreeSet<>())
                .add(acknowledgedNs);
    }

    private TimelineLane node(String name) {
        return lanes.computeIfAbsent(name, _ -> new TimelineLane(name, TimelineLane.Type.NODE));
    }

    private TimelineLane client(String name) {
        TimelineLane lane = lanes.get(name);
        if (lane != null) {
            return lane.type() == TimelineLane.Type.NODE ? client(name + " (client)") : lane;
        }
        String laneName = lanes.size() - recording.lanes().size() < MAX_LANES ? name : OTHERS;
        return lanes.computeIfAbsent(laneName, _ -> new TimelineLane(laneName, TimelineLane.Type.CLIENT));
    }

    /**
     * Returns the extended recording.
     *
     * @param evictedRequests the number of earlier requests that are no longer available
     */
    public Recording recording(long evictedRequests) {
        List<RecordedEvent> events = new ArrayList<>(recording.events());
        events.addAll(added);
        // A violation follows the requests of the same instant, which may have caused it.
        events.sort(Comparator.comparingLong(RecordedEvent::atNs)
                .thenComparing(event -> event.kind() == EventKind.VIOLATION));
        markLostOperations(events);
        return new Recording(
                recording.name(),
                recording.seed(),
                recording.startedMs(),
                recording.endedNs(),
                recording.evicted() + evictedRequests,
                List.copyOf(lanes.values()),
                events,
                recording.faults(),
                recording.nodeFaults(),
                recording.packets(),
                recording.failure());
    }

    private void markLostOperations(List<RecordedEvent> events) {
        Map<String, Long> previousNs = new HashMap<>();
        for (int i = 0; i < events.size() && !lostAtNs.isEmpty(); i++) {
            RecordedEvent event = events.get(i);
            if (event.kind() != EventKind.OPERATION) {
                continue;
            }
            // A client may also record an operation after its requests.
            long sinceNs = Math.min(event.a(), previousNs.getOrDefault(event.laneName(), -1L) + 1);
            previousNs.put(event.laneName(), event.atNs());
            if (event.b() == Outcome.SUCCEEDED.ordinal() && isLostSince(event, sinceNs)) {
                events.set(i, event.asLostOperation());
            }
        }
    }

    private boolean isLostSince(RecordedEvent operation, long sinceNs) {
        Keys keys = Keys.of(operation);
        return lostAtNs
                .getOrDefault(keys.stem(), Collections.emptyNavigableMap())
                .subMap(keys.first(), true, keys.last(), true)
                .values()
                .stream()
                .map(times -> times.floor(operation.atNs()))
                .anyMatch(latestNs -> latestNs != null && latestNs >= sinceNs);
    }
}
