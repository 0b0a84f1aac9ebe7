package io.clusterjar.internal.simulation.app;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The calls just before and after each fault of a run that has only a few. Used only by the thread that has control. */
public final class FaultWindows {
    private static final int MAX_FAULTS = 4;
    private static final int LINES_BEFORE = 6;
    private static final int LINES_AFTER = 14;

    /** Lists, because hash codes would draw on the identity hashes of the application. */
    private final List<RecentCalls.Line> lines = new ArrayList<>();

    /** The lines after which calls were left out. */
    private final List<RecentCalls.Line> gaps = new ArrayList<>();

    private final List<RecentCalls.Line> starts = new ArrayList<>();

    private int faults;
    private int remaining;
    private @Nullable String requestFault;

    /** A line of the report. A short one prefers those with a small distance, which follow a fault directly. */
    public record Ranked(String text, int distance) {}

    FaultWindows() {}

    /** Delays the window of a request fault until a call fails, because the fault may wait long for its request. */
    void onRequestFault(String fault) {
        requestFault = fault;
    }

    Optional<String> takeRequestFault() {
        Optional<String> fault = Optional.ofNullable(requestFault);
        requestFault = null;
        return fault;
    }

    void open(RecentCalls.Line fault, List<RecentCalls.Line> recent) {
        if (++faults <= MAX_FAULTS) {
            recent.subList(Math.max(0, recent.size() - LINES_BEFORE), recent.size())
                    .forEach(this::addOnce);
            lines.add(fault);
            starts.add(fault);
            remaining = LINES_AFTER;
        }
    }

    void add(RecentCalls.Line line) {
        if (remaining > 0 && addOnce(line) && --remaining == 0) {
            gaps.add(line);
        }
    }

    private boolean addOnce(RecentCalls.Line line) {
        return !lines.contains(line) && lines.add(line);
    }

    List<Ranked> describe() {
        if (faults > MAX_FAULTS || lines.size() == faults) {
            return List.of();
        }
        List<RecentCalls.Line> sorted = new ArrayList<>(lines);
        sorted.sort(Comparator.comparingLong(RecentCalls.Line::atNs));
        List<Ranked> out = new ArrayList<>();
        for (int i = 0; i < sorted.size(); i++) {
            int distance = Integer.MAX_VALUE;
            for (RecentCalls.Line start : starts) {
                int offset = i - sorted.indexOf(start);
                distance = Math.min(distance, offset < 0 ? -2 * offset : offset == 0 ? LINES_AFTER : offset);
            }
            out.add(new Ranked(sorted.get(i).describe(), distance));
            if (gaps.contains(sorted.get(i))) {
                out.add(new Ranked("...", Integer.MAX_VALUE));
            }
        }
        return out;
    }
}
