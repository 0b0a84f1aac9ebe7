package io.clusterjar.command.generic;

import io.clusterjar.command.Call;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.Words;
import io.clusterjar.protocol.Args;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The options of {@code SORT}. A repeated option overrides the earlier one, except that GET accumulates. */
final class SortOptions {
    private static final int FIRST_WORD = 2;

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
    int storeWord;

    private SortOptions() {}

    /** Parses the options. STORE is a syntax error if {@code readOnly} is set. */
    static SortOptions read(Call call, boolean readOnly) {
        SortOptions options = new SortOptions();
        Args args = call.args();
        int word = FIRST_WORD;
        while (word < args.count()) {
            word = options.readOne(call, word, args.count() - word - 1, readOnly);
        }
        return options;
    }

    /** Parses one option and returns the index of the next. */
    private int readOne(Call call, int word, int left, boolean readOnly) {
        Args args = call.args();
        if (args.is(word, "asc")) {
            descending = false;
            return word + 1;
        }
        if (args.is(word, "desc")) {
            descending = true;
            return word + 1;
        }
        if (args.is(word, "alpha")) {
            alpha = true;
            return word + 1;
        }
        if (args.is(word, "limit") && left >= 2) {
            offset = Words.integer(args, word + 1);
            count = Words.integer(args, word + 2);
            return word + 3;
        }
        if (args.is(word, "store") && left >= 1 && !readOnly) {
            storeWord = word + 1;
            return word + 2;
        }
        if (args.is(word, "by") && left >= 1) {
            by(call, new SortPattern(args.copy(word + 1)));
            return word + 2;
        }
        if (args.is(word, "get") && left >= 1) {
            if (call.clusterEnabled()) {
                throw new CommandError("ERR GET option of SORT denied in Cluster mode.");
            } else if (!call.mayReadAnyKey()) {
                throw new CommandError("ERR GET option of SORT denied due to insufficient ACL permissions.");
            }
            gets.add(new SortPattern(args.copy(word + 1)));
            return word + 2;
        }
        throw CommandError.syntax();
    }

    private void by(Call call, SortPattern pattern) {
        by = pattern;
        if (pattern.isConstant()) {
            unsorted = true; // As in Redis, a later BY does not reset this.
        } else if (call.clusterEnabled()) {
            throw new CommandError("ERR BY option of SORT denied in Cluster mode.");
        } else if (!call.mayReadAnyKey()) {
            throw new CommandError("ERR BY option of SORT denied due to insufficient ACL permissions.");
        }
    }
}
