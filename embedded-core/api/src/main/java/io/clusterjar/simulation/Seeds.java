package io.clusterjar.simulation;

import io.clusterjar.internal.settings.SystemSettings;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An immutable sequence of seeds: a range of any length, or a list parsed from text such as {@code "7, 100..120"}.
 *
 * @since 0.1.0
 */
public final class Seeds {
    /**
     * The system property that overrides the seeds of every {@link Simulation#run} in the JVM. The environment variable
     * {@code CLUSTERJAR_SEED} is the fallback. {@code @SimulatedCluster} also accepts a JUnit configuration parameter.
     */
    public static final String PROPERTY = "clusterjar.seed";

    /** The maximum number of seeds in the text form. */
    public static final int MAX_NAMED = 10_000;

    private static final Pattern PART = Pattern.compile("(-?\\d{1,19})(?:\\s*\\.\\.\\s*(-?\\d{1,19}))?");

    private final long count;
    private final LongUnaryOperator seedAt;

    private Seeds(long count, LongUnaryOperator seedAt) {
        this.count = count;
        this.seedAt = seedAt;
    }

    /**
     * Returns the seeds from {@code first} to {@code last}, inclusive.
     *
     * @param last not less than {@code first}
     */
    public static Seeds range(long first, long last) {
        if (last < first) {
            throw new IllegalArgumentException("last=" + last + " is less than first=" + first);
        }
        long count = last - first + 1;
        if (count < 1) {
            throw new IllegalArgumentException(
                    "first=" + first + " to last=" + last + " spans more than Long.MAX_VALUE seeds");
        }
        return new Seeds(count, index -> first + index);
    }

    /**
     * Parses comma-separated numbers and ranges, keeping their order and dropping duplicates.
     *
     * @param what the name of the setting, for error messages
     * @throws IllegalArgumentException if the text is malformed or selects more than {@value #MAX_NAMED} seeds
     */
    public static Seeds parse(String what, String text) {
        Objects.requireNonNull(text, "text");
        Objects.requireNonNull(what, "what");
        Set<Long> seeds = new LinkedHashSet<>();
        for (String part : text.split(",", -1)) {
            Matcher matcher = PART.matcher(part.trim());
            if (!matcher.matches()) {
                throw new IllegalArgumentException(what + "=\"" + text
                        + "\" must consist of numbers and ranges, such as \"1..100\" or \"7, 100..120\"");
            }
            long first = parseNumber(what, text, matcher.group(1));
            long last = matcher.group(2) == null ? first : parseNumber(what, text, matcher.group(2));
            long span = last - first; // negative on overflow
            if (last < first || span < 0 || span >= MAX_NAMED) {
                throw new IllegalArgumentException(what + "=\"" + text + "\" must select 1 to " + MAX_NAMED + " seeds");
            }
            for (int i = 0; i <= span; i++) {
                seeds.add(first + i);
            }
        }
        if (seeds.size() > MAX_NAMED) {
            throw new IllegalArgumentException(what + "=\"" + text + "\" selects more than " + MAX_NAMED + " seeds");
        }
        List<Long> all = List.copyOf(seeds);
        return new Seeds(all.size(), index -> all.get(Math.toIntExact(index)));
    }

    private static long parseNumber(String what, String text, String digits) {
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    what + "=\"" + text + "\": " + digits + " must be between " + Long.MIN_VALUE + " and "
                            + Long.MAX_VALUE,
                    e);
        }
    }

    /** Returns true if {@value #PROPERTY} is set. */
    static boolean isOverridden() {
        return !propertyValue().isBlank();
    }

    private static String propertyValue() {
        return Objects.requireNonNullElse(SystemSettings.find(PROPERTY), "");
    }

    /** Returns the seeds from {@value #PROPERTY} if it is set, otherwise this object. */
    Seeds orOverride() {
        return isOverridden() ? parse("-D" + PROPERTY, propertyValue()) : this;
    }

    /** Returns the number of seeds. */
    public long count() {
        return count;
    }

    /**
     * Returns the seed at an index.
     *
     * @param index from 0 to {@link #count} - 1
     */
    public long seed(long index) {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("index=" + index + " must be between 0 and " + (count - 1));
        }
        return seedAt.applyAsLong(index);
    }

    /**
     * Returns all seeds as a list.
     *
     * @throws IllegalStateException if there are more than {@value #MAX_NAMED}
     */
    public List<Long> all() {
        if (count > MAX_NAMED) {
            throw new IllegalStateException(
                    "count=" + count + " exceeds the list limit of " + MAX_NAMED + "; use seed(index)");
        }
        List<Long> all = new ArrayList<>();
        for (long index = 0; index < count; index++) {
            all.add(seedAt.applyAsLong(index));
        }
        return all;
    }
}
