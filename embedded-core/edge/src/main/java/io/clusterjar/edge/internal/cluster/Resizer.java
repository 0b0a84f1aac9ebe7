package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.internal.cluster.ResizeGoal.Kind;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.process.ClusterNodesEntry;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Requests that a machine is added or removed, and waits for the result. The drivers of the machines do the work, also
 * after the call has failed. Used by one thread.
 */
final class Resizer {
    /** The longest wait for one stage, such as the first synchronisation of a replica. */
    static final Duration STAGE_LIMIT = Duration.ofMinutes(2);

    /** The most stages of one wait. Each slot can be a stage. */
    private static final int MAX_STAGES = 50_000;

    private static final long POLL_MS = 200;
    /** A machine that has just started needs a moment to name its nodes. */
    private static final int START_POLLS = 25;

    /** The resolved address of the added or removed machine, and the machines of the site afterwards. */
    record Result(Address machine, List<Peer> site) {}

    /** Returns what a wait is still waiting for, or null. */
    private interface Obstacle {
        @Nullable
        Reason find(Observation seen) throws IOException;
    }

    private final ClusterSettings settings;
    private final NodeAccess access;
    private final Observer observer;
    /** True once a master may have stored the goal. */
    private boolean requested;

    Resizer(ClusterSettings settings, NodeAccess access) {
        this.settings = settings;
        this.access = access;
        observer = new Observer(settings, access);
    }

    /**
     * Adds or removes a machine.
     *
     * @throws ClusterjarException if that is not possible or did not finish
     */
    Result run(Address peer, boolean add) {
        String failure = "Cannot " + (add ? "add" : "remove") + " the machine " + peer.toBracketedString() + ": ";
        try {
            List<String> ips = access.resolve(List.of(peer.host()), NameResolver.TIMEOUT_MS)
                    .getFirst();
            if (ips.isEmpty()) {
                throw new IOException(peer.host() + " does not resolve");
            }
            Address machine = new Address(ips.getFirst(), peer.port());
            ResizeGoal goal = add ? addition(machine) : removal(machine);
            if (goal != null) {
                await(seen -> pursue(seen, goal));
            }
            Observation last = await(seen -> {
                Plan plan = Planner.plan(seen, settings.replicas());
                return plan.awaits() == Plan.Awaits.NEW_MACHINE ? null : plan.pending();
            });
            return new Result(machine, last.machines());
        } catch (IOException e) {
            throw new ClusterjarException(failure + e.getMessage() + outlook(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterjarException(failure + "interrupted" + outlook(), e);
        }
    }

    private String outlook() {
        return requested ? ". The machines continue by themselves, and their health shows any obstacle" : "";
    }

    private ResizeGoal addition(Address machine) throws IOException, InterruptedException {
        Marker marker;
        for (int polls = 0; (marker = Marker.readFromBusyNode(access, machine)) == null; polls++) {
            if (polls == START_POLLS) {
                throw new IOException("it is not a machine of an edge cluster");
            }
            access.sleep(POLL_MS);
        }
        if (marker.nodeCount() != settings.nodeCount()) {
            throw new IOException("it has replicas=" + (marker.nodeCount() - 1) + ". Restart it with "
                    + ClusterSettings.replicasOption(settings.replicas()));
        }
        Observation seen = await(now -> nodesOf(now, machine).isEmpty()
                        || !nodesOf(now, machine).stream().allMatch(NodeReport::knowsCluster)
                ? ReasonCode.MISCONFIGURED.because(
                        "it has not joined. Its own peers must list itself and the machines of the cluster")
                : uncountedShard(now));
        ResizeGoal last = ResizeGoal.of(seen);
        if (last != null && last.kind() == Kind.ADD && last.machine().equals(machine)) {
            return last;
        }
        int shards = Ownership.servedOwners(seen).size();
        Peer peer = Objects.requireNonNull(find(seen, machine));
        boolean grows = shards < countMachines(seen) && (!seen.freeNodes(peer).isEmpty() || isSpare(seen, peer));
        return goal(seen, Kind.ADD, machine, shards + (grows ? 1 : 0), "");
    }

    /** Returns null if the machine has been removed already. */
    private @Nullable ResizeGoal removal(Address machine) throws IOException, InterruptedException {
        Observation first = observer.observe(null);
        if (ResizeGoal.of(first) == null && !Ownership.masters(first).isEmpty()) {
            requireRemovable(first, machine);
        }
        Observation seen = await(now -> nodesOf(now, machine).isEmpty()
                        && nodesAt(now, machine).stream().anyMatch(node -> !node.hasFlag("fail"))
                ? ReasonCode.MACHINE_MISSING.because(
                        "it does not answer, and the other machines do not agree that it has failed")
                : unavailableMaster(now));
        ResizeGoal last = ResizeGoal.of(seen);
        Kind kind = nodesOf(seen, machine).isEmpty() ? Kind.ABANDON : Kind.REMOVE;
        if (last != null && last.machine().equals(machine)) {
            if (last.removes()) {
                return last.kind() == kind || nodesAt(seen, machine).isEmpty()
                        ? last
                        : goal(seen, kind, machine, last.shards(), last.emptied());
            } else if (last.kind() == Kind.REMOVED && nodesAt(seen, machine).isEmpty()) {
                return null;
            } else if (last.kind() == Kind.ADD && nodesAt(seen, machine).isEmpty()) { // its loss has been accepted
                return goal(seen, Kind.ABANDON, machine, countMachines(seen), "");
            }
        }
        int remaining = requireRemovable(seen, machine);
        List<NodeReport> owners = Ownership.servedOwners(seen);
        List<String> leaving = idsOf(nodesAt(seen, machine));
        List<NodeReport> preferred = owners.stream()
                .sorted(Comparator.comparing((NodeReport owner) -> !leaving.contains(owner.member()))
                        .thenComparing(owner -> Collections.disjoint(idsOf(seen.replicasOf(owner.id())), leaving))
                        .thenComparingInt(
                                owner -> Observation.slotsOf(owner.self()).count()))
                .limit(settings.replicas() == 0 ? 1 : owners.size())
                .toList();
        NodeReport emptied = owners.size() > remaining ? firstMovable(seen, preferred, machine) : preferred.getFirst();
        return goal(seen, kind, machine, remaining, Ownership.shardOf(emptied).toString());
    }

    /** Returns the first shard for whose largest slot the remaining machines have room, or throws. */
    private NodeReport firstMovable(Observation seen, List<NodeReport> owners, Address leaving) throws IOException {
        List<Peer> remaining = seen.machines().stream()
                .filter(peer -> !peer.address().equals(leaving))
                .toList();
        IOException refusal = null;
        for (NodeReport owner : owners) {
            try {
                new MoveRoom(access, seen).require(owner, Observation.slotsOf(owner.self()), remaining);
                return owner;
            } catch (MoveRoom.NoRoomException e) {
                refusal = refusal == null ? e : refusal;
            } catch (IOException unavailable) {
                return owner; // the driver waits for the node, and checks each slot before it moves
            }
        }
        throw Objects.requireNonNull(refusal);
    }

    /** Returns the number of machines that remain. */
    private int requireRemovable(Observation seen, Address machine) throws IOException {
        List<ClusterNodesEntry> leaving = nodesAt(seen, machine);
        Peer peer = find(seen, machine);
        if (leaving.isEmpty() || (peer == null && leaving.stream().anyMatch(node -> !node.hasFlag("fail")))) {
            throw new IOException("it is not a machine of this cluster");
        }
        int remaining = countMachines(seen) - (peer == null ? 0 : 1);
        ResizeGoal last = ResizeGoal.of(seen);
        Peer removed = last != null && last.kind() == Kind.REMOVED ? last.find(seen) : null;
        boolean needsReplacement = nodesOf(seen, machine).isEmpty() && remaining == settings.nodeCount();
        if (removed != null && !removed.equals(peer) && isSpare(seen, removed) && !needsReplacement) {
            remaining--;
        }
        if (remaining <= settings.replicas()) {
            throw new IOException("replicas=" + settings.replicas() + " needs " + settings.nodeCount()
                    + " machines, and " + remaining + " would remain");
        }
        return remaining;
    }

    private ResizeGoal goal(Observation seen, Kind kind, Address machine, int shards, String emptied) {
        ResizeGoal last = ResizeGoal.of(seen);
        List<String> nodes = idsOf(nodesAt(seen, machine));
        List<String> others =
                idsOf(seen.members()).stream().filter(id -> !nodes.contains(id)).toList();
        // The next number is that with which a driver may be ending or correcting the last goal at this moment.
        return new ResizeGoal(last == null ? 1 : last.number() + 2, kind, machine, shards, emptied, nodes, others);
    }

    /** Stores the goal, again if a failover has lost it, and returns null once it is reached. */
    private @Nullable Reason pursue(Observation seen, ResizeGoal goal) throws IOException {
        ResizeGoal current = ResizeGoal.of(seen);
        if (current == null || current.number() < goal.number()) {
            return store(seen, goal);
        }
        requested = true;
        if (!current.machine().equals(goal.machine())
                || current.reached().kind() != goal.reached().kind()) {
            requested = false;
            throw new IOException("another call has replaced this one. Run one at a time");
        } else if (current.isReached()) {
            return null;
        }
        Reason pending = Planner.plan(seen, settings.replicas()).pending();
        return pending == null ? ReasonCode.RESIZING.because(goal.describe()) : pending;
    }

    private Reason store(Observation seen, ResizeGoal goal) throws IOException {
        Reason obstacle = unavailableMaster(seen);
        for (NodeReport owner : obstacle == null ? Ownership.servedOwners(seen) : List.<NodeReport>of()) {
            try {
                requested = true;
                new ShardMaster(access, owner).store(goal.number(), goal.text());
            } catch (IOException e) {
                obstacle = ReasonCode.PEER_FAILING.because(String.valueOf(e.getMessage()));
                if (e instanceof SocketConnection.ErrorReplyException error && error.hasCode("NOPERM")) {
                    requested = false;
                    throw e;
                }
            }
        }
        return obstacle == null ? ReasonCode.RESIZING.because(goal.describe()) : obstacle;
    }

    private static List<String> idsOf(List<ClusterNodesEntry> nodes) {
        return nodes.stream().map(node -> Term.memberOf(node.id())).toList();
    }

    private List<ClusterNodesEntry> nodesAt(Observation seen, Address machine) {
        List<Address> addresses =
                Peer.at(machine, settings.nodeCount(), Peer.State.ACTIVE).nodes();
        return seen.members().stream()
                .filter(node -> {
                    NodeReport report = seen.report(node.id());
                    return addresses.contains(report == null ? node.address() : report.address());
                })
                .toList();
    }

    private static List<NodeReport> nodesOf(Observation seen, Address machine) {
        Peer peer = find(seen, machine);
        return peer == null ? List.of() : seen.reportsOf(peer);
    }

    private static @Nullable Peer find(Observation seen, Address machine) {
        return seen.machines().stream()
                .filter(peer -> peer.address().equals(machine))
                .findFirst()
                .orElse(null);
    }

    private static boolean isSpare(Observation seen, Peer machine) {
        return SpareMachines.of(seen).contains(seen.machines().indexOf(machine));
    }

    /** Counts the machines that have nodes in the cluster. The peers may still list one that was removed. */
    private static int countMachines(Observation seen) {
        return (int) seen.members().stream()
                .map(seen::machineOf)
                .filter(index -> index >= 0)
                .distinct()
                .count();
    }

    /** A master that has lost its disk is no owner, so a goal without its shard would remove one. */
    private @Nullable Reason uncountedShard(Observation seen) throws IOException {
        Reason unavailable = unavailableMaster(seen);
        return unavailable == null ? ServiceProblems.unservedSlots(seen) : unavailable;
    }

    private @Nullable Reason unavailableMaster(Observation seen) throws IOException {
        for (NodeReport node : seen.reports()) {
            if (node.status() == null) {
                throw new IOException(node.address() + " is not a node of an edge machine");
            }
        }
        for (ClusterNodesEntry owner : seen.owners()) {
            if (seen.report(owner.id()) == null && seen.ownsSlots(owner)) {
                return ReasonCode.MACHINE_MISSING.because(
                        "the master " + owner.address() + " is unreachable, or not on an edge machine");
            }
        }
        Reason pending = Planner.plan(seen, settings.replicas()).pending();
        return !Ownership.servedOwners(seen).isEmpty()
                ? null
                : pending == null ? ReasonCode.SETTLING.because("the nodes disagree about the masters") : pending;
    }

    /** Waits until there is no obstacle. One that has not occurred before begins a new stage. */
    private Observation await(Obstacle obstacle) throws IOException, InterruptedException {
        Set<Reason> stages = new HashSet<>();
        long deadlineMs = 0;
        while (true) {
            Observation seen = observer.observe(null);
            Reason reason = obstacle.find(seen);
            if (reason == null) {
                return seen;
            } else if (stages.size() < MAX_STAGES && stages.add(reason)) {
                deadlineMs = access.nowMs() + STAGE_LIMIT.toMillis();
            } else if (access.nowMs() >= deadlineMs) {
                throw new IOException("timed out after " + Durations.format(STAGE_LIMIT) + ": " + reason);
            }
            access.sleep(POLL_MS);
        }
    }
}
