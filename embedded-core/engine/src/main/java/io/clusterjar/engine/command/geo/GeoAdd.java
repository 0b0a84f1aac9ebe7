package io.clusterjar.engine.command.geo;

import static io.clusterjar.engine.util.Bytes.decimal;
import static io.clusterjar.engine.util.Bytes.latin1;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Encodings;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.SortedSetValue;

/**
 * {@code GEOADD key [NX | XX] [CH] longitude latitude member [...]}. Executed and propagated as a {@code ZADD} with
 * 52-bit geohash scores.
 */
final class GeoAdd {
    private final Call call;
    private final Args args;
    private boolean onlyNew;
    private boolean onlyExisting;
    private boolean countChanged;
    private int first = 2;
    private int added;
    private int updated;

    private GeoAdd(Call call) {
        this.call = call;
        args = call.args();
    }

    static CallOutcome run(Call call) {
        GeoAdd add = new GeoAdd(call);
        add.parseOptions();
        return add.add(add.scores());
    }

    private void parseOptions() {
        for (; first < args.count(); first++) {
            if (args.is(first, "nx")) {
                onlyNew = true;
            } else if (args.is(first, "xx")) {
                onlyExisting = true;
            } else if (args.is(first, "ch")) {
                countChanged = true;
            } else {
                break;
            }
        }
        if (first == args.count() || (args.count() - first) % 3 != 0 || (onlyNew && onlyExisting)) {
            throw CommandError.syntax();
        }
    }

    private long[] scores() {
        long[] scores = new long[(args.count() - first) / 3];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = GeoCell.of(GeoPoint.parse(args, first + 3 * i), GeoCell.MAX_STEP)
                    .bits();
        }
        return scores;
    }

    private CallOutcome add(long[] scores) {
        SortedSetValue set = call.write(1, SortedSetValue.class);
        boolean created = set == null;
        if (set == null) {
            if (onlyExisting) {
                return call.reply().integer(0);
            }
            set = new SortedSetValue();
            call.put(1, set, false);
        }
        EncodingLimits limits = Encodings.limits(call.config());
        set.beforeGrow(scores.length, Encodings.decisiveMemberLength(call, created, first + 2, 3), limits);
        for (int i = 0; i < scores.length; i++) {
            addOne(set, first + 3 * i + 2, scores[i], limits);
        }
        if (added + updated > 0) {
            call.changed(1, KeyEvent.ZSET, "zadd");
            call.dirty(added + updated - 1L);
            call.propagateAs(asZadd(scores));
        }
        return call.reply().integer(countChanged ? added + updated : added);
    }

    private void addOne(SortedSetValue set, int argIndex, long score, EncodingLimits limits) {
        byte[] buffer = args.buffer();
        int offset = args.offset(argIndex);
        int length = args.length(argIndex);
        double old = set.score(buffer, offset, length);
        boolean isNew = Double.isNaN(old);
        if (score == old || (isNew ? onlyExisting : onlyNew)) {
            return;
        }
        if (isNew) {
            added++;
        } else {
            updated++;
        }
        set.put(buffer, offset, length, (double) score, limits);
    }

    private byte[][] asZadd(long[] scores) {
        byte[][] argv = new byte[first + 2 * scores.length][];
        argv[0] = latin1(call.has(KeyFeature.UPPER_CASE_ZADD) ? "ZADD" : "zadd");
        for (int argIndex = 1; argIndex < first; argIndex++) {
            argv[argIndex] = args.copy(argIndex);
        }
        for (int i = 0; i < scores.length; i++) {
            argv[first + 2 * i] = decimal(scores[i]);
            argv[first + 2 * i + 1] = args.copy(first + 3 * i + 2);
        }
        return argv;
    }
}
