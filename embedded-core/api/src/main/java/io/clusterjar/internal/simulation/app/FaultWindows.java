package io.clusterjar.internal.simulation.app;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls just before and after each fault of a run that has only a few. Used only by the thread that has control. */
final class FaultWindows {
    private static final int MAX_FAULTS = 4;
    private static final int LINES_BEFORE = 6;
    private static final int LINES_AFTER = 14;

    /** Lists, because hash codes would draw on the identity hashes of the application. */
    private final List<RecentCalls.Line> lines = new ArrayList<>();

    /** The lines after which calls were left out. */
    private final List<RecentCalls.Line> gaps = new ArrayList<>();

    private int faults;
    private int remaining;
    private @Nullable String requestFault;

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

    List<String> describe() {
        if (faults > MAX_FAULTS || lines.size() == faults) {
            return List.of();
        }
        return lines.stream()
                .sorted(Comparator.comparingLong(RecentCalls.Line::atNs))
                .flatMap(line -> gaps.contains(line) ? Stream.of(line.describe(), "...") : Stream.of(line.describe()))
                .toList();
    }
}
