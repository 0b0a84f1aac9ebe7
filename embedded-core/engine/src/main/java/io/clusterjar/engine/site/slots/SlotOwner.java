package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.ClaimRules;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.Copy;
import io.clusterjar.engine.site.rules.MasterRules;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.SiteLibrary;
import io.clusterjar.engine.util.Bytes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the {@link SlotRecord} of a node. A master announces and serves the slots of its record, and no claim of
 * another shard takes them from any copy. Confined to the node's thread.
 */
public final class SlotOwner implements ClaimRules {
    /** The ticks of the cluster cron for which the commands of a moving slot wait. Later ones are rejected. */
    private static final int PATIENT_TICKS = 15;

    private static final Rejection MOVING = Rejection.redirect("TRYAGAIN The slot is being moved to another master");

    private final Engine engine;
    private final Dataset dataset;
    private final ClusterAgent cluster;
    private final Copy copy;
    private final MasterRules master;

    /** The library from which {@link #parsed} was read. */
    private byte @Nullable [] library;

    private @Nullable SlotRecord parsed;
    /** The term in which the cluster state was last made to match the record. */
    private Ballot enforced = Ballot.NONE;

    private boolean mayHaveStrayKeys;
    private int patientTicks;
    private boolean majority;

    public SlotOwner(Engine engine, ClusterAgent cluster, Copy copy, MasterRules master) {
        this.engine = engine;
        dataset = engine.dataset();
        this.cluster = cluster;
        this.copy = copy;
        this.master = master;
    }

    /** Returns null if the shard has never been resized. A record of another history does not count. */
    @Nullable
    @SuppressWarnings("ReferenceEquality") // a library is replaced, and never modified
    public SlotRecord record() {
        byte[] current = dataset.libraries().siteLibrary();
        if (current != library) {
            parsed = current == null ? null : SlotRecord.parse(SiteLibrary.textOf(current));
            library = current;
        }
        Term term = copy.term();
        return parsed != null && term != null && parsed.shard().equals(term.origin()) ? parsed : null;
    }

    private boolean has(InjectedBug bug) {
        return engine.env().config().isInjected(bug);
    }

    // ---- the master's changes

    /** Appends a record to the history, and then announces its slots. Those that it lacks go to {@code heir}. */
    void write(SlotRecord next, @Nullable KnownNode heir) {
        SlotRecord last = record();
        byte[] source = SiteLibrary.of(next.toString());
        Args command = Args.of(Bytes.latin1("FUNCTION"), Bytes.latin1("LOAD"), Bytes.latin1("REPLACE"), source);
        dataset.propagate(command);
        dataset.libraries().put(source);
        if (next.move() != null && (last == null || last.move() == null)) {
            patientTicks = PATIENT_TICKS;
        }
        announce(next, heir);
        engine.nestedCalls().retry();
    }

    private void announce(SlotRecord record, @Nullable KnownNode heir) {
        ClusterState state = cluster.state();
        KnownNode myself = state.myself();
        SlotSet claimed = record.claimed();
        without(myself.slots(), claimed).forEach(slot -> assign(slot, heir));
        without(claimed, myself.slots()).forEach(slot -> assign(slot, myself));
        state.currentEpoch(Math.max(state.currentEpoch(), record.serial())); // later shards then have higher epochs
        publish();
    }

    void assign(int slot, @Nullable KnownNode owner) {
        cluster.state().unassignSlot(slot);
        if (owner != null) {
            cluster.state().assignSlot(slot, owner);
        }
    }

    /** Saves the cluster state, and sends it to the other nodes. */
    void publish() {
        cluster.state().defer(ClusterTodo.STATE | ClusterTodo.SAVE | ClusterTodo.BROADCAST);
        cluster.stateMachine().runDeferred(engine.env().steadyClock().nowMs());
    }

    /** Called before a master serves, and on each tick while it does. */
    public void onServing() {
        SlotRecord record = record();
        if (!enforced.equals(master.ballot())) {
            enforced = master.ballot();
            mayHaveStrayKeys = true;
            if (record != null && !has(InjectedBug.SITE_MOVE_TRUSTS_NODES_CONF)) {
                announce(record, null);
            }
        } else if (record != null && mayWrite()) {
            adoptAssignments(record);
        }
    }

    /** Returns false while the replication offset must not change, or a script has unpropagated writes. */
    boolean mayWrite() {
        return !engine.execution().pauses().isActive() && !engine.execution().isSuspended();
    }

    /** Records the effect of commands such as {@code CLUSTER SETSLOT}, because gossip cannot have caused a difference. */
    private void adoptAssignments(SlotRecord record) {
        SlotSet mine = cluster.state().myself().slots();
        SlotMove move = record.move();
        SlotSet gained = without(mine, record.owned());
        SlotSet lost = without(record.owned(), mine);
        if (move != null) {
            gained.removeAll(move.slots());
        }
        if (!gained.isEmpty()) {
            long serial = Math.max(record.serial(), cluster.state().currentEpoch()) + 1;
            write(record.lose(lost).gain(gained, serial), null);
        } else if (!lost.isEmpty()) {
            mayHaveStrayKeys = true;
            write(record.lose(lost), null);
        }
    }

    public void onTick() {
        if (patientTicks > 0 && --patientTicks == 0) {
            engine.nestedCalls().retry();
        }
    }

    void deleteKeys(SlotSet slots) {
        for (Database db : dataset.databases().all()) {
            slots.forEach(slot -> {
                if (db.countInSlot(slot) > 0) {
                    dataset.deleteMovedKeys(db.index(), db.keysInSlot(slot, Integer.MAX_VALUE));
                }
            });
        }
    }

    int countKeys(int slot) {
        int keys = 0;
        for (Database db : dataset.databases().all()) {
            keys += db.countInSlot(slot);
        }
        return keys;
    }

    public SlotStatus status() {
        SlotRecord record = record();
        SlotSet unfinished = new SlotSet();
        if (master.isActive()) {
            SlotSet mine = cluster.state().myself().slots();
            SlotMove move = record == null ? null : record.move();
            for (int slot = 0; mayHaveStrayKeys && slot < Slots.COUNT; slot++) {
                if (!mine.get(slot) && (move == null || !move.slots().get(slot)) && countKeys(slot) > 0) {
                    unfinished.set(slot);
                }
            }
            mayHaveStrayKeys &= !unfinished.isEmpty() || move != null;
            unfinished.addAll(cluster.state().openSlots());
        }
        return new SlotStatus(unfinished, record);
    }

    static SlotSet without(SlotSet slots, SlotSet others) {
        SlotSet rest = new SlotSet(slots);
        rest.removeAll(others);
        return rest;
    }

    // ---- requests of clients

    /** Returns the rejection of a request for a slot, which this node would otherwise execute if {@code local}. */
    @Nullable
    public Rejection check(Request request, int slot, boolean local) {
        SlotRecord record = record();
        if (record == null) {
            return null;
        }
        SlotMove move = record.move();
        if (move != null && move.slots().get(slot) && isBlocked(move, local)) {
            return patientTicks > 0 ? Rejection.postpone(request, MOVING) : MOVING;
        }
        return local && cluster.state().myself().isReplica() && !record.owned().get(slot) ? MOVING : null;
    }

    private boolean isBlocked(SlotMove move, boolean local) {
        return switch (move.stage()) {
            case FROZEN, HANDED -> local && !has(InjectedBug.SITE_MOVE_DOES_NOT_FREEZE);
            case IMPORTING, RECEIVED -> true; // the source may redirect here, if a failover has undone the acceptance
            case RESERVED, ACCEPTED, CANCELLED -> false;
        };
    }

    // ---- claims of other masters

    /** Returns the node to which the table routes the slots of this shard, or null. */
    @Nullable
    public KnownNode routedOwner() {
        KnownNode myself = cluster.state().myself();
        if (!myself.slots().isEmpty()) {
            return myself;
        }
        SlotRecord record = record();
        return Stream.concat(
                        Stream.ofNullable(myself.master()),
                        cluster.state().nodes().stream().filter(this::isInShard))
                .filter(node -> record == null
                        ? !node.slots().isEmpty()
                        : without(node.slots(), record.held()).count()
                                < node.slots().count())
                .findFirst()
                .orElse(null);
    }

    /** Takes whether a majority of the copies follows the master of this shard. */
    public void setMajority(boolean present) {
        if (majority != present) {
            majority = present;
            cluster.stateMachine().membership().updateHealth(engine.env().steadyMs());
        }
    }

    @Override
    public boolean ignoresFailureFlags() {
        return majority;
    }

    /** A candidate would otherwise take the routes from the winner of its election. */
    @Override
    public boolean resolvesEpochCollisions() {
        return master.isActive() || copy.term() == null;
    }

    @Override
    public SlotSet effectiveClaim(KnownNode claimant, long epoch, SlotSet claimed) {
        KnownNode myself = cluster.state().myself();
        KnownNode current = myself.isMaster() ? myself : myself.master();
        if (current == null || current == claimant) {
            return claimed;
        } else if (!isInShard(claimant)) {
            SlotRecord record = record();
            return record == null || has(InjectedBug.SITE_MOVE_OBEYS_GOSSIP)
                    ? claimed
                    : without(claimed, record.owned());
        } else if (epoch <= current.configEpoch()
                || without(claimed, current.slots()).count() == claimed.count()) {
            return claimed;
        }
        SlotSet all = new SlotSet(claimed); // a successor replaces the master even if it has missed a move
        all.addAll(current.slots());
        return all;
    }

    private boolean isInShard(KnownNode node) {
        Term term = copy.term();
        return node.isInShardOf(cluster.state().myself())
                || (term != null && term.everyMember().contains(Term.memberOf(node.id())));
    }

    @Override
    public boolean isSuccessor(KnownNode claimant, boolean inRedis) {
        return isInShard(claimant) || (inRedis && (record() == null || has(InjectedBug.SITE_MOVE_OBEYS_GOSSIP)));
    }

    /** A master that does not serve must keep the data of its position. The drivers later collect such keys. */
    @Override
    public boolean deletesLostSlots() {
        return (master.isActive() && record() == null) || has(InjectedBug.SITE_MOVE_OBEYS_GOSSIP);
    }
}
