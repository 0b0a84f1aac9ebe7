package io.clusterjar.control.session;

import java.time.Duration;
import java.util.List;

/** Limits the durations of requests, and prints them in one unit, as responses and Java expressions need. */
public final class Durations {
    /** The longest duration in a request. Routes can have lower limits. */
    public static final Duration MAX = Duration.ofDays(3650);

    private record Unit(String suffix, String factory, Duration length) {}

    private static final List<Unit> UNITS = List.of(
            new Unit("d", "ofDays", Duration.ofDays(1)),
            new Unit("h", "ofHours", Duration.ofHours(1)),
            new Unit("m", "ofMinutes", Duration.ofMinutes(1)),
            new Unit("s", "ofSeconds", Duration.ofSeconds(1)),
            new Unit("ms", "ofMillis", Duration.ofMillis(1)));

    private Durations() {}

    /** Parses a duration from 0 to {@link #MAX}, or throws a 400 error. */
    public static Duration parse(String field, String text) {
        Duration duration = parseSigned(field, text);
        if (duration.isNegative()) {
            throw ApiException.invalid(field, field + "=" + ApiException.quote(text) + " must not be negative");
        }
        return duration;
    }

    /** Parses a duration that may start with a minus sign. */
    public static Duration parseSigned(String field, String text) {
        Duration duration;
        try {
            duration = io.clusterjar.engine.port.time.Durations.parseSigned(field, text);
        } catch (IllegalArgumentException e) {
            throw ApiException.invalid(field, String.valueOf(e.getMessage()));
        }
        if (duration.compareTo(MAX) > 0 || duration.compareTo(MAX.negated()) < 0) {
            throw ApiException.invalid(field, field + "=" + ApiException.quote(text) + " exceeds " + cli(MAX));
        }
        return duration;
    }

    /** Returns the duration, or throws a 400 error if it is longer than {@code max}. */
    public static Duration atMost(String field, Duration duration, Duration max) {
        if (duration.compareTo(max) > 0) {
            throw ApiException.invalid(field, field + "=" + cli(duration) + " exceeds " + cli(max));
        }
        return duration;
    }

    /** Returns an expression such as {@code Duration.ofSeconds(15)}. */
    public static String java(Duration duration) {
        if (duration.isZero()) {
            return "Duration.ZERO";
        }
        for (Unit unit : UNITS) {
            long count = duration.dividedBy(unit.length());
            if (unit.length().multipliedBy(count).equals(duration)) {
                return "Duration." + unit.factory() + "(" + count + (count == (int) count ? ")" : "L)");
            }
        }
        return "Duration.parse(\"" + duration + "\")";
    }

    /** Returns the shortest text that {@link #parseSigned} reads as the same duration, such as {@code 15s}. */
    public static String cli(Duration duration) {
        if (duration.isZero()) {
            return "0s";
        }
        for (Unit unit : UNITS) {
            long count = duration.dividedBy(unit.length());
            if (unit.length().multipliedBy(count).equals(duration)) {
                return count + unit.suffix();
            }
        }
        return duration.toString();
    }
}
