package io.clusterjar.engine.sentinel.monitor;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The periods and timeouts that {@code SENTINEL DEBUG} can change, in milliseconds. */
public final class SentinelTimings {
    public enum Timing {
        INFO_PERIOD(10_000),
        PING_PERIOD(1000),
        /** Interval between {@code IS-MASTER-DOWN-BY-ADDR} queries. */
        ASK_PERIOD(1000),
        /** Interval between hello messages. */
        PUBLISH_PERIOD(2000),
        /** {@code down-after-milliseconds} of new masters. */
        DEFAULT_DOWN_AFTER(30_000),
        /** {@code failover-timeout} of new masters. */
        DEFAULT_FAILOVER_TIMEOUT(180_000),
        /** Longest gap between two timer runs that does not trigger TILT mode. */
        TILT_TRIGGER(2000),
        /** Duration of TILT mode. */
        TILT_PERIOD(30_000),
        /** Time allowed for a replica to report the new master. */
        SLAVE_RECONF_TIMEOUT(10_000),
        /** Minimum age of a link before it is closed as unresponsive. */
        MIN_LINK_RECONNECT_PERIOD(15_000),
        ELECTION_TIMEOUT(10_000),
        SCRIPT_MAX_RUNTIME(60_000),
        /** Delay before the first retry of a script. It doubles with each retry. */
        SCRIPT_RETRY_DELAY(30_000);

        private final long defaultMs;
        private final String label = name().toLowerCase(Locale.ROOT).replace('_', '-');

        Timing(long defaultMs) {
            this.defaultMs = defaultMs;
        }

        /** Returns the setting with this label, ignoring case, or null. */
        public static @Nullable Timing of(String label) {
            for (Timing name : values()) {
                if (name.label.equalsIgnoreCase(label)) {
                    return name;
                }
            }
            return null;
        }
    }

    private final long[] values = new long[Timing.values().length];

    SentinelTimings() {
        for (Timing name : Timing.values()) {
            values[name.ordinal()] = name.defaultMs;
        }
    }

    long of(Timing name) {
        return values[name.ordinal()];
    }

    /** Sets a value, which must be positive. */
    public void set(Timing name, long valueMs) {
        values[name.ordinal()] = valueMs;
    }

    /** Returns all values by upper-case label. */
    public Map<String, Long> all() {
        Map<String, Long> all = new LinkedHashMap<>();
        for (Timing name : Timing.values()) {
            all.put(name.label.toUpperCase(Locale.ROOT), of(name));
        }
        return all;
    }
}
