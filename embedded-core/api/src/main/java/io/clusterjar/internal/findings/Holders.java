package io.clusterjar.internal.findings;

import io.clusterjar.SlotRange;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.recording.Lineage;
import io.clusterjar.engine.recording.NodeHistory;
import io.clusterjar.engine.recording.Position;
import io.clusterjar.engine.recording.RequestRecording;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.launch.OutsideNodes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data nodes at one safepoint, and whether the data of each still counts. It does on a master that has not been
 * replaced, even if that is down, and on a replica that could still replace its failed master.
 */
final class Holders {
    /** One node. A node that is down has its last status. */
    static final class Holder {
        final ManagedNode node;
        final NodeStatus status;
        final boolean online;
        final boolean authoritative;
        final List<Position> copies;
        final SlotSet slots = new SlotSet();
        private SlotSet openSlots = new SlotSet();
        private @Nullable Holder master;
        /** True if other masters have taken over all its slots. */
        private boolean deposed;

        private Holder(ManagedNode node, NodeHistory history) {
            this.node = node;
            status = node.status();
            online = history.isOnline();
            authoritative = history.isAuthoritative();
            copies = history.copies();
            if (status.master()) {
                status.slots().stream().map(SlotRange::parse).forEach(range -> slots.set(range.first(), range.last()));
            }
        }

        /** Returns true if this node is migrating or importing the slot. */
        boolean isOpen(int slot) {
            return openSlots.get(slot);
        }

        private boolean hasKeysIn(int slot) {
            return node.redisNode().data().dataset().databases().all().stream()
                    .anyMatch(database -> database.countInSlot(slot) > 0);
        }

        boolean isRunning() {
            return online && node.state() != ManagedNode.State.DOWN;
        }
    }

    private final Lineage lineage;
    private final List<Holder> all = new ArrayList<>();
    /** The claimant of each slot with the highest epoch. */
    private final @Nullable Holder[] owners = new Holder[Slots.COUNT];

    /** The masters that the sentinels with the highest epochs report, or the master of a managed failover. */
    private final List<Holder> elected = new ArrayList<>();
    /** True if a managed failover makes every node a replica of the elected master, whatever its history. */
    private final boolean managed;

    private final boolean outsideMaster;

    Holders(Deployment deployment, RequestRecording recording) {
        lineage = recording.lineage();
        Launcher launcher = deployment.launcher();
        outsideMaster = OutsideNodes.findMaster(launcher).isPresent();
        for (ManagedNode node : launcher.nodes()) {
            if (node.kind() == NodeDefinition.Kind.REDIS) {
                all.add(new Holder(node, recording.node(node.name()).history()));
            }
        }
        for (Holder holder : all) {
            holder.slots.forEach(slot -> {
                Holder known = owners[slot];
                if (known == null || known.status.configEpoch() < holder.status.configEpoch()) {
                    owners[slot] = holder;
                }
            });
            holder.master = all.stream()
                    .filter(other ->
                            other.node.isAt(holder.status.masterAddress().orElse(null)))
                    .findFirst()
                    .orElse(null);
            if (holder.isRunning() && holder.node.hasOpenSlots()) {
                holder.openSlots = holder.node.redisNode().cluster().state().openSlots();
            }
        }
        for (Holder holder : all) {
            holder.deposed = !holder.slots.isEmpty();
            holder.slots.forEach(slot -> holder.deposed &= isOutranked(holder, slot));
        }
        if (!launcher.isClosed()) {
            deployment
                    .topology()
                    .masterNames()
                    .forEach(name -> addElected(deployment.topology().sentinels(), name));
        }
        Server chosen = deployment.managedMaster();
        Holder managedMaster = chosen == null ? null : find(chosen.name());
        managed = managedMaster != null;
        if (managedMaster != null) {
            elected.add(managedMaster);
        }
    }

    private void addElected(List<Server> sentinels, String name) {
        sentinels.stream()
                .map(Server::sentinel)
                .filter(sentinel -> sentinel.masterNamed(name).isPresent())
                .max(Comparator.comparingLong(sentinel -> sentinel.configEpochOf(name)))
                .flatMap(sentinel -> sentinel.masterNamed(name))
                .map(Server::name)
                .map(this::find)
                .ifPresent(elected::add);
    }

    List<Holder> all() {
        return all;
    }

    @Nullable
    Holder find(String name) {
        return all.stream()
                .filter(holder -> holder.node.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns the owner of a slot, or null if it has none or {@code slot} is -1. */
    @Nullable
    Holder owner(int slot) {
        return slot < 0 ? null : owners[slot];
    }

    /** Returns true if a part of the data belongs to a master outside the deployment, which records no writes. */
    boolean hasOutsideMaster() {
        return outsideMaster;
    }

    private boolean isOutranked(Holder holder, int slot) {
        Holder owner = owners[slot];
        return owner != null && owner.status.configEpoch() > holder.status.configEpoch();
    }

    /** Returns true if a write in the node's data is safe, for now. {@code slot} is -1 for a write without keys. */
    boolean counts(Holder holder, int slot) {
        Holder top = holder;
        for (int hops = 0; !top.status.master(); hops++) {
            if (top.master == null || hops == all.size()) {
                return true; // a master outside the deployment, or a role change in progress
            }
            top = top.master;
        }
        Holder successor = successor(top, slot);
        return successor == null ? top == holder || !top.online : !successor.online;
    }

    /** Returns true if a master may have keys in a slot that has passed to another shard. */
    boolean hasStrandedKeys(Holder holder) {
        if (!holder.status.master() || holder.deposed) {
            return false;
        }
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            Holder owner = owners[slot];
            if (owner != null
                    && owner != holder
                    && !owner.isOpen(slot)
                    && !holder.isOpen(slot)
                    && (holder.isRunning() ? holder.hasKeysIn(slot) : holder.slots.get(slot))) {
                return true;
            }
        }
        return false;
    }

    /** Returns the node that has replaced a master that does not know it yet, or null. */
    @Nullable
    Holder successor(Holder master, int slot) {
        if (slot >= 0 && master.slots.get(slot) && isOutranked(master, slot) && !master.openSlots.get(slot)) {
            return owners[slot];
        }
        if (master.deposed && (slot < 0 || !master.slots.get(slot) || !master.openSlots.get(slot))) {
            return owners[master.slots.next(0)];
        }
        if (elected.contains(master)) {
            return null;
        }
        return elected.stream()
                .filter(other -> other.status.master() && (managed || sharesRoot(master, other)))
                .findFirst()
                .orElse(null);
    }

    private boolean sharesRoot(Holder one, Holder other) {
        for (Position mine : one.copies) {
            for (Position theirs : other.copies) {
                Lineage.Term first = lineage.term(mine.term());
                Lineage.Term second = lineage.term(theirs.term());
                if (first != null && second != null && first.root() == second.root()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the master that a node follows, or the one that has replaced it, or null. */
    @Nullable
    Holder currentMaster(Holder holder, int slot) {
        return holder.status.master() ? successor(holder, slot) : holder.master;
    }
}
