package io.clusterjar.engine.port.time;

import java.math.BigDecimal;
import java.time.Duration;

/** Formats durations for messages. */
public final class Durations {
    private static final Duration MAX_IN_SECONDS = Duration.ofSeconds(90);

    private Durations() {}

    /** Returns an exact, short form such as {@code 250ms}, {@code 1.5s}, {@code 60s}, {@code 2m30s} or {@code 30d}. */
    public static String format(Duration duration) {
        if (duration.isNegative()) {
            // Duration.negated() overflows for the most negative value.
            return duration.toSeconds() == Long.MIN_VALUE ? seconds(duration) : "-" + format(duration.negated());
        }
        if (duration.toSeconds() == 0 && !duration.isZero()) {
            return plain(BigDecimal.valueOf(duration.toNanosPart(), 6)) + "ms";
        }
        if (duration.compareTo(MAX_IN_SECONDS) <= 0) {
            return seconds(duration);
        }
        Duration rest = Duration.ofSeconds(duration.toSecondsPart(), duration.toNanosPart());
        return part(duration.toDays(), "d")
                + part(duration.toHoursPart(), "h")
                + part(duration.toMinutesPart(), "m")
                + (rest.isZero() ? "" : seconds(rest));
    }

    public static String formatMs(long millis) {
        return format(Duration.ofMillis(millis));
    }

    private static String part(long amount, String unit) {
        return amount == 0 ? "" : amount + unit;
    }

    private static String seconds(Duration duration) {
        return plain(BigDecimal.valueOf(duration.toSeconds()).add(BigDecimal.valueOf(duration.toNanosPart(), 9))) + "s";
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }
}
