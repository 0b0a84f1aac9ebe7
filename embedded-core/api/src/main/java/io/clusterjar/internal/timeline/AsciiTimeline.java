package io.clusterjar.internal.timeline;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Renders a recording as text. Each line has the time, one column per node ({@code M} master, {@code r} replica,
 * {@code z} paused, {@code .} down, {@code -} unknown), the numbers of the active faults and the event. Equal events of
 * several nodes within a second share a line.
 *
 * <pre>
 *               1 2 3 4 5 6
 *  00:02.000    M M M r r r 1    fault 1 begins: isolate node-2
 *  00:18.120    M M M r r r 1    node-1 node-3: suspects node-2
 * </pre>
 */
public final class AsciiTimeline {
    /** Only this many of the latest lines are shown. */
    public static final int MAX_LINES = 80;

    public static final int MIN_WIDTH = 40;

    private static final int MAX_COLUMNS = 64;
    private static final int MAX_SPACED_COLUMNS = 24;
    private static final int MAX_FAULT_COLUMNS = 4;
    private static final int MAX_NAMES = 6;
    private static final long MERGE_NS = 1_000_000_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Recording recording;
    private final int width;
    private final Map<TimelineLane, LaneState> states = new LinkedHashMap<>();
    private final Set<TimelineLane> known = new LinkedHashSet<>();
    private final Set<Long> faults = new LinkedHashSet<>();
    private final Map<Long, Long> faultIds = new HashMap<>();
    private final List<Row> rows = new ArrayList<>();
    private final Map<RowKey, Row> open = new LinkedHashMap<>();
    private final Map<TimelineLane, Row> lastOperation = new LinkedHashMap<>();

    /** Events with equal keys are merged into one line. */
    private record RowKey(EventKind kind, @Nullable TimelineLane other, long a, String text) {}

    /** Above this number of nodes, suspicions of different nodes share a line. */
    private static final int MAX_OTHERS = 12;

    private static final class Row {
        final RecordedEvent first;
        final Set<TimelineLane> lanes = new LinkedHashSet<>();
        final String columns;
        int repeatCount;
        final Set<TimelineLane> others = new LinkedHashSet<>();

        Row(RecordedEvent first, String columns) {
            this.first = first;
            this.columns = columns;
        }
    }

    private AsciiTimeline(Recording recording, int width) {
        this.recording = recording;
        this.width = width;
        recording.faults().forEach(fault -> faultIds.put(fault.number(), fault.id()));
        for (TimelineLane lane : recording.lanes()) {
            if (lane.type() == TimelineLane.Type.NODE) {
                states.put(lane, new LaneState());
            }
        }
    }

    /** Renders the recording in at most {@code width} columns, which must be at least {@value #MIN_WIDTH}. */
    public static String of(Recording recording, int width) {
        if (width < MIN_WIDTH) {
            throw new IllegalArgumentException("width=" + width + " must be at least " + MIN_WIDTH);
        }
        AsciiTimeline timeline = new AsciiTimeline(recording, width);
        recording.events().forEach(timeline::event);
        return timeline.text();
    }

    private void event(RecordedEvent event) {
        TimelineLane lane = event.lane();
        LaneState state = lane == null ? null : states.get(lane);
        if (state != null) {
            state.apply(event);
        }
        if (event.kind() == EventKind.FAULT_BEGUN) {
            faults.add(event.a());
        } else if (event.kind() == EventKind.FAULT_ENDED) {
            faults.remove(event.a());
        }
        if (isShown(event)) {
            show(event);
        }
    }

    private boolean isShown(RecordedEvent event) {
        return switch (event.kind()) {
            case RUNNING, SLOTS, EPOCH, SLOTS_SEEN, REPLICA_OF, MESSAGE, DROP -> false;
            case ROLE -> event.lane() != null && !known.add(event.lane());
            case OPERATION -> isFailedOperation(event);
            case VOTE_REFUSED -> !event.text().equals("NOT_A_VOTER");
            default -> true;
        };
    }

    /** Hides successful operations. The next failure after one starts a new line. */
    private boolean isFailedOperation(RecordedEvent operation) {
        boolean failed = operation.b() != 0;
        if (!failed && operation.lane() != null) {
            lastOperation.remove(operation.lane());
        }
        return failed;
    }

    private void show(RecordedEvent event) {
        boolean standalone = event.kind().group() == EventKind.Group.FAULT
                || event.kind() == EventKind.NOTE
                || event.kind() == EventKind.REQUEST;
        boolean anyMaster = event.kind().group() == EventKind.Group.REPLICATION;
        if (event.kind() == EventKind.OPERATION && countRepeat(event)) {
            return;
        }
        String text = event.kind() == EventKind.STARTED ? "" : event.text();
        boolean manyOthers = hasTargetNode(event.kind()) && states.size() > MAX_OTHERS;
        RowKey key = new RowKey(event.kind(), anyMaster || manyOthers ? null : event.other(), mergeNumber(event), text);
        Row row = standalone ? null : open.get(key);
        if (row == null || event.atNs() - row.first.atNs() > MERGE_NS || isRecurrence(event, row)) {
            row = sameSubject(event);
        }
        if (row == null) {
            row = new Row(event, columns());
            rows.add(row);
            open.put(key, row);
            if (event.kind() == EventKind.OPERATION && event.lane() != null) {
                lastOperation.put(event.lane(), row);
            }
        }
        if (event.other() != null) {
            row.others.add(event.other());
        }
        if (event.lane() != null) {
            row.lanes.add(event.lane());
        }
    }

    /** Returns the number that must be equal for events to share a line. */
    private static long mergeNumber(RecordedEvent event) {
        return switch (event.kind()) {
            case ROLE -> event.a() == 1 ? event.b() : -1;
            case STATE,
                    FAIL,
                    ELECTION_SCHEDULED,
                    ELECTION_ASKED,
                    VOTE_GRANTED,
                    VOTE_REFUSED,
                    ELECTED,
                    LINK_UP,
                    CLOCK_SKEWED,
                    CLOCK_ADVANCED -> event.a();
            default -> 0;
        };
    }

    /** Returns true if the row already contains the node, whose state must therefore have changed in between. */
    private static boolean isRecurrence(RecordedEvent event, Row row) {
        return switch (event.kind().group()) {
            case LIFE, STATE, REPLICATION, CLOCK -> row.lanes.contains(event.lane());
            default -> false;
        };
    }

    /** Counts a repeat of the client's previous outcome instead of adding a line. */
    private boolean countRepeat(RecordedEvent event) {
        Row last = event.lane() == null ? null : lastOperation.get(event.lane());
        if (last == null || last.first.b() != event.b() || !outcome(last.first).equals(outcome(event))) {
            return false;
        }
        last.repeatCount++;
        return true;
    }

    private static String outcome(RecordedEvent operation) {
        String text = operation.text();
        return text.substring(text.indexOf(" -> ") + 1);
    }

    /** Returns the last row if it has the same kind and lane and differs only in the target node. */
    private @Nullable Row sameSubject(RecordedEvent event) {
        if (!hasTargetNode(event.kind()) || rows.isEmpty()) {
            return null;
        }
        Row last = rows.getLast();
        boolean same = last.first.kind() == event.kind()
                && last.lanes.equals(event.lane() == null ? Set.of() : Set.of(event.lane()))
                && event.atNs() - last.first.atNs() <= MERGE_NS;
        return same ? last : null;
    }

    private static boolean hasTargetNode(EventKind kind) {
        return kind == EventKind.SUSPECTED || kind == EventKind.RECOVERED;
    }

    private String columns() {
        if (states.size() > MAX_COLUMNS) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        String space = states.size() <= MAX_SPACED_COLUMNS ? " " : "";
        states.values().forEach(state -> text.append(state.letter()).append(space));
        text.append(' ');
        int shown = 0;
        for (long fault : faults) {
            if (shown++ < MAX_FAULT_COLUMNS) {
                text.append(shown == MAX_FAULT_COLUMNS && faults.size() > shown ? "+" : digit(fault));
            }
        }
        while (shown++ < MAX_FAULT_COLUMNS) {
            text.append(' ');
        }
        return text.toString();
    }

    /** Returns the last digit of the fault's ID, or an asterisk if it has none. */
    private String digit(long fault) {
        long id = faultIds.getOrDefault(fault, 0L);
        return id == 0 ? "*" : Long.toString(id % 10);
    }

    /** Names a network fault by the ID with which it can be healed, and shortens its description. */
    private String describe(RecordedEvent event) {
        if (event.kind() != EventKind.FAULT_BEGUN && event.kind() != EventKind.FAULT_ENDED) {
            return EventFormatter.describe(event);
        }
        long id = faultIds.getOrDefault(event.a(), 0L);
        return (id == 0 ? "network outage" : "fault " + id)
                + (event.kind() == EventKind.FAULT_BEGUN ? " begins: " : " ends, " + event.b() + " packets blocked: ")
                + event.text();
    }

    private String text() {
        StringBuilder out = new StringBuilder();
        String seed = recording.seed() == null ? "" : ", seed " + recording.seed();
        line(out, "timeline of " + recording.name() + seed + ", duration " + time(recording.endedNs()));
        if (states.size() <= MAX_COLUMNS) {
            header(out);
        }
        int from = Math.max(0, rows.size() - MAX_LINES);
        long earlier = recording.evicted() + from;
        if (earlier > 0) {
            line(out, "  ... " + earlier + " earlier events");
        }
        for (Row row : rows.subList(from, rows.size())) {
            line(out, String.format("%10s  %s %s", time(row.first.atNs()), row.columns, describe(row)));
        }
        return out.toString();
    }

    /** Writes the number at the end of each node's name vertically. */
    private void header(StringBuilder out) {
        List<String> numbers = states.keySet().stream()
                .map(lane -> lane.name().replaceAll("^.*?(\\d{0,3})$", "$1"))
                .toList();
        int digits = numbers.stream().mapToInt(String::length).max().orElse(0);
        String space = states.size() <= MAX_SPACED_COLUMNS ? " " : "";
        for (int row = 0; row < digits; row++) {
            StringBuilder text = new StringBuilder(" ".repeat(12));
            for (String number : numbers) {
                int at = row - (digits - number.length());
                text.append(at < 0 ? ' ' : number.charAt(at)).append(space);
            }
            line(out, text.toString());
        }
    }

    private void line(StringBuilder out, String line) {
        String text = line.replace('\n', ' ').stripTrailing();
        out.append(text.length() <= width ? text : text.substring(0, width - 3) + "...")
                .append('\n');
    }

    private String describe(Row row) {
        String description = describe(row.first);
        if (row.others.size() > 1) {
            description = switch (row.first.kind()) {
                case LINK_UP -> row.first.a() == 1 ? "full sync from their masters" : "in sync with their masters";
                case LINK_DOWN -> "lose the links to their masters";
                case SUSPECTED -> "suspects " + names(row.others);
                case RECOVERED -> "marks " + names(row.others) + " as reachable";
                default -> description;
            };
        }
        if (row.first.kind() == EventKind.STARTED && row.lanes.size() > 1) {
            description = "started";
        }
        String repeatCount = row.repeatCount > 0 ? ", and " + row.repeatCount + " more" : "";
        return (row.lanes.isEmpty() ? description : names(row.lanes) + ": " + description) + repeatCount;
    }

    private static String names(Set<TimelineLane> lanes) {
        List<String> names = lanes.stream().map(TimelineLane::name).toList();
        return names.size() <= MAX_NAMES
                ? String.join(" ", names)
                : String.join(" ", names.subList(0, MAX_NAMES - 1)) + " and " + (names.size() - MAX_NAMES + 1)
                        + " more";
    }

    private static String time(long ns) {
        long ms = ns / NANOS_PER_MILLI;
        String hours = ms >= 3_600_000 ? ms / 3_600_000 + ":" : "";
        return hours + String.format(Locale.ROOT, "%02d:%02d.%03d", ms / 60_000 % 60, ms / 1000 % 60, ms % 1000);
    }
}
