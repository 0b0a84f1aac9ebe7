package io.clusterjar.internal.check;

import io.clusterjar.check.LossContract;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Succession;

/** The time limits that follow from a {@link LossContract}. */
public record LossWindows(LossContract contract) {
    /**
     * Returns how long a master may acknowledge writes after a succession, excluding pauses. A healthy master that was
     * replaced manually may take as long to notice as a restarted one.
     */
    long latestAfterNs(Succession succession) {
        return succession.byHand() || succession.isEmptyRestart()
                ? latestAfterRestartNs()
                : contract.nodeTimeout().dividedBy(2).plus(contract.slack()).toNanos();
    }

    /** Returns how long after its restart a master that was replaced while down may acknowledge writes. */
    long latestAfterRestartNs() {
        return contract.nodeTimeout()
                .multipliedBy(3)
                .dividedBy(2)
                .plus(contract.slack())
                .toNanos();
    }

    /** Returns the maximum age of a write that a promotion may lose. */
    public long maxAgeNs() {
        return contract.validityFactor() == 0
                ? Operation.NEVER / 2
                : contract.nodeTimeout()
                        .multipliedBy(contract.validityFactor() + 1L)
                        .plus(contract.replicaPing())
                        .plus(contract.slack())
                        .toNanos();
    }

    /** Returns the maximum time between the first and the last write that one promotion loses. */
    long maxWindowNs() {
        return contract.maxLag().isZero()
                ? Operation.NEVER
                : contract.maxLag().plus(contract.slack()).toNanos();
    }
}
