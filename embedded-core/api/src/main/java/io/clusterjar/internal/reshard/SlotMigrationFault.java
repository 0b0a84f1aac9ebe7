package io.clusterjar.internal.reshard;

import io.clusterjar.Fault;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.InProcessConnections;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Drives a {@link SlotMigration} from a timer, and retries steps that fail. Half of the keys move before the fault is
 * closed and the rest afterwards. If a failover interrupts it, all keys return to the slot's owner, as with
 * {@code redis-cli --cluster fix}. Unlike {@link MigrationRollback}, it returns them over the network, while other
 * faults are active. If a master keeps refusing writes after the fault is closed, a {@link ForcedTransfer} moves them.
 */
public final class SlotMigrationFault implements Fault {
    private static final Duration PERIOD = Duration.ofMillis(100);

    private static final int KEY_BATCH_SIZE = 10;
    /**
     * Periods to wait on a healthy network before finishing. A partition can delay a message from the old owner, and a
     * newer epoch in it would leave the slot unassigned. Nodes exchange messages within a second.
     */
    private static final int CONFIRMATION_PERIODS = 15;
    /** Periods to wait on a healthy network for a master to accept writes. Replicas that only lag recover sooner. */
    private static final int REFUSAL_PERIODS = 200;

    private static final byte[] ASKING = "ASKING".getBytes(StandardCharsets.UTF_8);
    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.UTF_8);

    private final Deployment deployment;
    private final InProcessConnections links;
    private final SlotMigration.Sender sender;
    private final SlotMigration migration;
    private final int slot;
    private final Server target;
    private final int keysToKeep;
    private Optional<Server> pendingSource = Optional.empty();
    private boolean closing;
    /** The number of periods for which the migration has appeared complete on a healthy network. */
    private int stablePeriods;
    /** The number of periods since the fault was closed or the network last had a fault, whichever is later. */
    private int closingPeriods;

    private volatile boolean done;

    /** Marks the slot as importing and migrating. */
    public SlotMigrationFault(int slot, Server owner, Server target, SlotMigration.Sender sender) {
        this.deployment = owner.deployment();
        this.links = InProcessConnections.administrative(deployment.launcher());
        this.sender = sender;
        // Redis saves nodes.conf without fsync after SETSLOT, so a power loss would undo the change.
        this.migration = new SlotMigration(
                slot, (node, args) -> sender.send(node, args) && sender.send(node, "CLUSTER", "SAVECONFIG"));
        this.slot = slot;
        this.target = target;
        this.keysToKeep = migration.keyCount(owner) / 2;
        migration.open(owner, target);
        scheduleStep();
    }

    private void scheduleStep() {
        deployment.chaos().scheduleRepair(PERIOD, this::step, () -> {
            done = true;
            links.close();
        });
    }

    private void step() {
        closingPeriods = closing && deployment.isNetworkHealthy() ? closingPeriods + 1 : 0;
        Optional<Server> owner = deployment.findMasterOfSlot(slot);
        if (owner.isPresent() && !isBusy()) {
            if (closing) {
                tryFinish(owner.get());
            } else if (isMigrating(owner.get()) && migration.keyCount(owner.get()) > keysToKeep) {
                migrate(owner.get(), target, 1);
            }
        }
        if (closing && owner.isEmpty() && deployment.nodes().stream().allMatch(Server::isRunning)) {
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
                .max(Comparator.comparingInt(migration::keyCount))
                .ifPresent(master -> {
                    if (migration.assign(master)) {
                        sender.send(master, "CLUSTER", "BUMPEPOCH");
                    }
                });
    }

    /** Checks for completion twice, {@link #CONFIRMATION_PERIODS} periods apart. */
    private void tryFinish(Server owner) {
        if (stablePeriods == 0 || stablePeriods > CONFIRMATION_PERIODS) {
            boolean consistent = reconcile(owner);
            done = consistent && stablePeriods > 0;
            stablePeriods = consistent ? 1 : 0;
        } else {
            stablePeriods = deployment.isNetworkHealthy() ? stablePeriods + 1 : 1;
        }
    }

    /** Returns true if the last MIGRATE has not completed. */
    private boolean isBusy() {
        if (pendingSource.isPresent() && links.isAnswered(pendingSource.get().managedNode())) {
            pendingSource = Optional.empty();
        }
        return pendingSource.isPresent();
    }

    /** Takes the next step towards one agreed owner with all keys, and returns true when that is reached. */
    private boolean reconcile(Server owner) {
        Server destination = isMigrating(owner) ? target : owner;
        if (destination == owner && migration.isOpen(owner) && !migration.stabilise(owner)) {
            return false;
        }
        if (destination != owner && !reportsOwner(destination, owner)) {
            migration.reimport(destination, owner); // it missed the owner's failover and would reject keys
            return false;
        }
        List<Server> masters = deployment.masters();
        for (Server master : masters) {
            if (master != destination && migration.keyCount(master) > 0) {
                if (master == owner || migration.reimport(master, owner)) {
                    migrate(master, destination, KEY_BATCH_SIZE);
                }
                return false;
            }
        }
        if (destination != owner) {
            if (migration.assign(destination)) {
                migration.announce(destination, masters);
            }
            return false;
        }
        boolean closed = true;
        for (Server node : deployment.nodes()) {
            closed &= node.isRunning() && (!migration.isOpen(node) || tryStabilise(node));
        }
        return closed;
    }

    /** A Valkey replica must get the command from its master, or a later promotion would reopen the migration. */
    private boolean tryStabilise(Server node) {
        if (node.isMaster()) {
            return migration.stabilise(node);
        }
        node.master().filter(Server::isRunning).ifPresent(migration::stabilise);
        return false;
    }

    /** Returns true if both nodes still have the migration open. */
    private boolean isMigrating(Server owner) {
        return owner != target
                && target.isRunning()
                && target.isMaster()
                && migration.isMigrating(owner, target)
                && migration.isOpen(target);
    }

    private boolean reportsOwner(Server node, Server owner) {
        return node.managedNode()
                .ownerOf(slot)
                .equals(Optional.of(owner.managedNode().address()));
    }

    /** Migrates keys. A stale copy on a node that does not own the slot is deleted if the destination has the key. */
    private void migrate(Server from, Server to, int maxKeys) {
        if (to.inspector().isMigratingKeys()) {
            return; // two nodes that migrate to each other block until the timeout
        }
        List<byte[]> keys = migration.keys(from, maxKeys);
        boolean stray = !from.owns(slot);
        if (closingPeriods > REFUSAL_PERIODS && ForcedTransfer.isNeeded(from, to)) {
            keys.forEach(key -> ForcedTransfer.move(from, to, key, !stray));
            return;
        }
        for (byte[] key : keys) {
            if (stray && to.inspector().hasKey(key)) {
                links.send(from.managedNode(), ASKING);
                links.send(from.managedNode(), DEL, key);
                return;
            }
        }
        if (!links.send(from.managedNode(), SlotMigration.migrateCommand(to, keys))) {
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
