package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A non-empty list of disjoint slot ranges, in the order of the request. The set must not be modified. */
record SlotRanges(List<SlotSpan> spans, SlotSet set) {
    static final String INVALID_SLOT = "ERR Invalid or out of range slot";

    static SlotRanges of(List<SlotSpan> spans) {
        return new SlotRanges(List.copyOf(spans), SlotSet.of(spans.toArray(SlotSpan[]::new)));
    }

    /** Parses the remaining arguments as pairs of slots, with Redis' errors, and merges adjacent ranges. */
    static SlotRanges parsePairs(Args args, int from) {
        List<int[]> pairs = new ArrayList<>();
        for (int i = from; i + 1 < args.count(); i += 2) {
            pairs.add(new int[] {slot(args, i), slot(args, i + 1)});
        }
        pairs.sort(Comparator.comparingInt(pair -> pair[0])); // Redis reports the error of the lowest range
        SlotSet set = new SlotSet();
        for (int[] pair : pairs) {
            int first = pair[0];
            int last = pair[1];
            if (first > last) {
                throw new CommandError("ERR start slot number " + first + " is greater than end slot number " + last);
            }
            int repeated = set.next(first);
            if (repeated >= 0 && repeated <= last) {
                throw new CommandError("ERR Slot " + repeated + " specified multiple times");
            }
            set.set(first, last);
        }
        return new SlotRanges(set.ranges(), set);
    }

    static int slot(Args args, int argIndex) {
        return (int) NumericArgs.parseLong(args, argIndex, 0, Slots.COUNT - 1, INVALID_SLOT);
    }

    /** Parses the output of {@link #toString}. */
    static SlotRanges parse(String text) {
        List<SlotSpan> spans = new ArrayList<>();
        try {
            for (String range : text.split(" ", Slots.COUNT)) {
                int dash = range.indexOf('-');
                spans.add(new SlotSpan(
                        Integer.parseInt(range.substring(0, Math.max(dash, 0))),
                        Integer.parseInt(range.substring(dash + 1))));
            }
        } catch (IllegalArgumentException _) {
            throw new CommandError(INVALID_SLOT);
        }
        return of(spans);
    }

    /** Returns the first slot that is also in {@code other}, or -1. */
    int firstCommon(SlotSet other) {
        for (SlotSpan span : spans) {
            int slot = other.next(span.first());
            if (slot >= 0 && slot <= span.last()) {
                return slot;
            }
        }
        return -1;
    }

    boolean overlaps(SlotRanges other) {
        return firstCommon(other.set) >= 0;
    }

    /** Returns a text such as {@code 7-7 20-33}. */
    @Override
    public String toString() {
        return spans.stream().map(span -> span.first() + "-" + span.last()).collect(Collectors.joining(" "));
    }
}
