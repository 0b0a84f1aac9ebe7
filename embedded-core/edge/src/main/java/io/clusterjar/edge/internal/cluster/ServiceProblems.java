package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.time.Duration;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds what affects the clients of a machine, and what no plan can repair. Each result is a reason, or null. */
final class ServiceProblems {
    private static final String ABSENCE_REMEDY =
            ". The peers must list this machine at an address that its bind covers."
                    + " Behind NAT, it must reach its own published ports";

    private ServiceProblems() {}

    /** Returns the reason of a machine that has found none of its own nodes. */
    static Reason ownAbsence(Observation seen, boolean running) {
        ReasonCode code = seen.missing().stream().anyMatch(ServiceProblems::isLoading)
                ? ReasonCode.SETTLING
                : ReasonCode.MISCONFIGURED;
        boolean hasRemedy = running
                && code == ReasonCode.MISCONFIGURED
                && seen.missing().stream().noneMatch(peer -> peer.cause() == MissingPeer.Cause.UNRESOLVED);
        return (running ? code : ReasonCode.NODE_STOPPED)
                .because("this machine does not answer at any address of the peers"
                        + (seen.isComplete() ? "" : ": " + MissingPeer.describe(seen.missing()))
                        + (hasRemedy ? ABSENCE_REMEDY : ""));
    }

    /** A node that loads its data is missing for the planner, but nobody needs to start it. */
    static Reason excusingLoads(Reason state, Observation seen) {
        boolean loading = !seen.missing().isEmpty() && seen.missing().stream().allMatch(ServiceProblems::isLoading);
        return loading && state.code() == ReasonCode.MACHINE_MISSING
                ? ReasonCode.SETTLING.because(state.text())
                : state;
    }

    private static boolean isLoading(MissingPeer peer) {
        return peer.cause() == MissingPeer.Cause.LOADING;
    }

    /** Returns a resize that waits for another state, so that an alert on its duration keeps running. */
    static @Nullable Reason resizeBehind(Reason state, Observation seen) {
        ResizeGoal goal = ResizeGoal.of(seen);
        return goal == null || goal.isReached() || state.code() == ReasonCode.RESIZING
                ? null
                : ReasonCode.RESIZING.because(goal.describe());
    }

    /** Finds the first slots without a master that answers and serves. A real server counts until it has failed. */
    static @Nullable Reason unservedSlots(Observation seen) {
        SlotSet unserved = new SlotSet();
        unserved.set(0, Slots.COUNT - 1);
        for (ClusterNodesEntry owner : seen.owners()) {
            NodeReport report = seen.report(owner.id());
            if (report == null
                    ? !seen.isAbsent(owner) && !owner.hasFlag("fail")
                    : report.status() == null || report.is(CopyStatus.State.ACTIVE)) {
                unserved.removeAll(Observation.slotsOf(owner));
            }
        }
        return unserved.isEmpty() || seen.owners().isEmpty()
                ? null
                : ReasonCode.MACHINE_MISSING.because("this machine reaches no master that serves slots "
                        + unserved.ranges().getFirst());
    }

    /** Finds a master that serves, but has too few current members to confirm a write. */
    static @Nullable Reason unconfirmedShard(Observation seen, int copies) {
        for (NodeReport node : seen.reports()) {
            CopyStatus status = node.status();
            Term term = node.term();
            if (status == null || term == null || !node.is(CopyStatus.State.ACTIVE) || !seen.ownsSlots(node.self())) {
                continue;
            }
            Predicate<String> isCurrent =
                    member -> member.equals(node.member()) || status.current().contains(member);
            boolean lacksFormer = !term.former().isEmpty()
                    && 2 * term.former().stream().filter(isCurrent).count()
                            <= term.former().size();
            if (2 * term.members().stream().filter(isCurrent).count() <= copies || lacksFormer) {
                return ReasonCode.WRITES_UNCONFIRMED.because("the master of " + Observation.nameOf(node.self()) + " at "
                        + node.address() + " cannot confirm writes, because no majority of its copies is current");
            }
        }
        return null;
    }

    /** Finds a master that rejects writes, other than the {@code local} nodes, which report their own causes. */
    static @Nullable Reason blockedMaster(Observation seen, Set<Address> local) {
        for (NodeReport node : seen.reports()) {
            CopyStatus status = node.status();
            if (status != null && status.blocked() && seen.ownsSlots(node.self()) && !local.contains(node.address())) {
                return ReasonCode.PEER_FAILING.because("the master of " + Observation.nameOf(node.self())
                        + " rejects writes. The health of " + node.address().host() + " has the cause");
            }
        }
        return null;
    }

    static @Nullable Reason replyDifference(Observation seen) {
        for (NodeReport with : seen.reports()) {
            for (NodeReport without : seen.reports()) {
                if (with.confirmsReplies() && !without.confirmsReplies()) {
                    return ReasonCode.MISCONFIGURED.because(with.address() + " confirms its replies, but "
                            + without.address() + " does not. Give all machines the same confirmReplies");
                }
            }
        }
        return null;
    }

    static @Nullable Reason moduleDifference(Observation seen) {
        NodeReport first = null;
        for (NodeReport node : seen.reports()) {
            Set<String> modules = node.modules();
            if (node.status() == null) {
                continue;
            }
            if (first == null) {
                first = node;
            } else if (!modules.equals(first.modules())) {
                return ReasonCode.MISCONFIGURED.because(first.address() + " has the modules " + first.modules()
                        + ", but " + node.address() + " has " + modules + ". Give all machines the same modules");
            }
        }
        return null;
    }

    static @Nullable Reason clockDifference(Observation seen) {
        for (NodeReport ahead : seen.reports()) {
            for (NodeReport behind : seen.reports()) {
                if (ahead.hasClockAheadOf(behind)) {
                    return ReasonCode.CLOCK_WRONG.because("the clock of " + ahead.address() + " is more than "
                            + Durations.format(Duration.ofMillis(NodeReport.CLOCK_TOLERANCE_MS)) + " ahead of that of "
                            + behind.address() + ", so a failover can expire keys with a TTL early. Set the clocks");
                }
            }
        }
        return null;
    }
}
