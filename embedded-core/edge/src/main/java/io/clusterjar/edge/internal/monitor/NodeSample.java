package io.clusterjar.edge.internal.monitor;

import io.clusterjar.NodeState;
import io.clusterjar.engine.node.NodeVitals;
import io.clusterjar.internal.deployment.DiskSpace;
import io.clusterjar.internal.deployment.OperationalState;
import io.clusterjar.internal.deployment.OperationalState.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node at one moment, and the health problems that follow from it.
 *
 * @param timeMs the deployment's monotonic time
 * @param stopCause the failure that stopped the node, or null
 * @param diskLow true if little disk space is left
 */
record NodeSample(
        String name,
        String address,
        long timeMs,
        OperationalState state,
        @Nullable String stopCause,
        boolean diskLow) {
    private static final long MAX_LOW_BYTES = 1L << 30;

    /** Returns true below 5% or 1 GiB, whichever is less. A low disk must regain a quarter more, to avoid flapping. */
    static boolean isLow(@Nullable DiskSpace space, boolean wasLow) {
        if (space == null) {
            return false;
        }
        long limitBytes = Math.min(MAX_LOW_BYTES, space.totalBytes() / 20);
        return space.isFull() || space.freeBytes() < (wasLow ? limitBytes + limitBytes / 4 : limitBytes);
    }

    /** Returns the address of a replica's master. */
    String master() {
        return state.status().masterAddress().map(Object::toString).orElse("(unknown)");
    }

    private static String describeSkippedWrite(String command) {
        return "an earlier release has skipped the replicated command " + command.toUpperCase(Locale.ROOT)
                + ", so the data differs from the master's until a full resync succeeds. That needs the master's"
                + " --server-version, --modules and databases";
    }

    /** Describes a lack of disk space, or returns null. */
    @Nullable
    String diskShortage() {
        DiskSpace space = state.diskSpace();
        if (space == null || !diskLow) {
            return null;
        }
        return space.isFull() ? "the disk is full" : "the disk is almost full";
    }

    /** Returns the state with its replicated data aged until {@code nowMs}. */
    OperationalState stateAt(long nowMs) {
        OptionalLong ageMs = state.dataAgeMs();
        return ageMs.isEmpty()
                ? state
                : state.with(OptionalLong.of(ageMs.getAsLong() + Math.max(0, nowMs - timeMs)), state.diskSpace());
    }

    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        Outage outage = state.outageKind().orElse(null);
        if (outage != null) {
            String cause = state.state() == NodeState.DOWN ? NodeEvents.suffix(stopCause) : "";
            // The clients of a cluster use masters, so a replica that is synchronising does not affect them.
            boolean standby = state.clustered()
                    && state.isRunning()
                    && !state.isMaster()
                    && state.status().clusterOk();
            problems.add(new Problem(
                    standby ? Impact.DEGRADED : Impact.NOT_READY,
                    codeOf(outage),
                    name + ": " + state.outage().orElseThrow() + cause));
        }
        List<Reason> warnings = new ArrayList<>();
        NodeVitals vitals = state.vitals();
        if (vitals != null && !state.isMaster() && !state.isLinkUp()) {
            warnings.add(ReasonCode.REPLICA_BEHIND.because("the link to its master " + master() + " is down"
                    + NodeEvents.suffix(vitals.link().failure())));
        }
        String skipped = vitals == null ? null : vitals.link().skippedCommand();
        if (skipped != null) {
            problems.add(new Problem(
                    Impact.NOT_READY, ReasonCode.WRITE_SKIPPED, name + ": " + describeSkippedWrite(skipped)));
        }
        String stop = vitals == null ? null : vitals.link().stopReason();
        if (stop != null) {
            warnings.add(ReasonCode.WRITE_SKIPPED.because(stop));
        }
        if (vitals != null
                && vitals.lacksReplicas()
                && !state.status().slots().isEmpty()
                && outage != Outage.TOO_FEW_REPLICAS) {
            warnings.add(ReasonCode.MACHINE_MISSING.because("has fewer replicas than min-replicas-to-write"));
        }
        if (outage != Outage.DISK_ERROR) {
            state.diskError().map(ReasonCode.DISK_FAILING::because).ifPresent(warnings::add);
        }
        String shortage = diskShortage();
        if (shortage != null && outage != Outage.DISK_FULL) {
            warnings.add(ReasonCode.DISK_FULL.because(shortage));
        }
        warnings.forEach(warning -> problems.add(new Problem(Impact.DEGRADED, warning.code(), name + ": " + warning)));
        for (Problem obstacle : ObstacleProblems.of(state)) {
            problems.add(new Problem(obstacle.impact(), obstacle.code(), name + ": " + obstacle.text()));
        }
        return problems;
    }

    private static ReasonCode codeOf(Outage outage) {
        return switch (outage) {
            case PAUSED, STOPPED -> ReasonCode.NODE_STOPPED;
            case LOADING -> ReasonCode.SETTLING;
            case BUSY -> ReasonCode.BLOCKED;
            case CLUSTER_DOWN, TOO_FEW_REPLICAS -> ReasonCode.MACHINE_MISSING;
            case DISK_FULL -> ReasonCode.DISK_FULL;
            case DISK_ERROR -> ReasonCode.DISK_FAILING;
            case NEVER_SYNCHRONISED, MASTER_LOST -> ReasonCode.REPLICA_BEHIND;
        };
    }
}
