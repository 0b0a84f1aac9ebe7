package io.clusterjar.check;

import io.clusterjar.internal.check.IndexSort;
import io.clusterjar.internal.check.PerKeyChecks;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * A checker for the bounds of counter values. Each value read must include all increments acknowledged before the read
 * began, and at most those invoked before it returned.
 *
 * <p>This is weaker than linearizability, but runs in {@code O(n log n)} and reports the size of the error. If a
 * counter is out of bounds but was also set or deleted, the verdict is {@link Verdict.Answer#UNKNOWN}.
 *
 * @since 0.1.0
 */
public final class CounterChecker implements Checker {
    /** Creates a checker. */
    public CounterChecker() {}

    @Override
    public Verdict check(History history) {
        Predicate<Kind> supported = kind -> kind == Kind.INCREMENT || kind == Kind.COUNT;
        Verdict verdict =
                PerKeyChecks.checkEachKey(PerKeyChecks.normalize(history), supported, CounterChecker::checkKey);
        return history.requireSeen("CounterChecker", supported, verdict);
    }

    private static long amount(Operation increment) {
        String argument = increment.argument();
        return argument == null ? 1 : Long.parseLong(argument);
    }

    /** Prefix sums of increments in time order. */
    private record PrefixSums(long[] times, long[] sums) {
        static PrefixSums of(List<Operation> operations, Predicate<Operation> filter, boolean byReturn) {
            List<Operation> selected = operations.stream().filter(filter).toList();
            long[] timesNs = new long[selected.size()];
            int[] order = new int[selected.size()];
            for (int i = 0; i < timesNs.length; i++) {
                timesNs[i] = byReturn
                        ? selected.get(i).returnedNs()
                        : selected.get(i).invokedNs();
                order[i] = i;
            }
            IndexSort.sort(order, order.length, timesNs);
            long[] times = new long[timesNs.length];
            long[] sums = new long[timesNs.length + 1];
            for (int i = 0; i < timesNs.length; i++) {
                times[i] = timesNs[order[i]];
                sums[i + 1] = sums[i] + amount(selected.get(order[i]));
            }
            return new PrefixSums(times, sums);
        }

        /** Returns the sum of the increments before {@code time}, or up to and including it. */
        long until(long time, boolean inclusive) {
            int index = Arrays.binarySearch(times, time);
            int count = index < 0 ? -index - 1 : index;
            if (index >= 0) {
                while (count > 0 && times[count - 1] == time) {
                    count--;
                }
                while (inclusive && count < times.length && times[count] == time) {
                    count++;
                }
            }
            return sums[count];
        }
    }

    private static Verdict checkKey(List<Operation> operations) {
        Predicate<Operation> increment = operation -> operation.kind() == Kind.INCREMENT;
        Predicate<Operation> certain = increment.and(operation -> operation.outcome() == Outcome.OK);
        Predicate<Operation> possible = increment.and(operation -> operation.outcome() != Outcome.FAIL);
        Predicate<Operation> up = operation -> operation.kind() == Kind.INCREMENT && amount(operation) > 0;
        PrefixSums certainUp = PrefixSums.of(operations, certain.and(up), true);
        PrefixSums certainDown = PrefixSums.of(operations, certain.and(up.negate()), true);
        PrefixSums possibleUp = PrefixSums.of(operations, possible.and(up), false);
        PrefixSums possibleDown = PrefixSums.of(operations, possible.and(up.negate()), false);
        for (Operation read : operations) {
            boolean hasResult = read.outcome() == Outcome.OK && (read.kind() == Kind.COUNT || read.value() != null);
            if (!hasResult) {
                continue;
            }
            String text = read.value();
            long value = text == null ? 0 : Long.parseLong(text);
            long min = certainUp.until(read.invokedNs(), false) + possibleDown.until(read.returnedNs(), true);
            long max = possibleUp.until(read.returnedNs(), true) + certainDown.until(read.invokedNs(), false);
            if (read.kind() == Kind.INCREMENT) { // The result always includes the operation's own increment.
                long own = amount(read);
                min += Math.max(own, 0);
                max += Math.min(own, 0);
            }
            if (value < min || value > max) {
                String problem = value < min
                        ? "lost " + (min - value) + " in acknowledged increments"
                        : "counted " + (value - max) + " more than was requested";
                return Verdict.violation(
                        "counter " + read.key() + " " + problem + ": " + value + " is not within " + min + " to " + max
                                + ":",
                        List.of(read));
            }
        }
        return Verdict.pass();
    }
}
