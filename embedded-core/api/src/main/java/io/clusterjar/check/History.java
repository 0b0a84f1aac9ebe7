package io.clusterjar.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A record of client operations and their results, in invocation order. This class is thread-safe.
 *
 * <pre>{@code
 * History history = new History(System::nanoTime);
 * History.Pending write = history.invoke("c1", Kind.WRITE, "cart:1", "7");
 * try {
 *     jedis.set("cart:1", "7");
 *     write.ok();
 * } catch (JedisException e) {
 *     write.unknown(); // even after an error reply: an earlier attempt may have succeeded
 * }
 * new RegisterChecker().check(history).orThrow();
 * }</pre>
 *
 * <p>Use {@link Pending#fail} only with clients that do not retry automatically.
 *
 * <p>Timestamps increase strictly: an event that would share the previous timestamp is recorded one nanosecond later.
 * This preserves the order of events when the clock does not advance between them, as in virtual time.
 *
 * @since 0.1.0
 */
public final class History {
    private final LongSupplier clockNs;
    private final List<Operation> operations = new ArrayList<>();
    private final Object lock = new Object();
    private long lastNs = Long.MIN_VALUE;

    /** In a simulation, receives the message for a checker that sees nothing, and whether it has seen something. */
    private @Nullable BiConsumer<String, Boolean> onChecked;

    /**
     * Creates an empty history without a clock. Recorded events get consecutive timestamps; {@link #add} accepts
     * operations with their own.
     */
    public History() {
        this(() -> 0);
    }

    /**
     * Creates an empty history.
     *
     * @param clockNs the source of timestamps in nanoseconds, such as {@code System::nanoTime}
     */
    public History(LongSupplier clockNs) {
        Objects.requireNonNull(clockNs, "clockNs");
        this.clockNs = clockNs;
    }

    /**
     * Creates a history from existing operations.
     *
     * @param operations the operations, with their timestamps
     * @return a new history
     */
    public static History of(Operation... operations) {
        Objects.requireNonNull(operations, "operations");
        return of(List.of(operations));
    }

    /**
     * Creates a history from existing operations.
     *
     * @param operations the operations, with their timestamps
     * @return a new history
     */
    public static History of(List<Operation> operations) {
        Objects.requireNonNull(operations, "operations");
        History history = new History();
        operations.forEach(history::add);
        return history;
    }

    private long nextTimestamp() {
        long now = clockNs.getAsLong();
        lastNs = lastNs == Long.MIN_VALUE ? now : Math.max(now, lastNs + 1);
        return lastNs;
    }

    /**
     * Appends an existing operation.
     *
     * @param operation the operation, with its timestamps
     */
    public void add(Operation operation) {
        Objects.requireNonNull(operation, "operation");
        synchronized (lock) {
            operations.add(operation);
        }
    }

    /**
     * Records the start of an operation. Its outcome is unknown until it is completed.
     *
     * @param client the client's name
     * @param kind the kind of operation
     * @param key the key
     * @param argument the value to write, add or append; null for a read
     * @return the handle that completes the operation
     */
    public Pending invoke(String client, Kind kind, String key, @Nullable String argument) {
        Objects.requireNonNull(client, "client");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(kind, "kind");
        synchronized (lock) {
            Operation invocation = Operation.unknown(client, kind, key, argument, nextTimestamp());
            operations.add(invocation);
            return new Pending(operations.size() - 1, invocation);
        }
    }

    /** {@return the number of operations} */
    public int size() {
        synchronized (lock) {
            return operations.size();
        }
    }

    /** {@return a snapshot of all operations in recording order} Pending operations have an unknown outcome. */
    public List<Operation> operations() {
        synchronized (lock) {
            return List.copyOf(operations);
        }
    }

    /**
     * Filters this history by kind.
     *
     * @param kinds the kinds to keep
     * @return a new history
     */
    public History only(Kind... kinds) {
        Objects.requireNonNull(kinds, "kinds");
        List<Kind> included = List.of(kinds);
        History selected = of(operations().stream()
                .filter(operation -> included.contains(operation.kind()))
                .toList());
        selected.onChecked = onChecked;
        return selected;
    }

    /**
     * Returns a checker's verdict, unless that passes only because there is no operation of its kinds. A simulation
     * judges this over all seeds instead, because faults can leave one seed without any.
     */
    Verdict requireSeen(String checker, Predicate<Kind> supported, Verdict verdict) {
        List<Operation> seen = operations().stream()
                .filter(operation -> supported.test(operation.kind()))
                .toList();
        String problem = checker + " has seen no operation that it can check. Only a SimulatedClient after"
                + " recordIn(history) records its calls; record those of other clients with history.invoke(..)";
        if (onChecked != null) {
            onChecked.accept(problem, seen.stream().anyMatch(operation -> operation.outcome() == Outcome.OK));
        }
        return onChecked == null && seen.isEmpty() && verdict.isPass() ? Verdict.unknown(problem) : verdict;
    }

    /** Returns one line per operation. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Operation operation : operations()) {
            text.append(operation).append('\n');
        }
        return text.toString();
    }

    /** An operation in progress. Completing it a second time throws {@link IllegalStateException}. */
    public final class Pending {
        private final int index;
        private final Operation invocation;
        private boolean completed;

        private Pending(int index, Operation invocation) {
            this.index = index;
            this.invocation = invocation;
        }

        /** Records success without a result. */
        public void ok() {
            complete(Outcome.OK, List.of(), null);
        }

        /**
         * Records success with a single result.
         *
         * @param value the result, or null for a nil reply
         */
        public void ok(@Nullable String value) {
            complete(Outcome.OK, value == null ? List.of() : List.of(value), null);
        }

        /**
         * Records success with a collection as the result.
         *
         * @param elements the returned elements
         */
        public void ok(List<String> elements) {
            complete(Outcome.OK, List.copyOf(elements), null);
        }

        /**
         * Records success and the node that acknowledged the write.
         *
         * @param value the result, or null if there is none
         * @param receipt the acknowledging node and its replication offset
         */
        public void ok(@Nullable String value, Receipt receipt) {
            complete(Outcome.OK, value == null ? List.of() : List.of(value), receipt);
        }

        /** Records that the operation was rejected and definitely had no effect. */
        public void fail() {
            complete(Outcome.FAIL, List.of(), null);
        }

        /** Records that the operation may or may not have taken effect, as after a timeout. */
        public void unknown() {
            complete(Outcome.UNKNOWN, List.of(), null);
        }

        private void complete(Outcome outcome, List<String> result, @Nullable Receipt receipt) {
            synchronized (lock) {
                if (completed) {
                    throw new IllegalStateException("The operation is already complete: " + operations.get(index));
                }
                completed = true;
                operations.set(
                        index,
                        new Operation(
                                invocation.client(),
                                invocation.kind(),
                                invocation.key(),
                                invocation.argument(),
                                result,
                                invocation.invokedNs(),
                                nextTimestamp(),
                                outcome,
                                receipt));
            }
        }
    }
}
