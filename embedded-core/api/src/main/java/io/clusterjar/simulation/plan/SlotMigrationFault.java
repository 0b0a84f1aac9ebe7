package io.clusterjar.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.InProcessConnections;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A slot migration, performed like {@code redis-cli --cluster reshard}. Half of the keys move before the fault is
 * closed and the rest afterwards. If a failover interrupts it, all keys return to the slot's owner, as with
 * {@code redis-cli --cluster fix}.
 */
final class SlotMigrationFault implements Fault {
    private static final Duration PERIOD = Duration.ofMillis(100);

    private static final int KEY_BATCH_SIZE = 10;
    /**
     * Periods to wait on a healthy network before finishing. A partition can delay a message from the old owner, and a
     * newer epoch in it would leave the slot unassigned. Nodes exchange messages within a second.
     */
    private static final int CONFIRMATION_PERIODS = 15;

    private static final byte[] ASKING = "ASKING".getBytes(StandardCharsets.UTF_8);
    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.UTF_8);

    private final RedisDeployment deployment;
    private final InProcessConnections links;
    private final int slot;
    private final ClusterNode target;
    private final int keysToKeep;
    private Optional<ClusterNode> pendingSource = Optional.empty();
    private boolean closing;
    /** The number of periods for which the migration has appeared complete on a healthy network. */
    private int stablePeriods;

    private volatile boolean done;

    /** Marks the slot as importing and migrating. */
    SlotMigrationFault(RedisDeployment deployment, int slot, ClusterNode owner, ClusterNode target) {
        this.deployment = deployment;
        this.links = InProcessConnections.administrative(Internals.launcher(deployment));
        this.slot = slot;
        this.target = target;
        this.keysToKeep = inspector(owner).countKeysInSlot(slot) / 2;
        if (setSlot(target, "IMPORTING", owner.id())) {
            setSlot(owner, "MIGRATING", target.id());
        }
        scheduleStep();
    }

    private void scheduleStep() {
        Internals.launcher(deployment).after(PERIOD, this::step);
    }

    private void step() {
        Optional<ClusterNode> owner = Internals.findMasterOfSlot(deployment, slot);
        if (owner.isPresent() && !isBusy()) {
            if (closing) {
                tryFinish(owner.get());
            } else if (isMigrating(owner.get()) && inspector(owner.get()).countKeysInSlot(slot) > keysToKeep) {
                migrate(owner.get(), target, 1);
            }
        }
        if (closing && owner.isEmpty() && deployment.nodes().stream().allMatch(ClusterNode::isRunning)) {
            assignOrphanedSlot();
            stablePeriods = 0;
        }
        if (done) {
            links.close();
        } else {
            scheduleStep();
        }
    }

    /** Assigns an orphaned slot, whose new owner failed over before its replica learned of the migration. */
    private void assignOrphanedSlot() {
        deployment.masters().stream()
                .max(Comparator.comparingInt(
                        (ClusterNode master) -> inspector(master).countKeysInSlot(slot)))
                .ifPresent(master -> {
                    if (setSlot(master, "NODE", master.id())) {
                        RetryingRepair.tryCommand(master, "CLUSTER", "BUMPEPOCH");
                    }
                });
    }

    /** Checks for completion twice, {@link #CONFIRMATION_PERIODS} periods apart. */
    private void tryFinish(ClusterNode owner) {
        if (stablePeriods == 0 || stablePeriods > CONFIRMATION_PERIODS) {
            boolean consistent = reconcile(owner);
            done = consistent && stablePeriods > 0;
            stablePeriods = consistent ? 1 : 0;
        } else {
            stablePeriods = deployment.network().faults().isEmpty() ? stablePeriods + 1 : 1;
        }
    }

    /** Returns true if the last MIGRATE has not completed. */
    private boolean isBusy() {
        if (pendingSource.isPresent() && links.isAnswered(Internals.managedNode(pendingSource.get()))) {
            pendingSource = Optional.empty();
        }
        return pendingSource.isPresent();
    }

    /**
     * Takes the next step towards one agreed owner with all keys, and returns true when that is reached. An importing
     * node ignores ownership updates, so it needs an explicit SETSLOT before it can release keys.
     */
    private boolean reconcile(ClusterNode owner) {
        ClusterNode destination = isMigrating(owner) ? target : owner;
        if (destination == owner && isOpen(owner) && !setSlot(owner, "STABLE")) {
            return false; // a migrating node does not accept keys for the slot
        }
        if (destination != owner
                && !reportsOwner(destination, owner)) { // it missed the owner's failover and would reject keys
            if (setSlot(destination, "NODE", owner.id())) {
                setSlot(destination, "IMPORTING", owner.id());
            }
            return false;
        }
        List<ClusterNode> masters = deployment.masters();
        for (ClusterNode master : masters) {
            if (master != destination && inspector(master).countKeysInSlot(slot) > 0) {
                if (master == owner
                        || setSlot(master, "NODE", owner.id()) && setSlot(master, "IMPORTING", owner.id())) {
                    migrate(master, destination, KEY_BATCH_SIZE);
                }
                return false;
            }
        }
        if (destination != owner) {
            if (setSlot(destination, "NODE", destination.id())) {
                masters.stream()
                        .filter(other -> other != destination)
                        .forEach(other -> setSlot(other, "NODE", destination.id()));
            }
            return false;
        }
        boolean closed = true;
        for (ClusterNode node : deployment.nodes()) {
            closed &= node.isRunning() && (!isOpen(node) || setSlot(node, "STABLE"));
        }
        return closed;
    }

    /** Returns true if both nodes still have the migration open. */
    private boolean isMigrating(ClusterNode owner) {
        return owner != target
                && target.isRunning()
                && target.isMaster()
                && inspector(owner).isMigrating(slot, target.id())
                && isOpen(target);
    }

    private boolean reportsOwner(ClusterNode node, ClusterNode owner) {
        return Internals.managedNode(node).seesAsOwner(slot, Internals.managedNode(owner));
    }

    private boolean isOpen(ClusterNode node) {
        return inspector(node).openSlots().get(slot);
    }

    private static NodeInspector inspector(ClusterNode node) {
        return Internals.managedNode(node).redisNode().inspector();
    }

    private boolean setSlot(ClusterNode node, String subcommand, String... id) {
        List<String> args = new ArrayList<>(List.of("CLUSTER", "SETSLOT", Integer.toString(slot), subcommand));
        args.addAll(List.of(id));
        // Redis saves nodes.conf without fsync here, so a power loss would undo the change.
        return RetryingRepair.tryCommand(node, args.toArray(String[]::new))
                && RetryingRepair.tryCommand(node, "CLUSTER", "SAVECONFIG");
    }

    /** Migrates keys. A stale copy on a node that does not own the slot is deleted if the destination has the key. */
    private void migrate(ClusterNode from, ClusterNode to, int maxKeys) {
        if (inspector(to).isMigratingKeys()) {
            return; // two nodes that migrate to each other block until the timeout
        }
        List<byte[]> keys = inspector(from).keysInSlot(slot, maxKeys);
        boolean stray = !from.owns(slot);
        for (byte[] key : keys) {
            if (stray && inspector(to).hasKey(key)) {
                links.send(Internals.managedNode(from), ASKING);
                links.send(Internals.managedNode(from), DEL, key);
                return;
            }
        }
        if (!links.send(Internals.managedNode(from), Internals.migrateCommand(to, keys))) {
            pendingSource = Optional.of(from);
        }
    }

    @Override
    public void close() {
        closing = true;
    }

    @Override
    public boolean isActive() {
        return !done;
    }

    @Override
    public String description() {
        return "move of slot " + slot + " to " + target.name();
    }
}
