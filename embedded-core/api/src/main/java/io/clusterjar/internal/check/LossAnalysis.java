package io.clusterjar.internal.check;

import io.clusterjar.check.History;
import io.clusterjar.check.Kind;
import io.clusterjar.check.LossReport;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Outcome;
import io.clusterjar.check.Receipt;
import io.clusterjar.check.Succession;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Finds and classifies lost writes by the rules that {@link io.clusterjar.check.LossChecker} documents. */
public final class LossAnalysis {
    private final LossWindows windows;
    private final List<Succession> successions;
    private final BiPredicate<String, String> migrated;

    /**
     * Creates an analysis that also excuses losses during slot migration, whose state Redis does not replicate.
     *
     * @param migrated tests whether a node (first argument) imported or migrated the slot of a key (second argument)
     */
    public LossAnalysis(LossWindows windows, List<Succession> successions, BiPredicate<String, String> migrated) {
        this.migrated = migrated;
        this.windows = windows;
        this.successions = successions.stream()
                .sorted(Comparator.comparingLong(Succession::atNs))
                .toList();
    }

    /** Lists the lost writes of a history that ends with a read of each key. */
    public LossReport report(History history) {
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
                deletes.computeIfAbsent(operation.key(), key -> new ArrayList<>())
                        .add(operation);
            } else if (operation.kind() != Kind.INCREMENT && operation.argument() != null) {
                writes.computeIfAbsent(operation.key(), key -> new ArrayList<>())
                        .add(operation);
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
        return new LossReport(acknowledged, classifyAll(lostWrites));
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

    private List<LossReport.Loss> classifyAll(List<Operation> lostWrites) {
        List<LossReport.Loss> losses = new ArrayList<>();
        Map<Succession, Operation> first = new HashMap<>();
        for (Operation write : lostWrites) {
            LossReport.Loss loss = excuseIfMigrated(write, classify(write));
            Succession succession = loss.succession();
            if (loss.excused() && succession != null && !succession.isEmptyRestart()) {
                Operation earliest = first.computeIfAbsent(succession, key -> write);
                if (write.invokedNs() - earliest.returnedNs() > windows.maxWindowNs()) {
                    loss = new LossReport.Loss(
                            write,
                            succession,
                            false,
                            "it was acknowledged more than maxLag after the first lost write");
                }
            }
            losses.add(loss);
        }
        return losses;
    }

    private LossReport.Loss excuseIfMigrated(Operation write, LossReport.Loss loss) {
        if (loss.excused()) {
            return loss;
        }
        for (Succession succession : successions) {
            if (migrated.test(succession.master(), write.key())
                    && write.invokedNs() <= succession.atNs() + windows.latestAfterRestartNs()) {
                return new LossReport.Loss(
                        write, null, true, "its slot was migrated, and " + succession.master() + " was replaced");
            }
        }
        return loss;
    }

    /** Follows a write through successive masters until one lacks it. */
    private LossReport.Loss classify(Operation write) {
        Receipt receipt = write.receipt();
        if (receipt == null) {
            return new LossReport.Loss(write, null, false, "it has no receipt, so the acknowledging node is unknown");
        }
        String holder = receipt.node();
        String replicationId = receipt.history();
        long sinceNs = write.invokedNs(); // it may have executed long before the reply arrived
        long atNs = write.returnedNs();
        for (Succession succession : successions) {
            if (!succession.master().equals(holder) || !isWithin(succession, sinceNs, atNs)) {
                continue;
            }
            if (!containsWrite(succession, receipt.offsetBytes(), replicationId)) {
                return excuse(write, receipt, succession);
            }
            replicationId = ""; // the successor's stream has the same prefix
            holder = succession.successor();
            sinceNs = Math.max(sinceNs, succession.atNs());
            atNs = Math.max(atNs, succession.atNs());
        }
        return new LossReport.Loss(
                write, null, false, "it was on " + holder + ", which was not replaced within the loss window");
    }

    /**
     * Returns true if a write between {@code sinceNs} and {@code atNs} may precede the master's restart, or its
     * discovery that it was replaced.
     */
    private boolean isWithin(Succession succession, long sinceNs, long atNs) {
        if (succession.isEmptyRestart()) {
            return sinceNs <= succession.atNs();
        }
        if (sinceNs <= latestNs(succession)) {
            return true;
        }
        return successions.stream()
                .filter(Succession::isEmptyRestart)
                .filter(restart -> restart.master().equals(succession.master()))
                .filter(restart -> restart.atNs() >= succession.atNs() && restart.atNs() <= atNs)
                .anyMatch(restart -> sinceNs <= latestNs(restart));
    }

    /** Returns the latest time at which the master may be unaware of its replacement. */
    private long latestNs(Succession succession) {
        return succession.atNs()
                + windows.latestAfterNs(succession)
                + succession.stoodStill().toNanos();
    }

    /** Returns true if the successor restarted between the write and its promotion. */
    private boolean restartedSince(Operation write, Succession promotion) {
        return successions.stream()
                .filter(Succession::isEmptyRestart)
                .filter(restart -> restart.master().equals(promotion.successor()))
                .anyMatch(restart -> restart.atNs() >= write.invokedNs() && restart.atNs() <= promotion.atNs());
    }

    private LossReport.Loss excuse(Operation write, Receipt receipt, Succession succession) {
        @Nullable String violation = null;
        if (succession.isEmptyRestart()) {
            return new LossReport.Loss(write, succession, true, succession.master() + " was restarted");
        }
        if (receipt.confirmedBy().contains(succession.successor()) && !restartedSince(write, succession)) {
            violation = "the promoted replica, " + succession.successor() + ", had confirmed it";
        } else if (!succession.byHand()
                && !hasOtherReplicationId(succession, receipt.history())
                && write.returnedNs() < succession.atNs() - windows.maxAgeNs()) {
            violation = "it is too old to be missing from the promoted replica, " + succession.successor();
        }
        String reason = violation != null
                ? violation
                : "above the offset " + succession.offsetBytes() + " of " + succession.successor()
                        + " at its promotion";
        return new LossReport.Loss(write, succession, violation == null, reason);
    }

    /**
     * Returns true if the replication IDs differ. Redis can elect a replica that still has a previous master's data.
     */
    private static boolean hasOtherReplicationId(Succession succession, String id) {
        return !id.isEmpty() && !succession.history().isEmpty() && !id.equals(succession.history());
    }

    /** Returns true if the successor appears to have the write at {@code offset} of replication ID {@code id}. */
    private static boolean containsWrite(Succession succession, long offset, String id) {
        return !succession.isEmptyRestart()
                && !hasOtherReplicationId(succession, id)
                && offset <= succession.offsetBytes();
    }
}
