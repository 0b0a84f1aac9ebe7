package io.clusterjar.check;

import io.clusterjar.internal.check.MissingWrites;
import io.clusterjar.internal.findings.LossRules;
import io.clusterjar.internal.findings.LossRules.Judgement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;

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
 * <p>A master that restarts in isolation, before or after its replacement, gets a new window, because Redis lets it
 * serve until it detects the isolation. If the promoted replica had the write, the same rules apply to its own
 * replacement. A master that restarts empty before it is replaced may lose all earlier writes. After a manual failover
 * the window is longer, and the replica's data may be of any age.
 *
 * <p>This class is for histories that were recorded elsewhere. For a running deployment,
 * {@link io.clusterjar.LostWrite#isPermitted}, {@link WriteLedger} and {@link Invariants#lostWritesAreExcused} apply the
 * same rules to its replication history. They also excuse losses in a slot migration whose source or target was
 * replaced. After {@code CLUSTER FAILOVER TAKEOVER}, their window starts when the masters of all other shards know the
 * successor. A fault of the master's bus links that begins around an election extends their window by up to one node
 * timeout, because the master may have been reachable until then. Outside a cluster, they excuse writes on replicas,
 * and the window has no end, because no timeout stops a replaced master.
 *
 * @since 0.1.0
 */
public final class LossChecker implements Checker {
    private static final Judgement NO_RECEIPT =
            new Judgement(null, false, "it has no receipt, so the acknowledging node is unknown");

    private final LossRules rules;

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
        Objects.requireNonNull(contract, "contract");
        Objects.requireNonNull(successions, "successions");
        rules = new LossRules(contract, successions, _ -> false);
    }

    @Override
    public Verdict check(History history) {
        return history.requireSeen(
                "LossChecker", LossChecker::canBeLost, report(history).verdict());
    }

    static boolean canBeLost(Kind kind) {
        return kind == Kind.WRITE || kind == Kind.ADD || kind == Kind.APPEND;
    }

    /**
     * Lists the lost writes of a history.
     *
     * @param history a history that ends with a read of each key
     * @return the lost writes, each with its reason
     */
    public LossReport report(History history) {
        MissingWrites missing = MissingWrites.of(history);
        List<LossRules.Write> located = new ArrayList<>();
        for (Operation write : missing.writes()) {
            if (write.receipt() != null) {
                located.add(LossRules.Write.of(write, write.receipt(), Long.MIN_VALUE));
            }
        }
        Iterator<Judgement> judged = rules.judge(located).iterator();
        List<LossReport.Loss> losses = new ArrayList<>();
        for (Operation write : missing.writes()) {
            losses.add((write.receipt() == null ? NO_RECEIPT : judged.next()).of(write));
        }
        return new LossReport(missing.acknowledged(), losses);
    }
}
