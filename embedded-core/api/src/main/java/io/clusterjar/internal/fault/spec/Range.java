package io.clusterjar.internal.fault.spec;

import io.clusterjar.internal.simulation.plan.SelectorText;
import io.clusterjar.simulation.plan.Selector;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * The valid values of a parameter, or of each element of a list.
 *
 * @param text completes the sentence "The value must be"; empty if every value is valid
 */
record Range(String text, Predicate<Object> test) {
    static final Range ANY = new Range("", value -> true);
    static final Range NOT_NEGATIVE = of("0s or more", Duration.class, time -> !time.isNegative());
    static final Range POSITIVE = of("positive", Duration.class, time -> !time.isNegative() && !time.isZero());
    static final Range AT_LEAST_1_MS = of("at least 1ms", Duration.class, time -> time.toMillis() >= 1);
    static final Range FRACTION = of("between 0 and 1", Double.class, number -> number >= 0 && number <= 1);
    static final Range NOT_BLANK = of("more than white space", String.class, text -> !text.isBlank());
    static final Range FIRST_SIDE =
            of("nodes or clients; rest is valid only as the second side", Selector.class, it -> it != Selector.rest());
    static final Range NODES = of("nodes, not clients or rest", Selector.class, Range::isNodes);
    static final Range REPLICAS = of(
            "replicas",
            Selector.class,
            it -> isNodes(it)
                    && it != Selector.masters()
                    && it != Selector.minority()
                    && !(it instanceof Selector.MasterOf));

    static <T> Range of(String text, Class<T> type, Predicate<T> test) {
        return new Range(text, value -> test.test(type.cast(value)));
    }

    static Range atLeast(long min) {
        return of(min + " or more", Long.class, number -> number >= min);
    }

    static Range between(long min, long max) {
        return of("between " + min + " and " + max, Long.class, number -> number >= min && number <= max);
    }

    static Range factor(int max) {
        return of("greater than 0 and at most " + max, Double.class, number -> number > 0 && number <= max);
    }

    private static boolean isNodes(Selector selector) {
        return SelectorText.parts(selector).stream()
                .noneMatch(part ->
                        part == Selector.rest() || part == Selector.Group.CLIENTS || part instanceof Selector.Client);
    }
}
