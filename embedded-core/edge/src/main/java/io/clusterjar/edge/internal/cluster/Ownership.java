package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyStatus.State;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.site.slots.SlotMove;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Plans the steps that make every node agree with the {@link SlotRecord}s, and reports an unfinished resize. */
final class Ownership {
    /** The node timeouts for which a migration of Redis must be unchanged. It may be that of an operator. */
    static final int MIGRATION_PATIENCE = 2;

    private final Observation seen;
    private final List<NodeReport> masters;
    private final List<Step> steps = new ArrayList<>();

    private Ownership(Observation seen) {
        this.seen = seen;
        masters = masters(seen);
    }

    static Plan plan(Observation seen) {
        Ownership ownership = new Ownership(seen);
        if (seen.reports().stream().anyMatch(node -> node.record() != null)) {
            seen.reports().forEach(ownership::dropOutdatedSlots);
        }
        ownership.masters.forEach(ownership::outbidAbsentOwner);
        ResizeGoal goal = ResizeGoal.of(seen);
        if (goal != null
                && goal.kind() == ResizeGoal.Kind.REMOVED
                && !servedOwners(seen).isEmpty()) {
            ownership.forgetRemovedNodes(goal);
        }
        if (isQuiet(seen)) {
            ownership.assignUnclaimedSlots();
            ownership.masters.forEach(ownership::closeMigrations);
        }
        return new Plan(ownership.steps, ownership.pending(goal));
    }

    private @Nullable Reason pending(@Nullable ResizeGoal goal) {
        if (goal != null && goal.kind() == ResizeGoal.Kind.ADD && goal.find(seen) == null) {
            return ReasonCode.MACHINE_MISSING.because(
                    goal.describe() + ", but does not answer. If it will not return, remove it");
        } else if (goal != null && !goal.isReached()) {
            List<Integer> counts = masters.stream()
                    .map(master -> Observation.slotsOf(master.self()).count())
                    .filter(count -> count > 0)
                    .toList();
            return ReasonCode.RESIZING.because(goal.describe() + ", and the masters have " + counts + " slots");
        } else if (masters.stream()
                .anyMatch(
                        master -> master.move() != null || !master.unfinished().isEmpty())) {
            return ReasonCode.SETTLING.because("a slot migration is unfinished");
        }
        return steps.isEmpty() ? null : ReasonCode.SETTLING.because("a node has missed a move of slots");
    }

    /** Returns the masters that serve a shard, without those that another copy shows to have been replaced. */
    static List<NodeReport> masters(Observation seen) {
        return seen.reports().stream()
                .filter(node -> node.is(State.ACTIVE) && node.term() != null)
                .filter(node -> seen.reports().stream()
                        .noneMatch(other -> shardOf(other).equals(shardOf(node))
                                && other.promise().isAfter(node.promise())
                                && !other.promise().hasMasterOf(node.promise())))
                .toList();
    }

    /** Returns the masters with slots, or none unless all of them serve and no two claim the same slot. */
    static List<NodeReport> servedOwners(Observation seen) {
        List<NodeReport> owners = masters(seen).stream()
                .filter(master -> !master.self().slots().isEmpty())
                .sorted(Comparator.comparingInt(
                        master -> master.self().slots().getFirst().first()))
                .toList();
        boolean agreed =
                owners.size() == seen.owners().stream().filter(seen::ownsSlots).count()
                        && owners.stream()
                                .allMatch(one -> owners.stream()
                                        .noneMatch(other -> !other.id().equals(one.id())
                                                && Observation.overlap(one.self(), other.self())));
        return agreed ? owners : List.of();
    }

    static @Nullable NodeReport masterOf(Observation seen, Ballot shard) {
        return masters(seen).stream()
                .filter(master -> shardOf(master).equals(shard))
                .findFirst()
                .orElse(null);
    }

    /** Returns the origin of a node's history, which identifies its shard. */
    static Ballot shardOf(NodeReport node) {
        Term term = node.term();
        return term == null ? Ballot.NONE : term.origin();
    }

    /** Returns the slots whose data a master has, even if no node announces them at the moment. */
    static SlotSet heldSlots(Observation seen) {
        SlotSet held = new SlotSet();
        for (NodeReport node : seen.reports()) {
            SlotRecord record = node.record();
            if (record != null && node.self().isMaster()) {
                held.addAll(record.held());
            }
        }
        return held;
    }

    /** Returns true if every node that the site knows has reported all its data. */
    static boolean isFullyKnown(Observation seen) {
        return !seen.isLoading()
                && seen.lostNodes().isEmpty()
                && seen.members().stream()
                        .allMatch(node -> seen.report(node.id()) != null || isRealReplica(seen, node));
    }

    private static boolean isRealReplica(Observation seen, ClusterNodesEntry node) {
        return !node.isMaster() && seen.machineOf(node) < 0 && !seen.isAbsent(node);
    }

    /** Returns true if, in addition, every shard is served and none moves slots. */
    static boolean isQuiet(Observation seen) {
        return isFullyKnown(seen)
                && seen.reports().stream().allMatch(node -> {
                    NodeReport master = node.self().isMaster()
                            ? node
                            : seen.report(node.self().masterId());
                    return master != null && master.is(State.ACTIVE) && master.move() == null && node.status() != null;
                });
    }

    /** Returns the slots that a master owns, without those of which a move or a migration can still change that. */
    static SlotSet settledSlots(NodeReport master) {
        SlotRecord record = master.record();
        SlotSet slots = record == null ? Observation.slotsOf(master.self()) : new SlotSet(record.owned());
        SlotMove move = master.move();
        if (move != null) {
            slots.removeAll(move.slots());
        }
        slots.removeAll(master.unfinished());
        return slots;
    }

    static SlotSet common(SlotSet one, SlotSet other) {
        return without(one, without(one, other));
    }

    static SlotSet without(SlotSet slots, SlotSet others) {
        SlotSet rest = new SlotSet(slots);
        rest.removeAll(others);
        return rest;
    }

    /** A copy ignores gossip about its own slots, so one that has missed a move or was given up needs a request. */
    private void dropOutdatedSlots(NodeReport node) {
        SlotRecord record = node.record();
        SlotSet taken = new SlotSet();
        masters.stream().filter(other -> supersedes(other, node)).forEach(other -> taken.addAll(settledSlots(other)));
        SlotSet held = record == null ? Observation.slotsOf(node.self()) : record.held();
        boolean emptied = without(held, taken).isEmpty();
        String event = "gives up slots that have moved to another shard";
        if (!node.self().isMaster()) {
            if ((record == null ? hasNoShard(node) : emptied)
                    && seen.report(node.self().masterId()) == null) {
                steps.add(Step.of(node, event, Kind.RESET).after(1));
            }
            return;
        }
        SlotSet outdated = emptied ? held : common(settledSlots(node), taken);
        // The master of an emptied shard would wait for ever after a restart, because its replicas have been released.
        boolean useless =
                held.isEmpty() && !node.is(State.ACTIVE) && (record == null ? hasNoShard(node) : record.move() == null);
        if (useless || (!outdated.isEmpty() && (emptied || node.is(State.ACTIVE)))) {
            steps.add(Step.of(node, event, Kind.YIELD, shardOf(node), SlotRecord.format(outdated))
                    .after(node.is(State.ACTIVE) ? 1 : 0)); // before it begins to serve
        }
    }

    /** Returns true for a copy from before the first resize, if other shards now have all slots. */
    private boolean hasNoShard(NodeReport node) {
        SlotSet others = new SlotSet();
        masters.stream()
                .filter(master -> !shardOf(master).equals(shardOf(node)))
                .forEach(master -> others.addAll(settledSlots(master)));
        return node.term() != null && others.count() == Slots.COUNT;
    }

    /** An old disk or a restart brings back the nodes of a removed machine, which would then count as unreachable. */
    private void forgetRemovedNodes(ResizeGoal removal) {
        List<String> members = masters.stream()
                .flatMap(master -> Objects.requireNonNull(master.term()).everyMember().stream())
                .toList();
        int machine = removal.indexIn(seen);
        boolean isSpare = SpareMachines.of(seen).contains(machine);
        for (ClusterNodesEntry gone : seen.members()) {
            String id = Term.memberOf(gone.id());
            if ((removal.nodes().contains(id)
                            || (isSpare && seen.machineOf(gone) == machine && seen.isUnreachable(gone)))
                    && !members.contains(id)
                    && seen.report(gone.id()) == null
                    && !seen.ownsSlots(gone)) {
                seen.reports().stream()
                        .filter(node -> node.entry(gone.id()) != null
                                && !node.self().masterId().equals(gone.id()))
                        .forEach(node -> steps.add(
                                Step.of(node, "", Kind.FORGET, gone.id()).after(1)));
            }
        }
    }

    /** Returns true if a master has gained its slots after the last change of those of a node in another shard. */
    private static boolean supersedes(NodeReport master, NodeReport node) {
        SlotRecord later = master.record();
        SlotRecord earlier = node.record();
        if (node.term() == null || shardOf(master).equals(shardOf(node))) {
            return false;
        }
        long gainedAt = Math.max(shardOf(node).epoch(), earlier == null ? 0 : earlier.version());
        return (later != null && later.version() > gainedAt)
                || (earlier != null && shardOf(master).epoch() > earlier.serial());
    }

    /** A former owner withdraws its claim by gossip. If it fails before, only a higher epoch replaces the claim. */
    private void outbidAbsentOwner(NodeReport master) {
        SlotRecord record = master.record();
        List<String> members = Objects.requireNonNull(master.term()).everyMember();
        ClusterNodesEntry self = master.self();
        for (NodeReport node : seen.hasQuorum() ? seen.reports() : List.<NodeReport>of()) {
            for (ClusterNodesEntry rival : node.view()) {
                if (seen.report(rival.id()) == null
                        && rival.epoch() >= self.epoch()
                        && Observation.overlap(rival, self)
                        // A member with a higher epoch is a successor.
                        && (rival.epoch() == self.epoch()
                                || (record != null && !members.contains(Term.memberOf(rival.id()))))) {
                    steps.add(Step.of(
                                    master,
                                    "raises its epoch above that of a former owner of its slots",
                                    Kind.RAISE,
                                    rival.epoch())
                            .after(1));
                    return;
                }
            }
        }
    }

    /** After a power cut in a migration of Redis, each of two masters can take the other for the owner. */
    private void assignUnclaimedSlots() {
        SlotSet unclaimed = new SlotSet();
        seen.reports().forEach(node -> node.view().forEach(entry -> unclaimed.addAll(Observation.slotsOf(entry))));
        seen.owners().forEach(owner -> unclaimed.removeAll(Observation.slotsOf(owner)));
        seen.reports().stream()
                .map(NodeReport::record)
                .filter(Objects::nonNull)
                .forEach(record -> unclaimed.removeAll(record.held()));
        if (!unclaimed.isEmpty()) {
            masters.stream()
                    .filter(master -> !master.self().slots().isEmpty())
                    .max(Comparator.comparingInt(
                            master -> common(master.unfinished(), unclaimed).count()))
                    .ifPresent(master -> steps.add(Step.of(
                                    master,
                                    "takes the slots " + unclaimed
                                            + ", which an interrupted migration has left without owner",
                                    Kind.TAKE,
                                    SlotRecord.format(unclaimed))
                            .after(MIGRATION_PATIENCE)));
        }
    }

    /** Ends the migrations of an owner whose target has no keys and no longer imports. */
    private void closeMigrations(NodeReport owner) {
        SlotSet open = common(owner.unfinished(), Observation.slotsOf(owner.self()));
        masters.stream()
                .filter(other -> !other.id().equals(owner.id()))
                .forEach(other -> open.removeAll(other.unfinished()));
        if (!open.isEmpty()) {
            steps.add(Step.of(owner, "", Kind.SET_SLOT, open.next(0), "STABLE").after(MIGRATION_PATIENCE));
        }
    }
}
