package io.clusterjar.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A checker that finds lost acknowledged writes and decides whether Redis Cluster permits (excuses) each loss.
 *
 * <p>The last read of each key determines what is lost: a missing member or element, or a register value that an older
 * value replaced. A write that may have been deleted before that read is not lost. Values, members and elements must be
 * unique within a key.
 *
 * <p>A loss in a failover is excused if all of these hold:
 *
 * <ul>
 *   <li>A replica replaced the master that acknowledged the write.
 *   <li>The write lies beyond the replica's offset at its promotion.
 *   <li>The replica had not confirmed the write through {@code WAIT}, or has since restarted empty.
 *   <li>The write may have executed within the window of the {@link LossContract}.
 * </ul>
 *
 * <p>A replaced master that restarts in isolation gets a new window, because Redis lets it serve until it detects the
 * isolation. If the promoted replica had the write, the same rules apply to its own replacement. A master that restarts
 * empty before it is replaced may lose all earlier writes. After a manual failover the window is longer, and the
 * replica's data may be of any age.
 *
 * @since 0.1.0
 */
public final class LossChecker implements Checker {
    private final LossContract contract;
    private final List<Succession> successions;
    private final BiPredicate<String, String> migrated;

    /** Creates a checker that treats every lost write as a violation. */
    public LossChecker() {
        this(LossContract.of(java.time.Duration.ZERO), List.of());
    }

    /**
     * Creates a checker that excuses the losses that a contract permits.
     *
     * @param contract the permitted losses
     * @param successions all promotions and empty restarts, timed by the history's clock
     */
    public LossChecker(LossContract contract, List<Succession> successions) {
        this(contract, successions, (node, key) -> false);
    }

    /**
     * Creates a checker that also excuses losses during slot migration, whose state Redis does not replicate.
     *
     * @param migrated tests whether a node (first argument) imported or migrated the slot of a key (second argument)
     */
    LossChecker(LossContract contract, List<Succession> successions, BiPredicate<String, String> migrated) {
        this.migrated = migrated;
        this.contract = Objects.requireNonNull(contract, "contract");
        this.successions = Objects.requireNonNull(successions, "successions").stream()
                .sorted(Comparator.comparingLong(Succession::atNs))
                .toList();
    }

    @Override
    public Verdict check(History history) {
        return report(history).verdict();
    }

    /**
     * Lists the lost writes of a history.
     *
     * @param history a history that ends with a read of each key
     * @return the lost writes, each with its reason
     */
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
                if (write.invokedNs() - earliest.returnedNs() > contract.maxWindowNs()) {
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
                    && write.invokedNs() <= succession.atNs() + contract.latestAfterRestartNs()) {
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
            if (!succession.containsWrite(receipt.offsetBytes(), replicationId)) {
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
                + contract.latestAfterNs(succession)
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
                && !succession.hasOtherReplicationId(receipt.history())
                && write.returnedNs() < succession.atNs() - contract.maxAgeNs()) {
            violation = "it is too old to be missing from the promoted replica, " + succession.successor();
        }
        String reason = violation != null
                ? violation
                : "above the offset " + succession.offsetBytes() + " of " + succession.successor()
                        + " at its promotion";
        return new LossReport.Loss(write, succession, violation == null, reason);
    }
}
