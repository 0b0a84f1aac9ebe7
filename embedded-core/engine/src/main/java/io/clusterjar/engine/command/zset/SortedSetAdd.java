package io.clusterjar.engine.command.zset;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.SortedSetValue;

/** {@code ZADD key [NX | XX] [GT | LT] [CH] [INCR] score member [score member ...]} and {@code ZINCRBY}. */
final class SortedSetAdd {
    private final Call call;
    private final Args args;
    private boolean onlyNew;
    private boolean onlyExisting;
    private boolean onlyGreater;
    private boolean onlyLess;
    private boolean countChanged;
    private boolean increment;
    private int added;
    private int updated;

    private SortedSetAdd(Call call, boolean increment) {
        this.call = call;
        this.args = call.args();
        this.increment = increment;
    }

    static CallOutcome zadd(Call call) {
        return new SortedSetAdd(call, false).run();
    }

    static CallOutcome zincrby(Call call) {
        return new SortedSetAdd(call, true).run();
    }

    private CallOutcome run() {
        int first = parseOptions();
        int remaining = args.count() - first;
        if (remaining == 0 || remaining % 2 != 0) {
            throw CommandError.syntax();
        }
        checkOptions(remaining / 2);
        double[] scores = new double[remaining / 2];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = NumericArgs.parseScore(call, first + 2 * i, "ERR value is not a valid float");
        }
        SortedSetValue set = call.write(1, SortedSetValue.class);
        boolean created = set == null;
        if (set == null) {
            if (onlyExisting) {
                return increment ? call.reply().nullBulk() : call.reply().integer(0);
            }
            set = new SortedSetValue();
        }
        return add(set, created, scores, first);
    }

    private int parseOptions() {
        int argIndex = 2;
        for (; argIndex < args.count(); argIndex++) {
            if (args.is(argIndex, "nx")) {
                onlyNew = true;
            } else if (args.is(argIndex, "xx")) {
                onlyExisting = true;
            } else if (args.is(argIndex, "gt")) {
                onlyGreater = true;
            } else if (args.is(argIndex, "lt")) {
                onlyLess = true;
            } else if (args.is(argIndex, "ch")) {
                countChanged = true;
            } else if (args.is(argIndex, "incr")) {
                increment = true;
            } else {
                return argIndex;
            }
        }
        return argIndex;
    }

    private void checkOptions(int pairs) {
        if (onlyNew && onlyExisting) {
            throw new CommandError("ERR XX and NX options at the same time are not compatible");
        }
        if ((onlyGreater && onlyNew) || (onlyLess && onlyNew) || (onlyGreater && onlyLess)) {
            throw new CommandError("ERR GT, LT, and/or NX options at the same time are not compatible");
        }
        if (increment && pairs > 1) {
            throw new CommandError("ERR INCR option supports a single increment-element pair");
        }
    }

    private CallOutcome add(SortedSetValue set, boolean created, double[] scores, int first) {
        EncodingLimits limits = Encodings.limits(call.config());
        set.beforeGrow(scores.length, Encodings.decisiveMemberLength(call, created, first + 1, 2), limits);
        double last = Double.NaN;
        for (int i = 0; i < scores.length; i++) {
            last = addOne(set, first + 2 * i + 1, scores[i], limits);
        }
        if (created) {
            call.put(1, set, false);
        }
        if (added + updated > 0) {
            call.changed(1, KeyEvent.ZSET, increment ? "zincr" : "zadd");
            call.dirty(added + updated - 1);
        }
        if (!increment) {
            return call.reply().integer(countChanged ? added + updated : added);
        }
        return Double.isNaN(last) ? call.reply().nullBulk() : call.reply().dbl(last);
    }

    /** Adds or updates a member. Returns its new score, or NaN if an option prevented the change. */
    private double addOne(SortedSetValue set, int argIndex, double given, EncodingLimits limits) {
        byte[] buffer = args.buffer();
        int offset = args.offset(argIndex);
        int length = args.length(argIndex);
        double old = set.score(buffer, offset, length);
        boolean isNew = Double.isNaN(old);
        if (isNew ? onlyExisting : onlyNew) {
            return Double.NaN;
        }
        double score = given;
        if (!isNew) {
            if (increment) {
                score += old;
                if (Double.isNaN(score)) {
                    throw new CommandError("ERR resulting score is not a number (NaN)");
                }
            }
            if ((onlyLess && score >= old) || (onlyGreater && score <= old)) {
                return Double.NaN;
            }
            if (score == old) {
                return score;
            }
            updated++;
            set.put(buffer, offset, length, score, limits);
        } else {
            added++;
            set.add(buffer, offset, length, score, limits);
        }
        return score;
    }
}
