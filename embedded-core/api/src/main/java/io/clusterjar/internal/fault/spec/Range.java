package io.clusterjar.internal.fault.spec;

import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.simulation.plan.Selector;
import java.time.Duration;

/**
 * The valid values of a parameter, or of each element of a list.
 *
 * @param text completes the sentence "The value must be"; empty if every value is valid
 * @param min the least number that {@link Rule#BOUNDS} accepts
 */
record Range(String text, Rule rule, double min, double max) {
    private static final double NONE = Double.POSITIVE_INFINITY;

    static final Range ANY = new Range("", Rule.ANY);
    static final Range NOT_NEGATIVE = new Range("0s or more", Rule.NOT_NEGATIVE);
    static final Range POSITIVE = new Range("positive", Rule.POSITIVE);
    static final Range AT_LEAST_1_MS = new Range("at least 1ms", Rule.AT_LEAST_1_MS);
    static final Range FRACTION = between(0, 1);
    static final Range BANDWIDTH = new Range("1 or more; use cut(..) to stop all traffic", Rule.BOUNDS, 1, NONE);
    static final Range NOT_EMPTY = new Range("at least one character", Rule.NOT_EMPTY);
    static final Range NOT_BLANK = new Range("more than white space", Rule.NOT_BLANK);
    static final Range ERROR =
            new Range("one line that starts with an upper-case code, such as \"ERR no such thing\"", Rule.ERROR);
    static final Range FIRST_SIDE = new Range("nodes or clients; rest is valid only as the second side", Rule.NOT_REST);
    static final Range NODES = new Range("nodes, not clients or rest", Rule.NODES);
    static final Range RECEIVERS = new Range("nodes, not clients or rest; or only the database", Rule.RECEIVERS);
    static final Range PROCESSES =
            new Range("nodes, or application instances such as client(app-1); not clients or rest", Rule.PROCESSES);
    static final Range INSTANCES =
            new Range("application instances such as client(app-1), or clients for all of them", Rule.INSTANCES);
    static final Range REPLICAS = new Range("replicas", Rule.REPLICAS);
    static final Range LOOPBACK = new Range("a loopback address, such as 127.0.0.2", Rule.LOOPBACK);

    enum Rule {
        ANY,
        BOUNDS,
        NOT_NEGATIVE,
        POSITIVE,
        AT_LEAST_1_MS,
        NOT_EMPTY,
        NOT_BLANK,
        ERROR,
        NOT_REST,
        NODES,
        RECEIVERS,
        PROCESSES,
        INSTANCES,
        REPLICAS,
        LOOPBACK
    }

    private Range(String text, Rule rule) {
        this(text, rule, -NONE, NONE);
    }

    static Range atLeast(int min) {
        return new Range(min + " or more", Rule.BOUNDS, min, NONE);
    }

    static Range between(int min, int max) {
        return new Range("between " + min + " and " + max, Rule.BOUNDS, min, max);
    }

    static Range factor(int max) {
        return new Range("greater than 0 and at most " + max, Rule.BOUNDS, Double.MIN_VALUE, max);
    }

    boolean contains(Object value) {
        return switch (rule) {
            case ANY -> true;
            case BOUNDS -> isInBounds(((Number) value).doubleValue());
            case NOT_NEGATIVE -> !((Duration) value).isNegative();
            case POSITIVE -> ((Duration) value).toNanos() > 0;
            case AT_LEAST_1_MS -> ((Duration) value).toMillis() >= 1;
            case NOT_EMPTY -> !value.toString().isEmpty();
            case NOT_BLANK -> !value.toString().isBlank();
            case ERROR ->
                RequestParameters.standardError(value.toString()).isPresent()
                        || value.toString().matches("[A-Z]+( [^\r\n]*)?");
            case LOOPBACK -> isLoopbackHost(value.toString());
            case NOT_REST -> value != Selector.rest();
            case NODES -> isNodes((Selector) value);
            case RECEIVERS -> value == Selectors.Group.DATABASE || isNodes((Selector) value);
            case PROCESSES ->
                value != Selector.rest()
                        && !SelectorText.parts((Selector) value).contains(Selectors.Group.CLIENTS)
                        && !SelectorText.parts((Selector) value).contains(Selectors.Group.DATABASE);
            case INSTANCES ->
                value == Selectors.Group.CLIENTS
                        || SelectorText.parts((Selector) value).stream().allMatch(Selectors.Client.class::isInstance);
            case REPLICAS ->
                isNodes((Selector) value)
                        && value != Selector.masters()
                        && value != Selector.minority()
                        && !(value instanceof Selectors.MasterOf);
        };
    }

    private boolean isInBounds(double number) {
        return number >= min && number <= max;
    }

    /** Returns true for an IPv4 loopback address that cannot be the address of a network or of a broadcast. */
    private static boolean isLoopbackHost(String text) {
        return IpLiterals.isIpv4(text)
                && IpLiterals.isLoopback(text)
                && !text.contains(".255")
                && !text.equals("127.0.0.0");
    }

    private static boolean isNodes(Selector selector) {
        for (Selector part : SelectorText.parts(selector)) {
            if (part == Selector.rest()
                    || part == Selectors.Group.CLIENTS
                    || part == Selectors.Group.DATABASE
                    || part instanceof Selectors.Client) {
                return false;
            }
        }
        return true;
    }
}
