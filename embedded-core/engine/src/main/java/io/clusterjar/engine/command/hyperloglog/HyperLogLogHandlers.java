package io.clusterjar.engine.command.hyperloglog;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.protocol.Args;
import org.jspecify.annotations.Nullable;

/** {@code PFADD}, {@code PFCOUNT} and {@code PFMERGE}. */
final class HyperLogLogHandlers {
    private static final String EVENT = "pfadd";

    private HyperLogLogHandlers() {}

    static CallOutcome add(Call call) {
        Args args = call.args();
        HyperLogLog hll = HyperLogLog.of(call, call.writeEntry(1));
        int changes = hll == null ? 1 : 0;
        hll = prepareForWrite(call, hll);
        for (int argIndex = 2; argIndex < args.count(); argIndex++) {
            if (hll.add(call, args.buffer(), args.offset(argIndex), args.length(argIndex))) {
                changes++;
            }
        }
        if (changes > 0) {
            hll.invalidateCache();
            call.changed(1, KeyEvent.STRING, EVENT);
            call.dirty(changes - 1);
        }
        return call.reply().integer(changes > 0);
    }

    /** Prepares the HyperLogLog at argument 1 for modification, creating it if necessary. */
    private static HyperLogLog prepareForWrite(Call call, @Nullable HyperLogLog existing) {
        if (existing != null) {
            existing.makeRaw();
            return existing;
        }
        HyperLogLog created = HyperLogLog.create();
        call.put(1, created.string(), false);
        return created;
    }

    static CallOutcome count(Call call) {
        return call.args().count() > 2 ? countAll(call) : countOne(call);
    }

    private static CallOutcome countAll(Call call) {
        byte[] max = new byte[HyperLogLog.REGISTERS];
        for (int argIndex = 1; argIndex < call.args().count(); argIndex++) {
            HyperLogLog hll = HyperLogLog.of(call, call.readEntry(argIndex));
            if (hll != null) {
                hll.mergeInto(max);
            }
        }
        return call.reply().integer(HyperLogLog.estimate(max));
    }

    /** Recomputes the cardinality if the cached one is stale. Updating the cache modifies the key and is replicated. */
    private static CallOutcome countOne(Call call) {
        HyperLogLog hll = HyperLogLog.of(call, call.readEntry(1));
        if (hll == null) {
            return call.reply().integer(0);
        }
        hll.makeRaw();
        long cardinality = hll.cachedCardinality();
        if (cardinality < 0) {
            cardinality = hll.estimate();
            hll.setCachedCardinality(cardinality);
            call.signalModified(call.db(), call.args().copy(1));
            call.dirty(1);
        }
        return call.reply().integer(cardinality);
    }

    static CallOutcome merge(Call call) {
        byte[] max = new byte[HyperLogLog.REGISTERS];
        boolean dense = false;
        for (int argIndex = 1; argIndex < call.args().count(); argIndex++) {
            HyperLogLog hll = HyperLogLog.of(call, call.readEntry(argIndex));
            if (hll != null) {
                dense |= !hll.isSparse();
                hll.mergeInto(max);
            }
        }
        HyperLogLog target = prepareForWrite(call, HyperLogLog.of(call, call.writeEntry(1)));
        if (dense) {
            target.toDense();
        }
        target.raiseAll(call, max);
        target.invalidateCache();
        call.changed(1, KeyEvent.STRING, EVENT);
        return call.reply().ok();
    }
}
