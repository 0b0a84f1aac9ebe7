package io.clusterjar.engine.port.time;

import java.time.Duration;
import java.util.Objects;

/** Range checks for durations. Time is kept as nanoseconds in a {@code long}, which overflows after 292 years. */
public final class TimeLimits {
    private static final int MAX_DAYS = 50 * 365;
    public static final Duration MAX_TIME = Duration.ofDays(MAX_DAYS);

    /** {@code Duration.negated()} would initialise {@code BigDecimal}, which takes a new JVM 20 ms. */
    private static final Duration MIN_TIME = Duration.ofDays(-MAX_DAYS);

    private TimeLimits() {}

    /**
     * Returns {@code value} if it is between zero and 50 years.
     *
     * @param name the parameter name for the error message
     * @throws IllegalArgumentException otherwise
     */
    public static Duration check(String name, Duration value) {
        if (value.isNegative()) {
            throw new IllegalArgumentException(name + "=" + Durations.format(value) + " must not be negative");
        }
        return checkMagnitude(name, value);
    }

    /** Like {@link #check}, but requires at least 1ms and returns the whole milliseconds. */
    public static Duration wholeMillis(String name, Duration value) {
        if (check(name, Objects.requireNonNull(value, name)).toMillis() < 1) {
            throw new IllegalArgumentException(name + "=" + Durations.format(value) + " must be 1ms or more");
        }
        return Duration.ofMillis(value.toMillis());
    }

    /** Like {@link #check}, but also accepts negative values down to minus 50 years. */
    public static Duration checkMagnitude(String name, Duration value) {
        if (value.compareTo(MAX_TIME) > 0 || value.compareTo(MIN_TIME) < 0) {
            throw new IllegalArgumentException(name + "=" + Durations.format(value) + " exceeds the limit of 50 years");
        }
        return value;
    }
}
