package io.clusterjar.engine.admin;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** The options of {@code HOTKEYS START}. Not modified after construction. */
final class HotKeysOptions {
    static final int SLOTS = 16384;

    private static final int MAX_COUNT = 64;
    private static final int MAX_SECONDS = 1_000_000;

    boolean cpu;
    boolean net;
    long count = 10;
    /** Zero if only {@code HOTKEYS STOP} ends the measurement. */
    long durationMs;

    long sampleRatio = 1;

    @Nullable
    BitSet slots;

    /** Parses a request. {@code servedSlots} is null unless the node is in cluster mode. */
    HotKeysOptions(Args args, @Nullable BitSet servedSlots) {
        for (int at = parseMetrics(args); at < args.count(); at += 2) {
            if (at + 1 == args.count()) {
                throw CommandError.syntax();
            } else if (args.is(at, "count")) {
                count = NumericArgs.parseLong(
                        args, at + 1, 1, MAX_COUNT, "ERR COUNT must be between 1 and " + MAX_COUNT);
            } else if (args.is(at, "duration")) {
                durationMs = 1000
                        * NumericArgs.parseLong(
                                args, at + 1, 1, MAX_SECONDS, "ERR DURATION must be between 1 and " + MAX_SECONDS);
            } else if (args.is(at, "sample")) {
                sampleRatio =
                        NumericArgs.parseLong(args, at + 1, 1, Integer.MAX_VALUE, "ERR SAMPLE ratio must be positive");
            } else if (args.is(at, "slots")) {
                at += parseSlots(args, at + 1, servedSlots);
            } else {
                throw CommandError.syntax();
            }
        }
    }

    /** Returns the index after the metrics. Unknown metrics are ignored if a known one is present. */
    private int parseMetrics(Args args) {
        if (args.count() < 4 || !args.is(2, "metrics")) {
            throw new CommandError("ERR METRICS parameter is required");
        }
        int end = 4 + (int) NumericArgs.parseLong(args, 3, 1, 2, "ERR METRICS count must be > 0 and <= 2");
        if (end > args.count()) {
            throw new CommandError("ERR METRICS count does not match number of metric types provided");
        }
        for (int at = 4; at < end; at++) {
            if ((cpu && args.is(at, "cpu")) || (net && args.is(at, "net"))) {
                throw new CommandError("ERR METRICS " + (cpu ? "CPU" : "NET") + " defined more than once!");
            }
            cpu |= args.is(at, "cpu");
            net |= args.is(at, "net");
        }
        if (!cpu && !net) {
            throw new CommandError("ERR METRICS no valid metrics passed. Supported: CPU|NET");
        }
        return end;
    }

    /** Parses a count and that many slots, and returns the count. */
    private int parseSlots(Args args, int first, @Nullable BitSet servedSlots) {
        if (servedSlots == null) {
            throw new CommandError("ERR SLOTS parameter cannot be used in non-cluster mode");
        } else if (slots != null) {
            throw new CommandError("ERR SLOTS parameter already specified");
        }
        int listed =
                (int) NumericArgs.parseLong(args, first, 1, SLOTS, "ERR SLOTS count must be between 1 and " + SLOTS);
        if (first + listed >= args.count()) {
            throw new CommandError("ERR not enough slot numbers provided");
        }
        BitSet selected = new BitSet();
        for (int at = first + 1; at <= first + listed; at++) {
            int slot = (int) NumericArgs.parseLong(args, at, 0, SLOTS - 1, "ERR Invalid or out of range slot");
            if (!servedSlots.get(slot)) {
                throw new CommandError("ERR slot " + slot + " not handled by this node");
            } else if (selected.get(slot)) {
                throw new CommandError("ERR duplicate slot number");
            }
            selected.set(slot);
        }
        slots = selected;
        return listed;
    }
}
