package io.clusterjar.timeseries;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** The commands that add and delete samples. They propagate automatic timestamps as explicit ones. */
final class SampleWrites {
    private static final String ADD_EVENT = "ts.add";
    private static final String NOT_A_SERIES = "the key is not a TSDB key";
    private static final int SAMPLE_ARGUMENTS = 3;

    private SampleWrites() {}

    static CallOutcome add(Call call) {
        WriteArguments arguments = new WriteArguments(call, 4);
        double value = arguments.sampleValue(3);
        long timestamp = arguments.timestamp(2);
        boolean creates = call.writeEntry(1) == null;
        boolean propagated = creates && new Creation(call).create(arguments, true);
        Series series = target(call, 1);
        DuplicatePolicy policy = series.settings().policy();
        policy = creates ? policy : arguments.policy("on_duplicate", policy);
        try {
            if (!store(call, 1, series, new Sample(timestamp, value), policy, new WriteBudget(call))) {
                return call.reply().integer(series.lastTimestamp());
            }
        } finally {
            call.notify(call.db(), call.args().copy(1), KeyEvent.MODULE, ADD_EVENT);
        }
        if (propagated || arguments.isAutomatic(2)) {
            byte[][] command = call.args().toArray();
            command[2] = Bytes.decimal(timestamp);
            propagate(call, command);
        }
        return call.reply().integer(timestamp);
    }

    static CallOutcome addAll(Call call) {
        Args args = call.args();
        WriteArguments arguments = new WriteArguments(call, args.count());
        if (args.count() % SAMPLE_ARGUMENTS != 1) {
            throw arguments.wrongArity();
        }
        List<byte[]> stored = new ArrayList<>(List.of(Bytes.latin1("TS.MADD")));
        WriteBudget budget = new WriteBudget(call);
        call.reply().array(args.count() / SAMPLE_ARGUMENTS);
        for (int i = 1; i < args.count(); i += SAMPLE_ARGUMENTS) {
            try {
                double value = arguments.sampleValue(i + 2);
                long timestamp = arguments.timestamp(i + 1);
                Series series = target(call, i);
                boolean added = store(
                        call,
                        i,
                        series,
                        new Sample(timestamp, value),
                        series.settings().policy(),
                        budget);
                if (added && call.hasPropagationTarget()) {
                    Collections.addAll(stored, args.copy(i), Bytes.decimal(timestamp), args.copy(i + 2));
                }
                call.reply().integer(added ? timestamp : series.lastTimestamp());
            } catch (CommandError e) {
                call.reply().error(e.text());
            }
        }
        for (int i = 1; i < args.count(); i += SAMPLE_ARGUMENTS) {
            call.notify(call.db(), args.copy(i), KeyEvent.MODULE, ADD_EVENT);
        }
        if (stored.size() > 1) {
            call.propagateAs(stored.toArray(new byte[0][]));
        }
        return call.reply().done();
    }

    /** Runs {@code TS.INCRBY} or {@code TS.DECRBY}. The lower-case name is also that of the event. */
    static CallOutcome increment(Call call, String name, int sign) {
        WriteArguments arguments = new WriteArguments(call, 3);
        boolean creates = call.writeEntry(1) == null;
        Series series = creates ? null : SeriesKeys.requireForWrite(call, 1);
        double change = sign * arguments.number(2, "invalid increase/decrease value");
        int at = arguments.find("timestamp");
        long timestamp = at == WriteArguments.ABSENT ? call.nowMs() : arguments.timestamp(at + 1);
        if (series == null) {
            new Creation(call).create(arguments, true);
            series = target(call, 1);
        }
        if (call.mustObey() && (at == WriteArguments.ABSENT || arguments.isAutomatic(at + 1))) {
            timestamp =
                    Math.max(timestamp, series.lastTimestamp()); // Redis propagates no time, and its clock can be ahead
        }
        if (timestamp < series.lastTimestamp()) {
            throw new CommandError("TSDB: timestamp must be equal to or higher than the maximum existing timestamp");
        }
        if (Double.isNaN(series.lastValue())) {
            throw WriteArguments.error("cannot increment/decrement NaN value");
        }
        Sample sample = new Sample(timestamp, series.lastValue() + change);
        if (store(call, 1, series, sample, DuplicatePolicy.LAST, new WriteBudget(call))) {
            List<byte[]> command = new ArrayList<>(Arrays.asList(call.args().toArray()));
            command.set(0, Bytes.latin1(name));
            if (at == WriteArguments.ABSENT) {
                command.addAll(3, List.of(Bytes.latin1("TIMESTAMP"), Bytes.decimal(timestamp)));
            } else {
                command.set(at + 1, Bytes.decimal(timestamp));
            }
            propagate(call, command.toArray(new byte[0][]));
        }
        call.notify(call.db(), call.args().copy(1), KeyEvent.MODULE, name);
        return call.reply().integer(series.lastTimestamp());
    }

    static CallOutcome delete(Call call) {
        WriteArguments arguments = new WriteArguments(call, 4);
        long from = arguments.bound(2, "-", 0, "wrong fromTimestamp");
        long to = arguments.bound(3, "+", Long.MAX_VALUE, "wrong toTimestamp");
        Series series = SeriesKeys.requireForWrite(call, 1);
        WriteBudget budget = new WriteBudget(call);
        budget.charge(series, from);
        budget.charge(series, Math.min(to, series.lastTimestamp()));
        long deleted = new Compaction(call, call.args().copy(1), series).delete(from, to);
        call.changed(1, KeyEvent.MODULE, "ts.del");
        return call.reply().integer(deleted);
    }

    private static Series target(Call call, int keyIndex) {
        KeyEntry entry = call.writeEntry(keyIndex);
        if (SeriesKeys.of(entry) == null) {
            throw WriteArguments.error(NOT_A_SERIES);
        }
        return Objects.requireNonNull(Call.castForWrite(entry, Series.class));
    }

    /** Stores a sample and signals the change. Returns false if {@code IGNORE} drops it, and throws if it is refused. */
    private static boolean store(
            Call call, int keyIndex, Series series, Sample sample, DuplicatePolicy policy, WriteBudget budget) {
        if (sample.timestamp() < series.retainedFrom()) {
            throw WriteArguments.error("Timestamp is older than retention");
        }
        if (policy == DuplicatePolicy.LAST && isIgnored(series, sample)) {
            return false;
        }
        budget.charge(series, sample.timestamp());
        Sample old = series.find(sample.timestamp());
        double value = old == null ? sample.value() : policy.resolve(old.value(), sample.value());
        byte[] key = call.args().copy(keyIndex);
        new Compaction(call, key, series).put(sample.timestamp(), value);
        call.signalModified(call.db(), key);
        call.dirty(1);
        return true;
    }

    private static boolean isIgnored(Series series, Sample sample) {
        long gapMs = sample.timestamp() - series.lastTimestamp();
        return !series.isEmpty()
                && series.sourceKey() == null
                && gapMs >= 0
                && gapMs <= series.settings().ignoredGapMs()
                && Math.abs(sample.value() - series.lastValue())
                        <= series.settings().ignoredChange();
    }

    /** Propagates a command instead of the request, after the commands of a {@link Creation}. */
    private static void propagate(Call call, byte[][] command) {
        call.propagateNothing();
        call.propagateAlso(command);
    }
}
