package io.clusterjar.internal.findings;

import io.clusterjar.check.LossContract;
import io.clusterjar.check.LossReport;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Receipt;
import io.clusterjar.check.Succession;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides whether Redis permits the loss of a write, by the rules that {@code LossChecker} documents. */
public final class LossRules {
    private final LossContract contract;
    private final List<Succession> successions;
    private final Predicate<Succession> isUnlimited;

    /**
     * A lost write, which reached a master between {@code fromNs} and {@code toNs}.
     *
     * @param masterSinceNs the promotion of that master. Earlier successions do not concern the write
     * @param replicationId the master's ID, or empty if it is unknown
     * @param confirmedBy the replicas that confirmed the write through {@code WAIT}
     * @param isKept tests whether a successor has the write, given its replication ID or "" once it has been inherited
     */
    public record Write(
            String master,
            long masterSinceNs,
            long fromNs,
            long toNs,
            String replicationId,
            List<String> confirmedBy,
            BiPredicate<Succession, String> isKept) {
        /** Locates a write by its receipt. It may have executed at any time before its reply arrived. */
        public static Write of(Operation write, Receipt receipt, long masterSinceNs) {
            return new Write(
                    receipt.node(),
                    masterSinceNs,
                    write.invokedNs(),
                    write.returnedNs(),
                    receipt.history(),
                    receipt.confirmedBy(),
                    (succession, id) -> !succession.isEmptyRestart()
                            && !hasOtherReplicationId(succession, id)
                            && receipt.offsetBytes() <= succession.offsetBytes());
        }
    }

    /**
     * Whether a loss is permitted, and why.
     *
     * @param succession the event that lost the write, or null if none did
     */
    public record Judgement(@Nullable Succession succession, boolean permitted, String reason) {
        /** Returns this judgement as the loss of an operation. */
        public LossReport.Loss of(Operation write) {
            return new LossReport.Loss(write, succession, permitted, reason);
        }
    }

    /**
     * Creates the rules for one run.
     *
     * @param isUnlimited tests for a promotion after which no timeout stops the old master
     */
    public LossRules(LossContract contract, List<Succession> successions, Predicate<Succession> isUnlimited) {
        this.contract = contract;
        this.isUnlimited = isUnlimited;
        this.successions = successions.stream()
                .sorted(Comparator.comparingLong(Succession::atNs))
                .toList();
    }

    /** Returns a judgement for each write. They are judged together, because {@code maxLag} limits their span. */
    public List<Judgement> judge(List<Write> writes) {
        List<Judgement> judgements = writes.stream().map(this::follow).toList();
        if (contract.maxLag().isZero()) {
            return judgements;
        }
        Map<Succession, Long> firstLostNs = new HashMap<>();
        for (int i = 0; i < writes.size(); i++) {
            Succession succession = judgements.get(i).succession;
            if (judgements.get(i).permitted && succession != null && !succession.isEmptyRestart()) {
                firstLostNs.merge(succession, writes.get(i).toNs, Math::min);
            }
        }
        return IntStream.range(0, writes.size())
                .mapToObj(i -> checkLag(writes.get(i), judgements.get(i), firstLostNs))
                .toList();
    }

    private Judgement checkLag(Write write, Judgement judgement, Map<Succession, Long> firstLostNs) {
        Long firstNs = firstLostNs.get(judgement.succession);
        long maxSpanNs = contract.maxLag().plus(contract.slack()).toNanos();
        return !judgement.permitted || firstNs == null || write.fromNs - firstNs <= maxSpanNs
                ? judgement
                : new Judgement(
                        judgement.succession, false, "it was acknowledged more than maxLag after the first lost write");
    }

    /** Follows a write through successive masters until one lacks it. */
    private Judgement follow(Write write) {
        String holder = write.master;
        String replicationId = write.replicationId;
        long sinceNs = write.fromNs;
        long atNs = write.toNs;
        for (Succession succession : successions) {
            if (succession.atNs() < write.masterSinceNs
                    || !succession.master().equals(holder)
                    || !isWithin(succession, sinceNs, atNs)) {
                continue;
            }
            if (!write.isKept.test(succession, replicationId)) {
                return judge(write, succession);
            }
            if (!succession.isEmptyRestart()) {
                replicationId = ""; // the successor's stream has the same prefix
                holder = succession.successor();
                sinceNs = Math.max(sinceNs, succession.atNs());
                atNs = Math.max(atNs, succession.atNs());
            }
        }
        return new Judgement(null, false, "it was on " + holder + ", which was not replaced within the loss window");
    }

    /**
     * Returns true if a write between {@code sinceNs} and {@code atNs} may precede the master's restart, or its
     * discovery that it was replaced. Each restart begins its failure detection anew, even one before the promotion.
     */
    private boolean isWithin(Succession succession, long sinceNs, long atNs) {
        if (succession.isEmptyRestart()) {
            return sinceNs <= succession.atNs();
        }
        return isUnlimited.test(succession)
                || sinceNs <= unawareUntilNs(succession)
                || restarts(succession.master(), Long.MIN_VALUE, atNs)
                        .anyMatch(restart -> sinceNs <= unawareUntilNs(restart));
    }

    private Stream<Succession> restarts(String node, long fromNs, long toNs) {
        return successions.stream()
                .filter(restart -> restart.isEmptyRestart() && restart.master().equals(node))
                .filter(restart -> restart.atNs() >= fromNs && restart.atNs() <= toNs);
    }

    /** Returns the latest time at which the master may be unaware of its replacement. */
    private long unawareUntilNs(Succession succession) {
        return succession.atNs()
                + windowNs(contract, succession)
                + succession.pause().toNanos();
    }

    /**
     * Returns how long a master may acknowledge writes after a succession, excluding pauses. An automatic election
     * takes one node timeout of the detection time. A master that was healthy or has restarted needs all of it.
     */
    static long windowNs(LossContract contract, Succession succession) {
        boolean elected = !succession.isManual() && !succession.isEmptyRestart();
        return detectionNs(contract) - (elected ? contract.nodeTimeout().toNanos() : 0);
    }

    /** Returns how long a master takes at most to detect that it is in a minority. */
    static long detectionNs(LossContract contract) {
        return contract.nodeTimeout()
                .multipliedBy(3)
                .dividedBy(2)
                .plus(contract.slack())
                .toNanos();
    }

    private Judgement judge(Write write, Succession succession) {
        String successor = succession.successor();
        if (succession.isEmptyRestart()) {
            return new Judgement(succession, true, successor + " had not persisted it before its restart");
        }
        if (write.confirmedBy.contains(successor)
                && restarts(successor, write.fromNs, succession.atNs())
                        .findAny()
                        .isEmpty()) {
            return new Judgement(succession, false, "the promoted replica, " + successor + ", had confirmed it");
        }
        if (!succession.isManual()
                && !hasOtherReplicationId(succession, write.replicationId)
                && isTooOld(Duration.ofNanos(succession.atNs() - write.toNs))) {
            return new Judgement(
                    succession, false, "it is too old to be missing from the promoted replica, " + successor);
        }
        return new Judgement(succession, true, successor + " took over before it had received the write");
    }

    /** Returns true if a replica that lacks a write of this age is too stale to start an election. */
    private boolean isTooOld(Duration age) {
        Duration limit = contract.nodeTimeout()
                .multipliedBy(contract.validityFactor() + 1L)
                .plus(contract.replicaPing())
                .plus(contract.slack());
        return contract.validityFactor() > 0 && age.compareTo(limit) > 0;
    }

    /** Returns true if the IDs differ. Redis can elect a replica that still has a previous master's data. */
    private static boolean hasOtherReplicationId(Succession succession, String id) {
        return !id.isEmpty() && !succession.history().isEmpty() && !id.equals(succession.history());
    }
}
