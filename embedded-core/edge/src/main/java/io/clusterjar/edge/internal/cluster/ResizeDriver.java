package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotRequest;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.process.ClusterNodesEntry;
import io.clusterjar.internal.reshard.SlotBalancer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a driver that works towards the {@link ResizeGoal}, one batch of slots in each round. Only the first
 * reachable machine does so, but an added machine corrects its own goal. {@link Placement} moves the replicas. Used by
 * one thread at a time.
 */
final class ResizeDriver {
    private static final long RETRY_MS = 1000;
    /** A node that has no memory for the keys is not asked again sooner, because each attempt delays clients. */
    private static final long FULL_RETRY_MS = 10_000;
    /** A driver that has not seen a machine's mark yet can introduce its nodes again within this time. */
    private static final long REJOIN_MS = 3000;

    private record Definitions(long goalNumber, Ballot source, Ballot target) {}

    private sealed interface Awaited {}

    private record Migrations(List<SlotSet> slotsByMaster) implements Awaited {}

    private record Removal(long goalNumber) implements Awaited {}

    private final ClusterSettings settings;
    private final NodeAccess access;
    private final long nodeTimeoutMs;
    private final SlotTransfer transfer;

    private @Nullable Reason failure;
    private long retryAtMs = Long.MIN_VALUE;
    private boolean busy;
    /** The slots that are too large to move. Others take their place, unless their shard must be emptied. */
    private SlotSet kept = new SlotSet();

    private long keptForGoal;
    /** The last copy of definitions. */
    private @Nullable Definitions defined;
    /** The state that must last before the next action, and its beginning. */
    private @Nullable Awaited awaited;

    private long awaitedSinceMs;
    private boolean stillAwaited;

    ResizeDriver(ClusterSettings settings, NodeAccess access, long nodeTimeoutMs) {
        this.settings = settings;
        this.access = access;
        this.nodeTimeoutMs = nodeTimeoutMs;
        transfer = new SlotTransfer(access);
    }

    /** Returns true if the last round has made progress, so that the next should follow soon. */
    boolean isBusy() {
        return busy;
    }

    /** Runs one round, and returns its failure or null. {@code plan} is that of the observation. */
    @Nullable
    Reason runRound(Observation seen, Plan plan, @Nullable Address own) {
        busy = false;
        stillAwaited = false;
        ResizeGoal corrected = plan.isSettled() ? null : goalAsReplacement(seen, own);
        if (plan.isSettled() || (corrected == null && !isInCharge(seen, own))) {
            failure = null;
        } else if (access.nowMs() >= retryAtMs) {
            try {
                busy = corrected == null ? advance(seen, plan) : spread(corrected, Ownership.servedOwners(seen));
                failure = null;
            } catch (IOException e) {
                failure = ReasonCode.RESIZING.because("moving slots has failed, and is retried: " + e.getMessage());
                boolean full = e instanceof MoveRoom.NoRoomException
                        || (e instanceof SocketConnection.ErrorReplyException error && error.hasCode("OOM"));
                retryAtMs = access.nowMs() + (full ? FULL_RETRY_MS : RETRY_MS);
            }
        }
        awaited = stillAwaited ? awaited : null;
        return failure;
    }

    /**
     * Returns the goal without its new shard if this machine is being added but has replaced another, or else null. The
     * request counts a machine that is down. Only the peers of the added machine show whether that one is to return, so
     * neither the caller nor the first machine can decide this.
     */
    private static @Nullable ResizeGoal goalAsReplacement(Observation seen, @Nullable Address own) {
        ResizeGoal goal = ResizeGoal.of(seen);
        if (goal == null || goal.kind() != ResizeGoal.Kind.ADD) {
            return null;
        }
        Peer added = goal.find(seen);
        int shards = Ownership.servedOwners(seen).size();
        boolean hasReplaced = added != null
                && added.address().equals(own)
                && shards < goal.shards()
                && seen.machines().size() <= shards
                && seen.isComplete()
                && !seen.hasForeignNodes()
                && Ownership.isQuiet(seen);
        return hasReplaced ? goal.withShards(shards) : null;
    }

    private static boolean isInCharge(Observation seen, @Nullable Address own) {
        ResizeGoal goal = ResizeGoal.of(seen);
        Peer leaving = goal != null && goal.removes() ? goal.find(seen) : null;
        return seen.duplicate() == null
                && seen.machines().stream()
                        .filter(peer -> peer.state() == Peer.State.ACTIVE && !peer.equals(leaving))
                        .filter(peer -> seen.reportsOf(peer).stream()
                                .anyMatch(node -> node.status() != null && node.knowsCluster()))
                        .limit(1)
                        .anyMatch(peer -> peer.address().equals(own));
    }

    /** Returns true if every round has passed this state for some time. */
    private boolean hasLasted(Awaited state, long durationMs) {
        stillAwaited = true;
        if (!state.equals(awaited)) {
            awaited = state;
            awaitedSinceMs = access.nowMs();
        }
        return access.nowMs() - awaitedSinceMs >= durationMs;
    }

    /** Returns true after a change. */
    private boolean advance(Observation seen, Plan plan) throws IOException {
        ResizeGoal goal = ResizeGoal.of(seen);
        List<NodeReport> owners = Ownership.servedOwners(seen);
        if (goal != null && goal.removes() && !owners.isEmpty() && forgetSilentNodes(seen, goal, owners)) {
            return false;
        }
        // After a machine has been abandoned, a shard has too few copies until another shard has been emptied.
        SlotRequest durability = goal != null && goal.removes() ? SlotRequest.COMMIT : SlotRequest.CONFIRM;
        if (transfer.resume(seen, durability)) {
            return true;
        } else if (owners.isEmpty()) {
            return false;
        } else if (Ownership.masters(seen).stream()
                .anyMatch(master -> !master.unfinished().isEmpty())) {
            return Ownership.isQuiet(seen) && returnStrayKeys(seen, owners, durability);
        } else if (goal == null || spread(goal, owners) || goal.isReached()) {
            return false;
        }
        return plan.steps().isEmpty() && areInSync(seen, owners) && resize(seen, plan, goal, owners, durability);
    }

    private static boolean areInSync(Observation seen, List<NodeReport> owners) {
        return Ownership.isQuiet(seen)
                && owners.stream().allMatch(Members::areSettled)
                && owners.stream()
                        .flatMap(owner -> seen.replicasOf(owner.id()).stream())
                        .allMatch(replica -> seen.report(replica.id()) == null || seen.canBePromoted(replica));
    }

    /** Stores a goal in the shards that lack it, and returns true if there are any. */
    private boolean spread(ResizeGoal goal, List<NodeReport> owners) throws IOException {
        boolean lacking = false;
        for (NodeReport owner : owners) {
            SlotRecord record = owner.record();
            if (record == null || record.goalNumber() < goal.number()) {
                new ShardMaster(access, owner).store(goal.number(), goal.text());
                lacking = true;
            }
        }
        return lacking;
    }

    /** Ends an interrupted migration of Redis. The owner takes the keys that it lacks, because it has served its own. */
    private boolean returnStrayKeys(Observation seen, List<NodeReport> owners, SlotRequest durability)
            throws IOException {
        List<NodeReport> masters = Ownership.masters(seen);
        Awaited state =
                new Migrations(masters.stream().map(NodeReport::unfinished).toList());
        for (NodeReport holder : masters) {
            for (NodeReport owner : owners) {
                SlotSet slots = Ownership.common(holder.unfinished(), Observation.slotsOf(owner.self()));
                if (!holder.id().equals(owner.id()) && !slots.isEmpty()) {
                    if (!hasLasted(state, Ownership.MIGRATION_PATIENCE * nodeTimeoutMs)) {
                        return false;
                    }
                    ShardMaster source = new ShardMaster(access, holder);
                    ShardMaster target = new ShardMaster(access, owner);
                    for (NodeReport other : owners) { // the records of a site are compared with each other
                        new ShardMaster(access, other).store(0, "");
                    }
                    source.store(0, "");
                    target.store(0, "");
                    transfer.begin(source, target, source.measure(slots), true, durability);
                    return true;
                }
            }
        }
        return false;
    }

    private boolean resize(
            Observation seen, Plan plan, ResizeGoal goal, List<NodeReport> owners, SlotRequest durability)
            throws IOException {
        Peer machine = goal.find(seen);
        List<NodeReport> nodes = machine == null ? List.of() : seen.reportsOf(machine);
        if (keptForGoal != goal.number()) {
            keptForGoal = goal.number();
            kept = new SlotSet();
        }
        if (!goal.removes() && owners.size() < goal.shards()) {
            return foundShard(seen, goal, owners, nodes);
        }
        List<SlotBalancer.Move> moves = nextMoves(goal, owners, nodes);
        if (!moves.isEmpty()) {
            move(new MoveRoom(access, seen), goal, owners, nodes, moves, durability);
            return true;
        } else if (!goal.removes()) {
            return spread(goal.reached(), owners);
        } else if (!plan.isPending(ReasonCode.RESIZING)) {
            return false; // the replicas are not in place yet
        } else if (machine != null) {
            return nodes.stream().allMatch(NodeReport::isEmptyMaster) && dismiss(seen, machine);
        }
        return hasLasted(new Removal(goal.number()), REJOIN_MS) && spread(goal.reached(), owners);
    }

    private List<SlotBalancer.Move> nextMoves(ResizeGoal goal, List<NodeReport> owners, List<NodeReport> nodes) {
        List<SlotSet> slots =
                owners.stream().map(owner -> Observation.slotsOf(owner.self())).toList();
        List<NodeReport> stranded = goal.removes() && settings.replicas() == 0
                ? owners.stream().filter(nodes::contains).toList()
                : List.of();
        if (owners.size() > goal.shards() || !stranded.isEmpty()) {
            NodeReport emptied = Collections.min(
                    stranded.isEmpty() ? owners : stranded,
                    Comparator.comparing((NodeReport owner) ->
                                    !Ownership.shardOf(owner).toString().equals(goal.emptied()))
                            .thenComparingInt(
                                    owner -> Observation.slotsOf(owner.self()).count()));
            return SlotBalancer.drain(slots, owners.indexOf(emptied));
        }
        double[] weights = new double[owners.size()];
        Arrays.fill(weights, 1);
        List<SlotSet> movable = owners.stream().map(this::movableSlots).toList();
        List<SlotBalancer.Move> moves = new ArrayList<>();
        int[] next = new int[owners.size()];
        for (SlotBalancer.Move move : SlotBalancer.balance(slots, weights)) {
            int slot = movable.get(move.from()).next(next[move.from()]);
            if (slot >= 0) {
                moves.add(new SlotBalancer.Move(slot, move.from(), move.to()));
                next[move.from()] = slot + 1;
            }
        }
        return moves;
    }

    private SlotSet movableSlots(NodeReport owner) {
        SlotSet slots = new SlotSet(Observation.slotsOf(owner.self()));
        slots.removeAll(kept);
        return slots;
    }

    /** Returns false if the batch is a large slot that should stay. Throws if that slot has been chosen again. */
    private boolean admit(MoveRoom room, ShardMaster source, SlotSet batch, List<Peer> machines) throws IOException {
        try {
            if (batch.count() == 1) {
                room.require(source.report(), batch, machines);
            }
            return true;
        } catch (MoveRoom.NoRoomException e) {
            if (kept.get(batch.next(0))) {
                throw e;
            }
            kept.addAll(batch);
            return false;
        }
    }

    private void move(
            MoveRoom room,
            ResizeGoal goal,
            List<NodeReport> owners,
            List<NodeReport> nodes,
            List<SlotBalancer.Move> moves,
            SlotRequest durability)
            throws IOException {
        SlotBalancer.Move first = moves.getFirst();
        ShardMaster source = new ShardMaster(access, owners.get(first.from()));
        ShardMaster target = new ShardMaster(access, owners.get(first.to()));
        SlotSet slots = new SlotSet();
        moves.stream()
                .filter(each -> each.from() == first.from() && each.to() == first.to())
                .limit(Math.max(1, source.record().owned().count() - 1)) // the last slot is blocked for longer
                .forEach(each -> slots.set(each.slot()));
        Definitions pair = new Definitions(goal.number(), source.shard(), target.shard());
        if (!pair.equals(defined)) { // also covers what clients defined before they knew of a new shard
            if (!goal.removes()) {
                NodeSetup.copy(access, owners, nodes);
            }
            transfer.copyDefinitions(source, target);
            defined = pair;
        }
        SlotSet batch = source.measure(slots);
        if (admit(room, source, batch, room.machinesOf(target.report()))) {
            transfer.begin(source, target, batch, false, durability);
        }
    }

    /** Moves one slot to a free node, so that it gets its replicas before it receives the others. */
    private boolean foundShard(Observation seen, ResizeGoal goal, List<NodeReport> owners, List<NodeReport> nodes)
            throws IOException {
        NodeReport free = Stream.concat(nodes.stream(), seen.reports().stream())
                .filter(node ->
                        node.isEmptyMaster() && seen.replicasOf(node.id()).isEmpty())
                .findFirst()
                .orElse(null);
        if (free == null || !isKnownToAll(seen, free)) {
            return false;
        }
        NodeSetup.copy(access, owners, nodes);
        ShardMaster target = new ShardMaster(access, free);
        target.change(SlotRequest.FOUND, goal.number(), goal.text());
        for (NodeReport owner : owners) {
            transfer.copyDefinitions(new ShardMaster(access, owner), target);
        }
        NodeReport source = Collections.max(
                owners,
                Comparator.comparingInt(
                        owner -> Observation.slotsOf(owner.self()).count()));
        SlotSet slot = new SlotSet();
        slot.set(Math.max(
                source.self().slots().getFirst().first(), movableSlots(source).next(0)));
        ShardMaster master = new ShardMaster(access, source);
        SlotSet batch = master.measure(slot);
        if (admit(new MoveRoom(access, seen), master, batch, seen.machines())) { // any of them can get a replica
            transfer.beginShard(master, target, batch);
        }
        return true;
    }

    /** A master that has just joined reports that the cluster is down for a few seconds. */
    private boolean isKnownToAll(Observation seen, NodeReport free) throws IOException {
        return seen.reports().stream().allMatch(node -> node.entry(free.id()) != null)
                && access.require(free.address(), "CLUSTER", "INFO").text().contains("cluster_state:ok");
    }

    /** Makes the nodes of a machine that has no copy left leave the site. */
    private boolean dismiss(Observation seen, Peer machine) throws IOException {
        Marker marker = new Marker(machine.address().port(), settings.nodeCount(), Peer.State.REMOVED);
        for (Address node : machine.nodes()) {
            access.require(node, "CONFIG", "SET", Marker.PARAMETER, marker.toString());
        }
        for (Address node : machine.nodes()) {
            access.require(node, "CLUSTER", "RESET", "HARD");
        }
        forget(seen, seen.reportsOf(machine).stream().map(NodeReport::self).toList());
        return true;
    }

    /** Forgets the nodes of a machine that has been dismissed or abandoned. Returns true if there are any. */
    private boolean forgetSilentNodes(Observation seen, ResizeGoal goal, List<NodeReport> owners) throws IOException {
        List<ClusterNodesEntry> silent = goal.silentNodes(seen, settings.nodeCount());
        if (silent.isEmpty() || goal.find(seen) != null) {
            return false;
        } else if (goal.kind() == ResizeGoal.Kind.ABANDON) {
            if (spread(goal, owners)) { // afterwards, only the goal shows that the site has a shard too many
                return true;
            }
        } else if (silent.stream()
                .anyMatch(node -> !node.isMaster() || !node.slots().isEmpty())) {
            return false;
        }
        for (ClusterNodesEntry node : silent) {
            if (!node.hasFlag("fail") && isDismissed(node.address())) {
                access.require(node.address(), "CLUSTER", "RESET", "HARD");
            }
        }
        return forget(seen, silent);
    }

    private boolean isDismissed(Address node) {
        try {
            Marker marker = Marker.read(access, node);
            return marker != null && marker.state() == Peer.State.REMOVED;
        } catch (IOException unreachable) {
            return false; // it is forgotten anyway
        }
    }

    /** Returns true if a node has forgotten one. A replica cannot forget its master. */
    boolean forget(Observation seen, List<ClusterNodesEntry> leaving) throws IOException {
        boolean any = false;
        List<String> ids = leaving.stream().map(ClusterNodesEntry::id).toList();
        for (NodeReport node : seen.reports()) {
            for (String id : ids) {
                if (!ids.contains(node.id())
                        && node.entry(id) != null
                        && !node.self().masterId().equals(id)) {
                    Reply reply = access.call(
                            node.address(),
                            NodeAccess.REPLY_TIMEOUT,
                            NodeAccess.utf8(List.of("CLUSTER", "FORGET", id)));
                    if (!reply.text().startsWith("ERR Unknown node")) { // its driver was faster
                        SocketConnection.require("CLUSTER FORGET", reply);
                    }
                    any = true;
                }
            }
        }
        return any;
    }
}
