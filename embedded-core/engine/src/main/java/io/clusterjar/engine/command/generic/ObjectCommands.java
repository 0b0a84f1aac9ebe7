package io.clusterjar.engine.command.generic;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.LfuCounter;
import io.clusterjar.engine.store.StringValue;
import org.jspecify.annotations.Nullable;

/** The {@code OBJECT} subcommands. They do not update a key's access time. */
final class ObjectCommands {
    private static final String NO_FREQUENCY =
            "ERR An LFU maxmemory policy is not selected, access frequency not tracked. Please note that when "
                    + "switching between policies at runtime LRU and LFU data will take some time to adjust.";
    private static final String NO_IDLE_TIME = "ERR An LFU maxmemory policy is selected, idle time not tracked. "
            + "Please note that when switching between policies at runtime LRU and LFU data will take some time to "
            + "adjust.";

    private static final long CLOCK_MAX = (1 << 24) - 1;

    private ObjectCommands() {}

    /** Same as {@link KeyCommands#readNoTouch}, but without the key-miss notification. */
    private static @Nullable KeyEntry entry(Call call) {
        return call.peekEntry(2) == null ? call.readEntryNoNotify(2) : KeyCommands.readNoTouch(call, 2);
    }

    static CallOutcome encoding(Call call) {
        KeyEntry entry = entry(call);
        if (entry != null && call.has(KeyFeature.KEY_IN_OBJECT) && entry.value() instanceof StringValue value) {
            return call.reply().bulk(StringEncoding.of(call, entry, value));
        }
        return entry == null
                ? call.reply().nullBulk()
                : call.reply().bulk(entry.value().encoding());
    }

    static CallOutcome refCount(Call call) {
        KeyEntry entry = entry(call);
        if (entry == null) {
            return call.reply().nullBulk();
        }
        boolean shared = entry.value() instanceof StringValue value
                && value.isSmallInteger()
                && call.config().sharesIntegers()
                && !call.has(KeyFeature.KEY_IN_OBJECT);
        return call.reply().integer(shared ? Integer.MAX_VALUE : 1);
    }

    static CallOutcome idleTime(Call call) {
        KeyEntry entry = entry(call);
        if (entry == null) {
            return call.reply().nullBulk();
        }
        if (call.config().isLfu()) {
            throw new CommandError(NO_IDLE_TIME);
        }
        long seconds = call.nowMs() / 1000;
        long lastAccess = entry.access() & 0xFFFFFFFFL;
        return call.reply()
                .integer(
                        LfuCounter.isLfuState(entry.access())
                                ? idleTimeFromLfu(seconds, lastAccess)
                                : Math.max(0, seconds - lastAccess));
    }

    /**
     * Interprets LFU data as a 24-bit LRU clock. After a policy change, Redis reports this meaningless idle time until
     * the key is accessed again.
     */
    private static long idleTimeFromLfu(long seconds, long lfuData) {
        long clock = seconds & CLOCK_MAX;
        return clock >= lfuData ? clock - lfuData : clock + CLOCK_MAX - lfuData;
    }

    static CallOutcome freq(Call call) {
        KeyEntry entry = entry(call);
        if (entry == null) {
            return call.reply().nullBulk();
        }
        if (!call.config().isLfu()) {
            throw new CommandError(NO_FREQUENCY);
        }
        int decayMinutes = call.config().integer(ConfigKey.LFU_DECAY_TIME);
        return call.reply().integer(LfuCounter.counter(entry.access(), call.nowMs(), decayMinutes));
    }
}
