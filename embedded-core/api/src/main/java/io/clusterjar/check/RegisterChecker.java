package io.clusterjar.check;

import io.clusterjar.internal.check.IndexSort;
import io.clusterjar.internal.check.PairInterner;
import io.clusterjar.internal.check.PerKeyChecks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A linearizability checker for registers whose written values are unique per key. It runs in {@code O(n log n)}.
 *
 * <p>Every key is initially absent. A write with an unknown outcome counts only if its value was read. A rejected write
 * may be retried. The verdict is {@link Verdict.Answer#UNKNOWN} for a history with {@link Kind#DELETE}, a value written
 * twice, or a key that is both set and incremented; use {@link LinearizabilityChecker} for those.
 *
 * <p>The algorithm is from Gibbons and Korach, "Testing Shared Memories", 1997. Unique values identify the write that
 * each read observed. A write and its reads form a cluster that no other write may interrupt, with a first return
 * {@code f} and a last invocation {@code s}. Cluster A cannot precede B if {@code B.f < A.s}, so the two conflict
 * exactly when {@code A.f < B.s} and {@code B.f < A.s}. The intervals of clusters with {@code f < s} must therefore not
 * overlap, and no other cluster may lie entirely within one.
 *
 * @since 0.1.0
 */
public final class RegisterChecker implements Checker {
    private static final int NONE = -1;

    /** Creates a checker. */
    public RegisterChecker() {}

    @Override
    public Verdict check(History history) {
        return history.requireSeen(
                "RegisterChecker",
                kind -> kind == Kind.WRITE || kind == Kind.READ,
                check(PerKeyChecks.normalize(history)));
    }

    private static Verdict check(List<Operation> operations) {
        Set<String> mixed = PerKeyChecks.setAndIncremented(operations);
        if (mixed.isEmpty()) {
            return new Search(operations).run();
        }
        Verdict verdict = new Search(operations.stream()
                        .filter(operation -> !mixed.contains(operation.key()))
                        .toList())
                .run();
        return verdict.isPass()
                ? Verdict.unknown("RegisterChecker does not support keys that are both set and incremented, such as "
                        + mixed.iterator().next() + "; use LinearizabilityChecker with a model of both")
                : verdict;
    }

    /** The clusters of a history in parallel arrays, one per key and value. */
    private static final class Search {
        private final List<Operation> operations;
        private final PairInterner keys = new PairInterner();
        private final PairInterner values = new PairInterner();
        private final int[] valueOf;
        private int[] writeOf = new int[0];
        private int[] firstReturn = new int[0];
        private int[] lastInvoke = new int[0];
        private boolean[] read = new boolean[0];
        private long[] f = new long[0];
        private long[] s = new long[0];

        Search(List<Operation> operations) {
            this.operations = operations;
            this.valueOf = new int[operations.size()];
        }

        Verdict run() {
            Verdict unsupported = collect();
            if (unsupported != null) {
                return unsupported;
            }
            Verdict violation = checkWrites();
            if (violation == null) {
                violation = checkReads();
            }
            if (violation == null) {
                violation = checkZones();
            }
            return violation == null ? Verdict.pass() : violation;
        }

        /** Numbers keys and values. A key's values are in group {@code key}, and its absence in group {@code ~key}. */
        private @Nullable Verdict collect() {
            for (int i = 0; i < valueOf.length; i++) {
                Operation operation = operations.get(i);
                valueOf[i] = NONE;
                if (operation.kind() == Kind.DELETE) {
                    return Verdict.unknown(
                            "RegisterChecker does not support deletes; use LinearizabilityChecker:\n  " + operation);
                }
                boolean write = operation.kind() == Kind.WRITE && operation.argument() != null;
                boolean reading = operation.kind() == Kind.READ && operation.outcome() == Outcome.OK;
                if (write || reading) {
                    String value = write ? operation.argument() : operation.value();
                    int key = keys.intern(0, operation.key());
                    valueOf[i] = value == null ? values.intern(~key, "") : values.intern(key, value);
                }
            }
            return null;
        }

        private @Nullable Verdict checkWrites() {
            int count = values.size();
            writeOf = filled(count);
            firstReturn = filled(count);
            lastInvoke = filled(count);
            read = new boolean[count];
            f = new long[count];
            s = new long[count];
            for (int cluster = 0; cluster < count; cluster++) {
                f[cluster] = isAbsence(cluster) ? Long.MIN_VALUE : Operation.NEVER;
                s[cluster] = Long.MIN_VALUE;
            }
            for (int i = 0; i < valueOf.length; i++) {
                if (valueOf[i] != NONE && operations.get(i).kind() == Kind.WRITE) {
                    int cluster = valueOf[i];
                    int previous = writeOf[cluster];
                    if (previous == NONE || isRejected(previous)) {
                        writeOf[cluster] = i;
                    } else if (!isRejected(i)) {
                        return Verdict.unknown("a value was written twice; use LinearizabilityChecker:\n  "
                                + operations.get(previous) + "\n  " + operations.get(i));
                    }
                    if (!isRejected(i)) {
                        include(cluster, i);
                    }
                }
            }
            return null;
        }

        /** Returns true if the write definitely had no effect, so that a retry may repeat its value. */
        private boolean isRejected(int write) {
            return operations.get(write).outcome() == Outcome.FAIL;
        }

        private static int[] filled(int count) {
            int[] array = new int[count];
            Arrays.fill(array, NONE);
            return array;
        }

        private boolean isAbsence(int cluster) {
            return values.group(cluster) < 0;
        }

        private int keyOf(int cluster) {
            int group = values.group(cluster);
            return group < 0 ? ~group : group;
        }

        private void include(int cluster, int index) {
            Operation operation = operations.get(index);
            if (operation.returnedNs() < f[cluster]) {
                f[cluster] = operation.returnedNs();
                firstReturn[cluster] = index;
            }
            if (operation.invokedNs() > s[cluster] || lastInvoke[cluster] == NONE) {
                s[cluster] = operation.invokedNs();
                lastInvoke[cluster] = index;
            }
        }

        private @Nullable Verdict checkReads() {
            for (int i = 0; i < valueOf.length; i++) {
                Operation reading = operations.get(i);
                if (valueOf[i] == NONE || reading.kind() != Kind.READ) {
                    continue;
                }
                int cluster = valueOf[i];
                read[cluster] = true;
                if (!isAbsence(cluster)) {
                    if (writeOf[cluster] == NONE) {
                        return Verdict.violation("a value was read that was never written:", List.of(reading));
                    }
                    Operation write = operations.get(writeOf[cluster]);
                    if (isRejected(writeOf[cluster])) {
                        return Verdict.violation("a value was read whose write was refused:", List.of(write, reading));
                    }
                    if (reading.precedes(write)) {
                        return Verdict.violation("a value was read before it was written:", List.of(reading, write));
                    }
                }
                include(cluster, i);
            }
            return null;
        }

        /** Returns true if the cluster's write succeeded or was read. */
        private boolean isEffective(int cluster) {
            int write = writeOf[cluster];
            return read[cluster] || (write != NONE && operations.get(write).outcome() == Outcome.OK);
        }

        private @Nullable Verdict checkZones() {
            int count = values.size();
            int[] order = new int[count];
            int effectiveCount = 0;
            for (int cluster = 0; cluster < count; cluster++) {
                if (isEffective(cluster)) {
                    order[effectiveCount++] = cluster;
                }
            }
            long[] low = new long[count];
            long[] key = new long[count];
            for (int cluster = 0; cluster < count; cluster++) {
                low[cluster] = Math.min(f[cluster], s[cluster]);
                key[cluster] = keyOf(cluster);
            }
            IndexSort.sort(order, effectiveCount, low);
            IndexSort.sort(order, effectiveCount, key);
            return sweep(order, effectiveCount);
        }

        /** Scans each key's intervals by start time; {@code open} is the latest cluster with {@code f < s}. */
        private @Nullable Verdict sweep(int[] order, int effectiveCount) {
            int open = NONE;
            for (int i = 0; i < effectiveCount; i++) {
                int cluster = order[i];
                if (open != NONE && keyOf(open) != keyOf(cluster)) {
                    open = NONE;
                }
                if (open != NONE && f[open] < s[cluster] && f[cluster] < s[open]) {
                    return conflict(open, cluster);
                }
                if (f[cluster] < s[cluster]) {
                    open = cluster;
                }
            }
            return null;
        }

        private Verdict conflict(int a, int b) {
            List<Operation> witnesses = new ArrayList<>();
            for (int index :
                    new int[] {writeOf[a], writeOf[b], firstReturn[a], lastInvoke[b], firstReturn[b], lastInvoke[a]}) {
                if (index != NONE && !witnesses.contains(operations.get(index))) {
                    witnesses.add(operations.get(index));
                }
            }
            witnesses.sort((one, other) -> Long.compare(one.invokedNs(), other.invokedNs()));
            return Verdict.violation(
                    "key " + keys.text(keyOf(a)) + " is not linearizable: " + name(a) + " reappeared after " + name(b)
                            + " had replaced it:",
                    witnesses);
        }

        private String name(int cluster) {
            return isAbsence(cluster) ? "absence" : '"' + values.text(cluster) + '"';
        }
    }
}
