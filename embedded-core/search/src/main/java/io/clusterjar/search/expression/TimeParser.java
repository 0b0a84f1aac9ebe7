package io.clusterjar.search.expression;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;

/**
 * Parses a time like {@code strptime} and {@code timegm} in C. Text after the pattern and a zone offset are ignored,
 * and fields that the pattern lacks are those of day 0 of January 1900.
 */
final class TimeParser {
    private static final int FIRST_YEAR_OF_1900S = 69;
    private static final long MAX_EPOCH_SECONDS = 999_999_999_999_999L;

    private final String text;
    private int position;
    private boolean failed;

    private int year = 1900;
    private int month = 1;
    private int day;
    private int hour;
    private int minute;
    private int second;
    private boolean twelveHourClock;
    private boolean afternoon;

    private TimeParser(String text) {
        this.text = text;
    }

    /** Returns the Unix timestamp, or null if the text does not match the pattern. */
    static Datum parse(String text, String pattern) {
        TimeParser parser = new TimeParser(text);
        parser.match(pattern);
        return parser.failed ? Datum.NULL : Datum.of((double) parser.epochSeconds());
    }

    private long epochSeconds() {
        return LocalDateTime.of(year, month, 1, 0, 0)
                .plusDays(day - 1L)
                .plusHours(twelveHourClock && afternoon ? hour + 12 : hour)
                .plusMinutes(minute)
                .plusSeconds(second)
                .toEpochSecond(ZoneOffset.UTC);
    }

    private void match(String pattern) {
        int index = 0;
        while (index < pattern.length() && !failed) {
            char c = pattern.charAt(index++);
            if (Character.isWhitespace(c)) {
                skipSpaces();
            } else if (c != '%') {
                failed = !accept(c);
            } else {
                while (index < pattern.length() && "-_0^EO".indexOf(pattern.charAt(index)) >= 0) {
                    index++;
                }
                convert(index < pattern.length() ? pattern.charAt(index++) : '\0');
            }
        }
    }

    private void convert(char conversion) {
        String expansion = Timestamps.expansion(conversion);
        if (expansion != null) {
            match(expansion);
            return;
        }
        switch (conversion) {
            case 'a', 'A' -> name(Timestamps.DAYS);
            case 'b', 'B', 'h' -> month = name(Timestamps.MONTHS) + 1;
            case 'C' -> year = number(0, 99) * 100 + year % 100;
            case 'd', 'e' -> day = number(1, 31);
            case 'H', 'k' -> setHour(number(0, 23), false);
            case 'I', 'l' -> setHour(number(1, 12) % 12, true);
            case 'j' -> {
                month = 1;
                day = number(1, 366);
            }
            case 'm' -> month = number(1, 12);
            case 'M' -> minute = number(0, 59);
            case 'n', 't' -> skipSpaces();
            case 'p' -> afternoon = name(List.of("AM", "PM")) == 1;
            case 's' -> setTime(LocalDateTime.ofEpochSecond(longNumber(0, MAX_EPOCH_SECONDS), 0, ZoneOffset.UTC));
            case 'S' -> second = number(0, 61);
            case 'u', 'w' -> number(0, 7);
            case 'U', 'V', 'W' -> number(0, 53);
            case 'y' -> {
                int shortYear = number(0, 99);
                year = shortYear + (shortYear >= FIRST_YEAR_OF_1900S ? 1900 : 2000);
            }
            case 'Y' -> year = number(0, 9999);
            case 'z' -> skipOffset();
            case 'Z' -> {
                while (position < text.length() && !Character.isWhitespace(text.charAt(position))) {
                    position++;
                }
            }
            case '%' -> failed = !accept('%');
            default -> failed = true;
        }
    }

    private void setHour(int value, boolean ofHalfDay) {
        hour = value;
        twelveHourClock = ofHalfDay;
    }

    private void setTime(LocalDateTime time) {
        year = time.getYear();
        month = time.getMonthValue();
        day = time.getDayOfMonth();
        setHour(time.getHour(), false);
        minute = time.getMinute();
        second = time.getSecond();
    }

    private void skipOffset() {
        skipSpaces();
        if (accept('+') || accept('-')) {
            number(0, 99);
            if (accept(':') || atDigit()) {
                number(0, 59);
            }
        } else {
            failed = !accept('Z');
        }
    }

    /** Reads a full or abbreviated name in any case, and returns its index. */
    private int name(List<String> names) {
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (acceptIgnoringCase(name, name.length()) || acceptIgnoringCase(name, Timestamps.SHORT_NAME)) {
                return i;
            }
        }
        failed = true;
        return 0;
    }

    private int number(int min, int max) {
        return (int) longNumber(min, max);
    }

    /** Reads at most as many digits as the maximum has. After a failure it returns the minimum. */
    private long longNumber(long min, long max) {
        skipSpaces();
        int start = position;
        long value = 0;
        for (long room = max; room > 0 && atDigit() && value * 10 <= max; room /= 10) {
            value = value * 10 + text.charAt(position++) - '0';
        }
        failed |= position == start || value < min || value > max;
        return failed ? min : value;
    }

    private boolean atDigit() {
        return position < text.length() && text.charAt(position) >= '0' && text.charAt(position) <= '9';
    }

    private boolean acceptIgnoringCase(String name, int length) {
        boolean matches = text.regionMatches(true, position, name, 0, length);
        position += matches ? length : 0;
        return matches;
    }

    private boolean accept(char expected) {
        boolean matches = position < text.length() && text.charAt(position) == expected;
        position += matches ? 1 : 0;
        return matches;
    }

    private void skipSpaces() {
        while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
            position++;
        }
    }
}
