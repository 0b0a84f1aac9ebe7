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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds and classifies lost writes by the rules that {@link io.clusterjar.check.LossChecker} documents. */
public final class LossAnalysis {
    private final LossWindows windows;
    private final List<Succession> successions;
    private final List<SlotHandoff> handoffs;
    private final BiPredicate<String, String> migrated;
    private final Function<Succession, @Nullable Long> demotedNs;

    /** The period in which a master received a write, from a client or by a handoff, and its place in the stream. */
    private record Arrival(long fromNs, long toNs, Receipt receipt) {}

    /** A loss, and the arrival of the write in the shard that lost it. The arrival is null without a receipt. */
    private record Finding(LossReport.Loss loss, @Nullable Arrival arrival) {}

    /** Creates an analysis for a run without atomic slot migration. */
    public LossAnalysis(LossWindows windows, List<Succession> successions, BiPredicate<String, String> migrated) {
        this(windows, successions, List.of(), migrated);
    }

    /**
     * Creates an analysis that also excuses losses during slot migration, whose state Redis does not replicate.
     *
     * @param handoffs the atomic slot migrations, oldest first
     * @param migrated tests whether a node (first argument) imported or migrated the slot of a key (second argument)
     */
    public LossAnalysis(
            LossWindows windows,
            List<Succession> successions,
            List<SlotHandoff> handoffs,
            BiPredicate<String, String> migrated) {
        this(windows, successions, handoffs, migrated, succession -> null);
    }

    /**
     * Creates an analysis that also follows managed failovers.
     *
     * @param demotedNs returns when a managed failover's old master was demoted, or null for another succession
     */
    LossAnalysis(
            LossWindows windows,
            List<Succession> successions,
            List<SlotHandoff> handoffs,
            BiPredicate<String, String> migrated,
            Function<Succession, @Nullable Long> demotedNs) {
        this.demotedNs = demotedNs;
        this.handoffs = handoffs;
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
        List<Finding> findings = new ArrayList<>();
        Map<Succession, Long> firstLostNs = new HashMap<>();
        for (Operation write : lostWrites) {
            Finding finding = classify(write);
            LossReport.Loss loss = excuseIfMigrated(write, finding.loss());
            Succession succession = loss.succession();
            Arrival arrival = finding.arrival();
            if (loss.excused() && succession != null && !succession.isEmptyRestart() && arrival != null) {
                firstLostNs.merge(succession, arrival.toNs(), Math::min);
            }
            findings.add(new Finding(loss, arrival));
        }
        return findings.stream().map(finding -> checkLag(finding, firstLostNs)).toList();
    }

    private LossReport.Loss checkLag(Finding finding, Map<Succession, Long> firstLostNs) {
        LossReport.Loss loss = finding.loss();
        Arrival arrival = finding.arrival();
        Long firstNs = firstLostNs.get(loss.succession());
        if (!loss.excused()
                || arrival == null
                || firstNs == null
                || arrival.fromNs() - firstNs <= windows.maxWindowNs()) {
            return loss;
        }
        return new LossReport.Loss(
                loss.write(),
                loss.succession(),
                false,
                "it was acknowledged more than maxLag after the first lost write");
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

    private Finding classify(Operation write) {
        Receipt receipt = write.receipt();
        if (receipt == null) {
            String reason = "it has no receipt, so the acknowledging node is unknown";
            return new Finding(new LossReport.Loss(write, null, false, reason), null);
        }
        // It may have executed long before the reply arrived.
        return follow(write, new Arrival(write.invokedNs(), write.returnedNs(), receipt), 0);
    }

    /** Follows a write through successive masters, and the handoffs from {@code firstHandoff}, until one lacks it. */
    private Finding follow(Operation write, Arrival arrival, int firstHandoff) {
        String holder = arrival.receipt().node();
        String replicationId = arrival.receipt().history();
        long sinceNs = arrival.fromNs();
        long atNs = arrival.toNs();
        int next = findHandoff(firstHandoff, holder, write.key(), sinceNs);
        for (Succession succession : successions) {
            if (next >= 0 && handoffs.get(next).atNs() < succession.atNs()) {
                break;
            }
            if (!succession.master().equals(holder) || !isWithin(succession, sinceNs, atNs)) {
                continue;
            }
            if (!containsWrite(succession, arrival.receipt().offsetBytes(), replicationId)) {
                return new Finding(excuse(write, arrival, succession), arrival);
            }
            replicationId = ""; // the successor's stream has the same prefix
            holder = succession.successor();
            sinceNs = Math.max(sinceNs, succession.atNs());
            atNs = Math.max(atNs, succession.atNs());
            next = findHandoff(firstHandoff, holder, write.key(), sinceNs);
        }
        if (next >= 0) {
            SlotHandoff handoff = handoffs.get(next);
            return follow(write, new Arrival(handoff.atNs(), handoff.atNs(), handoff.target()), next + 1);
        }
        String reason = "it was on " + holder + ", which was not replaced within the loss window";
        return new Finding(new LossReport.Loss(write, null, false, reason), arrival);
    }

    /** Returns the index of the next handoff that moves the key away from {@code holder}, or -1. */
    private int findHandoff(int from, String holder, String key, long sinceNs) {
        for (int i = from; i < handoffs.size(); i++) {
            if (handoffs.get(i).atNs() >= sinceNs && handoffs.get(i).moves(holder, key)) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns true if a write between {@code sinceNs} and {@code atNs} may precede the master's restart, or its
     * discovery that it was replaced.
     */
    private boolean isWithin(Succession succession, long sinceNs, long atNs) {
        if (succession.isEmptyRestart()) {
            return sinceNs <= succession.atNs();
        }
        Long endNs = demotedNs.apply(succession);
        if (endNs != null) {
            return sinceNs <= endNs;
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
    private boolean restartedSince(Arrival arrival, Succession promotion) {
        return successions.stream()
                .filter(Succession::isEmptyRestart)
                .filter(restart -> restart.master().equals(promotion.successor()))
                .anyMatch(restart -> restart.atNs() >= arrival.fromNs() && restart.atNs() <= promotion.atNs());
    }

    private LossReport.Loss excuse(Operation write, Arrival arrival, Succession succession) {
        Receipt receipt = arrival.receipt();
        @Nullable String violation = null;
        if (succession.isEmptyRestart()) {
            return new LossReport.Loss(write, succession, true, succession.master() + " was restarted");
        }
        if (receipt.confirmedBy().contains(succession.successor()) && !restartedSince(arrival, succession)) {
            violation = "the promoted replica, " + succession.successor() + ", had confirmed it";
        } else if (!succession.byHand()
                && !hasOtherReplicationId(succession, receipt.history())
                && arrival.toNs() < succession.atNs() - windows.maxAgeNs()) {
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
