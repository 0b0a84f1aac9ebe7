package io.clusterjar.engine.port.time;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The text form of a duration in messages, annotations, properties, command lines, requests and fault plans. */
public final class Durations {
    private static final Duration MAX_IN_SECONDS = Duration.ofSeconds(90);

    private Durations() {}

    /**
     * Parses amounts with units, largest unit first, or ISO-8601: {@code 200us}, {@code 250ms}, {@code 1.5s},
     * {@code 2m30s}, {@code 2h}, {@code 30d} or {@code PT1.5S}. Accepts what {@link #format} returns. The limit is
     * 999,999,999 days, which still fits a {@code long} in milliseconds.
     *
     * @param name the setting as the user typed it, or null if the caller adds it to the error message
     * @throws IllegalArgumentException if the text is not a duration, is negative or exceeds the limit
     */
    public static Duration parse(@Nullable String name, String text) {
        Duration duration = parseSigned(name, text);
        if (duration.isNegative()) {
            throw invalid(name, text, "must not be negative");
        }
        return duration;
    }

    /** Like {@link #parse}, but also accepts a leading minus sign. */
    public static Duration parseSigned(@Nullable String name, String text) {
        String stripped = text.strip();
        boolean negative = stripped.startsWith("-");
        BigDecimal nanos = Syntax.nanos(negative ? stripped.substring(1) : stripped);
        if (nanos == null) {
            throw invalid(name, text, "is not a duration such as 200us, 250ms, 15s, 2m30s, 2h or 30d");
        }
        if (nanos.abs().compareTo(Syntax.MAX_NANOS) > 0) {
            throw invalid(name, text, "exceeds the limit of " + Syntax.MAX_DAYS + "d");
        }
        BigDecimal[] parts = (negative ? nanos.negate() : nanos).divideAndRemainder(Syntax.SECOND);
        return Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValueExact());
    }

    private static IllegalArgumentException invalid(@Nullable String name, String text, String problem) {
        String shown =
                text.length() > Syntax.MAX_SHOWN_CHARS ? text.substring(0, Syntax.MAX_SHOWN_CHARS) + "..." : text;
        return new IllegalArgumentException(
                (name == null ? "" : name + "=") + '"' + shown.replaceAll("\\p{C}", "?") + "\" " + problem);
    }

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

    /** A class of its own, so that formatting compiles no regular expression. */
    private static final class Syntax {
        static final int MAX_SHOWN_CHARS = 64;
        static final long MAX_DAYS = 999_999_999;
        static final BigDecimal SECOND = BigDecimal.valueOf(1_000_000_000);
        static final BigDecimal MAX_NANOS = SECOND.multiply(BigDecimal.valueOf(MAX_DAYS * 86_400));

        /** The length of the unit of each group of {@link #AMOUNTS}. */
        private static final List<Long> UNIT_NANOS =
                List.of(86_400_000_000_000L, 3_600_000_000_000L, 60_000_000_000L, 1_000_000_000L, 1_000_000L, 1_000L);

        private static final Pattern AMOUNTS = Pattern.compile(
                "(?:#d)?(?:#h)?(?:#m)?(?:#s)?(?:#ms)?(?:#us)?".replace("#", "([0-9]{1,18}(?:\\.[0-9]{1,9})?)\\s*"));

        /** Returns null unless the text is a duration of whole nanoseconds. */
        static @Nullable BigDecimal nanos(String text) {
            Matcher amounts = AMOUNTS.matcher(text);
            if (text.isEmpty() || !amounts.matches()) {
                return isoNanos(text);
            }
            BigDecimal nanos = BigDecimal.ZERO;
            for (int unit = 0; unit < UNIT_NANOS.size(); unit++) {
                String amount = amounts.group(unit + 1);
                if (amount != null) {
                    nanos = nanos.add(new BigDecimal(amount).multiply(BigDecimal.valueOf(UNIT_NANOS.get(unit))));
                }
            }
            return nanos.stripTrailingZeros().scale() > 0 ? null : nanos;
        }

        private static @Nullable BigDecimal isoNanos(String text) {
            try {
                Duration iso = Duration.parse(text);
                return SECOND.multiply(BigDecimal.valueOf(iso.toSeconds())).add(BigDecimal.valueOf(iso.toNanosPart()));
            } catch (DateTimeParseException notIso) {
                return null;
            }
        }
    }

    /** Returns an estimate such as {@code about 2m5s left}. */
    public static String timeLeft(long eachNs, long count) {
        long seconds = Math.clamp(Math.round(eachNs / 1e9 * (double) count), 1, Integer.MAX_VALUE);
        return "about " + format(Duration.ofSeconds(seconds)) + " left";
    }
}
