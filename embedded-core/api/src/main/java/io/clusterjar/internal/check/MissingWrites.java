package io.clusterjar.internal.check;

import io.clusterjar.check.History;
import io.clusterjar.check.Kind;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The acknowledged writes whose effect is absent from the last read of their key.
 *
 * @param acknowledged the number of acknowledged writes that a later read checked
 * @param writes in order of acknowledgement
 */
public record MissingWrites(int acknowledged, List<Operation> writes) {
    /** Compares the writes of a history with its last read of each key. */
    public static MissingWrites of(History history) {
        Map<String, Operation> last = new LinkedHashMap<>();
        Map<String, List<Operation>> writes = new LinkedHashMap<>();
        Map<String, List<Operation>> deletes = new HashMap<>();
        for (Operation operation : history.operations()) {
            boolean read = operation.kind() == Kind.READ
                    || operation.kind() == Kind.MEMBERS
                    || operation.kind() == Kind.ELEMENTS;
            if (read && operation.outcome() == Outcome.OK) {
                last.merge(operation.key(), operation, (a, b) -> a.invokedNs() > b.invokedNs() ? a : b);
            } else if (operation.kind() == Kind.DELETE) {
                deletes.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
            } else if (operation.kind() != Kind.INCREMENT && operation.argument() != null) {
                writes.computeIfAbsent(operation.key(), _ -> new ArrayList<>()).add(operation);
            }
        }
        int acknowledged = 0;
        List<Operation> lostWrites = new ArrayList<>();
        for (Map.Entry<String, Operation> entry : last.entrySet()) {
            List<Operation> keyWrites = writes.getOrDefault(entry.getKey(), List.of());
            for (Operation write : keyWrites) {
                if (write.outcome() == Outcome.OK && write.precedes(entry.getValue())) {
                    acknowledged++;
                }
            }
            collectLost(entry.getValue(), keyWrites, deletes.getOrDefault(entry.getKey(), List.of()), lostWrites);
        }
        lostWrites.sort(Comparator.comparingLong(Operation::returnedNs));
        return new MissingWrites(acknowledged, lostWrites);
    }

    private static void collectLost(
            Operation read, List<Operation> writes, List<Operation> deletes, List<Operation> lostWrites) {
        Set<String> present = new HashSet<>(read.result());
        Operation surviving = null;
        for (Operation write : writes) {
            if (write.kind() == Kind.WRITE && present.contains(write.argument())) {
                surviving = write;
            }
        }
        for (Operation write : writes) {
            if (write.outcome() != Outcome.OK || !write.precedes(read)) {
                continue;
            }
            boolean lost = write.kind() == Kind.WRITE
                    ? surviving == null ? present.isEmpty() : surviving.precedes(write)
                    : !present.contains(write.argument());
            if (lost && (surviving != null || !mayHaveBeenDeleted(write, read, deletes))) {
                lostWrites.add(write);
            }
        }
    }

    private static boolean mayHaveBeenDeleted(Operation write, Operation read, List<Operation> deletes) {
        return deletes.stream()
                .anyMatch(delete ->
                        delete.outcome() != Outcome.FAIL && !delete.precedes(write) && !read.precedes(delete));
    }
}
