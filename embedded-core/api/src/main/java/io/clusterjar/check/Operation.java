package io.clusterjar.check;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One client operation, from invocation to return. Times are nanoseconds on any one clock. An operation precedes
 * another if it returned strictly before the other was invoked; otherwise they are concurrent.
 *
 * @param client the client's name; a client runs one operation at a time
 * @param kind the kind of operation
 * @param key the key; keys are checked independently
 * @param argument the value written, added or appended; null for a read
 * @param result the returned value or elements; empty if there are none or the result is unknown
 * @param invokedNs the time of the invocation
 * @param returnedNs the time of the reply; {@link #NEVER} if the outcome is unknown
 * @param outcome the outcome as known to the client
 * @param receipt the acknowledging node, or null if unknown
 * @since 0.1.0
 */
public record Operation(
        String client,
        Kind kind,
        String key,
        @Nullable String argument,
        List<String> result,
        long invokedNs,
        long returnedNs,
        Outcome outcome,
        @Nullable Receipt receipt) {
    /** The return time of an operation with an unknown outcome. */
    public static final long NEVER = Long.MAX_VALUE;

    private static final int MAX_DISPLAYED_ELEMENTS = 16;
    private static final double NANOS_PER_SECOND = 1e9;

    /**
     * Creates an operation.
     *
     * @throws IllegalArgumentException if the outcome is known and {@code returnedNs} is before {@code invokedNs}
     */
    public Operation {
        Objects.requireNonNull(client, "client");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(kind, "kind");
        Objects.requireNonNull(outcome, "outcome");
        Objects.requireNonNull(result, "result");
        if (outcome != Outcome.UNKNOWN && returnedNs < invokedNs) {
            throw new IllegalArgumentException("returnedNs=" + returnedNs + " is before invokedNs=" + invokedNs);
        }
        returnedNs = outcome == Outcome.UNKNOWN ? NEVER : returnedNs;
    }

    /**
     * Creates a successful operation.
     *
     * @param client the client's name
     * @param kind the kind of operation
     * @param key the key
     * @param argument the value written, added or appended; null for a read
     * @param result the returned value or elements
     * @param invokedNs the time of the invocation
     * @param returnedNs the time of the reply
     * @return the operation
     */
    public static Operation ok(
            String client,
            Kind kind,
            String key,
            @Nullable String argument,
            List<String> result,
            long invokedNs,
            long returnedNs) {
        return new Operation(client, kind, key, argument, result, invokedNs, returnedNs, Outcome.OK, null);
    }

    /**
     * Creates a rejected operation.
     *
     * @param client the client's name
     * @param kind the kind of operation
     * @param key the key
     * @param argument the value written, added or appended; null for a read
     * @param invokedNs the time of the invocation
     * @param returnedNs the time of the reply
     * @return the operation
     */
    public static Operation failed(
            String client, Kind kind, String key, @Nullable String argument, long invokedNs, long returnedNs) {
        return new Operation(client, kind, key, argument, List.of(), invokedNs, returnedNs, Outcome.FAIL, null);
    }

    /**
     * Creates an operation that received no reply.
     *
     * @param client the client's name
     * @param kind the kind of operation
     * @param key the key
     * @param argument the value written, added or appended; null for a read
     * @param invokedNs the time of the invocation
     * @return the operation
     */
    public static Operation unknown(String client, Kind kind, String key, @Nullable String argument, long invokedNs) {
        return new Operation(client, kind, key, argument, List.of(), invokedNs, NEVER, Outcome.UNKNOWN, null);
    }

    /** {@return the first element of the result, or null if the result is empty} */
    public @Nullable String value() {
        return result.isEmpty() ? null : result.getFirst();
    }

    /**
     * Tests whether this operation returned before another was invoked.
     *
     * @param other the other operation
     * @return true if this operation precedes it
     */
    public boolean precedes(Operation other) {
        return returnedNs < other.invokedNs;
    }

    /** Returns one line, such as {@code [1.000000 .. 1.002000 s] c1 SET cart:1 "7" ok}. */
    @Override
    public String toString() {
        StringBuilder line = new StringBuilder(80).append('[');
        appendSeconds(line, invokedNs).append(" .. ");
        if (returnedNs == NEVER) {
            line.append('?');
        } else {
            appendSeconds(line, returnedNs);
        }
        line.append(" s] ")
                .append(client)
                .append(' ')
                .append(kind.word())
                .append(' ')
                .append(key);
        if (argument != null) {
            line.append(" \"").append(argument).append('"');
        }
        switch (outcome) {
            case OK -> appendResult(line);
            case FAIL -> line.append(" refused");
            case UNKNOWN -> line.append(" unknown");
        }
        if (receipt != null) {
            line.append(" by ").append(receipt.node()).append('@').append(receipt.offsetBytes());
        }
        return line.toString();
    }

    private static StringBuilder appendSeconds(StringBuilder line, long ns) {
        return line.append(String.format(java.util.Locale.ROOT, "%.6f", ns / NANOS_PER_SECOND));
    }

    private void appendResult(StringBuilder line) {
        boolean isCollection = kind == Kind.MEMBERS || kind == Kind.ELEMENTS;
        if (isCollection) {
            List<String> shown = result.subList(0, Math.min(MAX_DISPLAYED_ELEMENTS, result.size()));
            line.append(" -> ").append(shown);
            if (shown.size() < result.size()) {
                line.append(" and ").append(result.size() - shown.size()).append(" more");
            }
        } else if (!result.isEmpty()) {
            line.append(" -> \"").append(result.getFirst()).append('"');
        } else {
            line.append(kind.isWrite() ? " ok" : " -> (nil)");
        }
    }
}
