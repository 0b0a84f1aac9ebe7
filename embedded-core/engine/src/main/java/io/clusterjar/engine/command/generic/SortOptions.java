package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.PatternSlot;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of {@code SORT}. A repeated option overrides the earlier one, except that GET accumulates. */
final class SortOptions {
    private static final int FIRST_ARG = 2;

    boolean descending;
    boolean alpha;
    /** True if BY has a constant pattern, which disables sorting. */
    boolean unsorted;
    /** Elements to skip. Can be negative. */
    long offset;
    /** Elements to return; negative for all. */
    long count = -1;
    /** The BY pattern, or null if elements are their own weights. */
    @Nullable
    SortPattern by;
    /** The GET patterns; empty to return the elements themselves. */
    final List<SortPattern> gets = new ArrayList<>(0);
    /** Argument index of the STORE key, or 0. */
    int storeArg;

    private SortOptions() {}

    /** Parses the options. STORE is a syntax error if {@code readOnly} is set. */
    static SortOptions parse(Call call, boolean readOnly) {
        SortOptions options = new SortOptions();
        Args args = call.args();
        int argIndex = FIRST_ARG;
        while (argIndex < args.count()) {
            argIndex = options.parseOption(call, argIndex, args.count() - argIndex - 1, readOnly);
        }
        return options;
    }

    /** Parses one option and returns the index of the next. */
    private int parseOption(Call call, int argIndex, int remaining, boolean readOnly) {
        Args args = call.args();
        if (args.is(argIndex, "asc")) {
            descending = false;
            return argIndex + 1;
        }
        if (args.is(argIndex, "desc")) {
            descending = true;
            return argIndex + 1;
        }
        if (args.is(argIndex, "alpha")) {
            alpha = true;
            return argIndex + 1;
        }
        if (args.is(argIndex, "limit") && remaining >= 2) {
            offset = NumericArgs.parseLong(args, argIndex + 1);
            count = NumericArgs.parseLong(args, argIndex + 2);
            return argIndex + 3;
        }
        if (args.is(argIndex, "store") && remaining >= 1 && !readOnly) {
            storeArg = argIndex + 1;
            return argIndex + 2;
        }
        if (args.is(argIndex, "by") && remaining >= 1) {
            setBy(call, args.copy(argIndex + 1));
            return argIndex + 2;
        }
        if (args.is(argIndex, "get") && remaining >= 1) {
            checkSlot(call, "GET", args.copy(argIndex + 1));
            if (!call.canReadAllKeys()) {
                throw new CommandError("ERR GET option of SORT denied due to insufficient ACL permissions.");
            }
            gets.add(new SortPattern(args.copy(argIndex + 1)));
            return argIndex + 2;
        }
        throw CommandError.syntax();
    }

    private void setBy(Call call, byte[] text) {
        SortPattern pattern = new SortPattern(text);
        by = pattern;
        if (pattern.isConstant()) {
            unsorted = true; // As in Redis, a later BY does not reset this.
            return;
        }
        checkSlot(call, "BY", text);
        if (!call.canReadAllKeys()) {
            throw new CommandError("ERR BY option of SORT denied due to insufficient ACL permissions.");
        }
    }

    /** In cluster mode, rejects a pattern unless it is known to stay in the slot of the sorted key. */
    private static void checkSlot(Call call, String option, byte[] pattern) {
        if (!call.clusterEnabled()) {
            return;
        }
        String denied = "ERR " + option + " option of SORT denied in Cluster mode";
        if (!call.profile().has(ClusterFeature.SORT_PATTERNS)) {
            throw new CommandError(denied + ".");
        }
        boolean element = pattern.length == 1 && pattern[0] == '#';
        if (!element && PatternSlot.of(pattern) != Slots.slotOf(call.args().copy(1))) {
            throw new CommandError(denied + " when keys formed by the pattern may be in different slots.");
        }
    }
}
