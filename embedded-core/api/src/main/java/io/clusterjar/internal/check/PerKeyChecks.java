package io.clusterjar.internal.check;

import io.clusterjar.check.History;
import io.clusterjar.check.Kind;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Outcome;
import io.clusterjar.check.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Helpers for checking each key of a history independently. */
public final class PerKeyChecks {
    private PerKeyChecks() {}

    /**
     * Returns the operations, with READ changed to COUNT for keys that may have been incremented and were never set.
     */
    public static List<Operation> normalize(History history) {
        List<Operation> operations = history.operations();
        Set<String> counters = keysOf(operations, Kind.INCREMENT);
        if (counters.isEmpty()) {
            return operations;
        }
        counters.removeAll(keysOf(operations, Kind.WRITE));
        return operations.stream()
                .map(operation -> operation.kind() == Kind.READ && counters.contains(operation.key())
                        ? asCount(operation)
                        : operation)
                .toList();
    }

    private static Operation asCount(Operation read) {
        return new Operation(
                read.client(),
                Kind.COUNT,
                read.key(),
                read.argument(),
                read.result(),
                read.invokedNs(),
                read.returnedNs(),
                read.outcome(),
                read.receipt());
    }

    /** Returns the keys that were read and may have been both set and incremented. */
    public static Set<String> setAndIncremented(List<Operation> operations) {
        Set<String> keys = keysOf(operations, Kind.INCREMENT);
        if (!keys.isEmpty()) {
            keys.retainAll(keysOf(operations, Kind.WRITE));
        }
        if (!keys.isEmpty()) {
            keys.retainAll(keysOf(operations, Kind.READ));
        }
        return keys;
    }

    /** Returns the keys with an operation of this kind that was not rejected. */
    private static Set<String> keysOf(List<Operation> operations, Kind kind) {
        Set<String> keys = new LinkedHashSet<>();
        for (Operation operation : operations) {
            if (operation.kind() == kind && operation.outcome() != Outcome.FAIL) {
                keys.add(operation.key());
            }
        }
        return keys;
    }

    /**
     * Checks each key and returns the first violation, otherwise the first unknown verdict, otherwise a pass.
     * Operations with neither an effect nor a result are skipped.
     *
     * @param supported the kinds passed to {@code check}; a violation becomes unknown if another kind modified the key
     */
    public static Verdict checkEachKey(
            List<Operation> all, Predicate<Kind> supported, Function<List<Operation>, Verdict> check) {
        Map<String, List<Operation>> keys = new LinkedHashMap<>();
        Map<String, Operation> unsupportedWrites = new HashMap<>();
        for (Operation operation : all) {
            boolean writes = operation.kind().isWrite();
            boolean irrelevant =
                    operation.outcome() == Outcome.FAIL || (operation.outcome() == Outcome.UNKNOWN && !writes);
            if (supported.test(operation.kind()) && !irrelevant) {
                keys.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
            } else if (writes && !irrelevant) {
                unsupportedWrites.putIfAbsent(operation.key(), operation);
            }
        }
        Verdict result = Verdict.pass();
        for (List<Operation> operations : keys.values()) {
            Verdict verdict = check.apply(operations);
            Operation other = unsupportedWrites.get(operations.getFirst().key());
            if (verdict.isViolation() && other != null) {
                verdict = Verdict.unknown(
                        "the key was also modified by an operation that this checker does not support:\n  " + other);
            }
            if (verdict.isViolation()) {
                return verdict;
            }
            if (result.isPass()) {
                result = verdict;
            }
        }
        return result;
    }
}
