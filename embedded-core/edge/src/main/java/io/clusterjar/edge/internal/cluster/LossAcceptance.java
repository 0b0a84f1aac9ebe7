package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.site.election.Renaming;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.io.IOException;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the plans that the drivers would follow if every unreachable machine had lost its disk. Those machines may
 * only be cut off, so a {@link Renaming} first makes the reachable ones a site of their own. It also gives up
 * the {@link DamagedCopies}.
 */
final class LossAcceptance {
    private static final long ROUND_MS = 500;
    private static final String FAILURE = "Cannot continue without the unreachable machines: ";

    private final ClusterSettings settings;
    private final NodeAccess access;
    private final Observer observer;
    /** True once this call has given up the damaged files of a site in which no node had a slot. */
    private boolean founds;

    private LossAcceptance(ClusterSettings settings, NodeAccess access) {
        this.settings = settings;
        this.access = access;
        observer = new Observer(settings, access);
    }

    /**
     * Returns when the reachable machines serve every slot, and have forgotten the others.
     *
     * @throws ClusterjarException if that does not happen within {@link Resizer#STAGE_LIMIT}
     */
    static void run(ClusterSettings settings, NodeAccess access) {
        LossAcceptance acceptance = new LossAcceptance(settings, access);
        long deadlineMs = access.nowMs() + Resizer.STAGE_LIMIT.toMillis();
        try {
            for (String obstacle = acceptance.runRound(); obstacle != null; obstacle = acceptance.runRound()) {
                if (access.nowMs() >= deadlineMs) {
                    throw new ClusterjarException(
                            FAILURE + "timed out after " + Durations.format(Resizer.STAGE_LIMIT) + ": " + obstacle);
                }
                access.sleep(ROUND_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterjarException(FAILURE + "interrupted", e);
        }
    }

    /** Returns what is left to do, or null. */
    private @Nullable String runRound() throws InterruptedException {
        Observation real = observer.observe(null);
        if (real.isLoading()) {
            return "a node is loading its data";
        } else if (!real.isFounded()) {
            return foundAgain(real);
        }
        for (Peer machine : real.machines()) { // a node that missed the renaming would return on the other side
            int answering = real.reportsOf(machine).size();
            if (answering > 0 && answering < machine.nodes().size()) {
                return "only some nodes of " + machine.address() + " answer. Its health has the cause";
            }
        }
        Renaming unfinished = Split.unfinishedRenaming(real.reports());
        if (unfinished != null) {
            return rename(real, unfinished, access);
        }
        Reason conflict = SiteIdentity.conflict(real.reports());
        if (conflict != null) {
            Split split = Split.within(real);
            throw new ClusterjarException(FAILURE + (split == null ? conflict : split.reason()));
        }
        for (MissingPeer machine : real.missing()) {
            if (machine.isRecoverable()) {
                throw new ClusterjarException(FAILURE + machine.text() + ". Correct that, or stop that machine");
            }
        }
        for (NodeReport node : real.reports()) {
            for (ClusterNodesEntry other : node.view()) {
                if (real.report(other.id()) == null && isAlive(other)) {
                    return other.address() + " does not answer here, but " + node.address() + " is connected to it";
                }
            }
        }
        Observation seen = real.withoutTheRest();
        if (seen.lostNodes().isEmpty() && isServed(seen)) {
            return findClusterDown(seen, access);
        } else if (seen.lostNodes().stream()
                .anyMatch(node -> !Renaming.isGivenUp(node.id()) && !real.isLost(node.id()))) {
            return rename(real, newRenaming(real), access);
        }
        return DamagedCopies.exist(seen) ? dismissDamage(seen) : perform(Planner.plan(seen, settings.replicas()));
    }

    /** Lets the drivers found a site whose nodes have all lost their data, if that was set aside. */
    private String foundAgain(Observation seen) {
        boolean damaged = DamagedCopies.exist(seen);
        if (!damaged && !founds) {
            throw new ClusterjarException(FAILURE + "no reachable machine has been part of a cluster");
        } else if (!seen.isComplete() && !founds) {
            throw new ClusterjarException(FAILURE + "no reachable machine has an intact copy. Start all machines, with"
                    + " an empty directory if a disk is lost: " + MissingPeer.describe(seen.missing()));
        }
        founds = true;
        return damaged ? dismissDamage(seen) : "the cluster forms once all peers are reachable";
    }

    private String dismissDamage(Observation seen) {
        return perform(Plan.settling(DamagedCopies.dismissals(seen), "the damaged files are being given up"));
    }

    /** Returns what is left to do. */
    private String perform(Plan plan) {
        try {
            for (Step step : plan.steps()) {
                if (step.kind() != Step.Kind.MANUAL_FAILOVER) {
                    access.perform(step);
                }
            }
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
        return plan.describe().orElse("a slot has no master");
    }

    /** Derives the token from the nodes that stay, so that two callers on one side agree, and two sides differ. */
    private static Renaming newRenaming(Observation seen) {
        String ids = seen.reports().stream().map(NodeReport::id).sorted().collect(Collectors.joining());
        return new Renaming(
                Term.memberOf(UUID.nameUUIDFromBytes(Bytes.utf8(ids)).toString().replace("-", "")));
    }

    /** Renames all nodes that have reported, and returns what is left to do. */
    private static String rename(Observation seen, Renaming renaming, NodeAccess access) {
        String staying = Stream.concat(
                        seen.reports().stream()
                                .filter(node -> !Renaming.of(node.id()).equals(renaming))
                                .map(node -> renaming.memberOf(node.id())),
                        seen.members().stream() // all nodes must agree, also after an interruption
                                .filter(node -> Renaming.of(node.id()).equals(renaming))
                                .map(node -> Term.memberOf(node.id())))
                .distinct()
                .collect(Collectors.joining(","));
        for (NodeReport node : seen.reports()) {
            try {
                access.perform(Step.of(node, "", Step.Kind.RENAME, renaming.token(), staying));
            } catch (IOException e) {
                if (node.status() == null || String.valueOf(e.getMessage()).contains("ERR syntax error")) {
                    throw new ClusterjarException(
                            FAILURE + node.address() + " runs an earlier release, which cannot do that safely."
                                    + " Upgrade its machine, and repeat the call",
                            e);
                }
                return node.address() + " has not taken its new ID: " + e.getMessage();
            }
        }
        return "the nodes are taking new IDs";
    }

    /** A master that was in a minority rejects requests for up to five more seconds. */
    private static @Nullable String findClusterDown(Observation seen, NodeAccess access) {
        for (NodeReport node : seen.reports()) {
            try {
                if (!access.require(node.address(), "CLUSTER", "INFO").text().contains("cluster_state:ok")) {
                    return node.address() + ": the cluster is down";
                }
            } catch (IOException e) {
                return String.valueOf(e.getMessage());
            }
        }
        return null;
    }

    private static boolean isAlive(ClusterNodesEntry node) {
        return node.connected()
                && Stream.of("fail", "fail?", "noaddr", "handshake").noneMatch(node::hasFlag);
    }

    private static boolean isServed(Observation seen) {
        return seen.reports().stream()
                        .filter(node -> node.status() == null || node.is(CopyStatus.State.ACTIVE))
                        .mapToInt(node -> Observation.slotsOf(node.self()).count())
                        .sum()
                == Slots.COUNT;
    }
}
