package io.clusterjar.simulation.plan;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.LocalLinks;
import io.clusterjar.launch.Member;
import io.clusterjar.node.NodeInside;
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
final class SlotMove implements Fault {
    private static final Duration PERIOD = Duration.ofMillis(100);

    private static final int MOST_KEYS = 10;
    /**
     * Periods to wait on a healthy network before finishing. A partition can delay a message from the old owner, and a
     * newer epoch in it would leave the slot unassigned. Nodes exchange messages within a second.
     */
    private static final int PERIODS_TO_BE_SURE = 15;

    private static final byte[] ASKING = "ASKING".getBytes(StandardCharsets.UTF_8);
    private static final byte[] DEL = "DEL".getBytes(StandardCharsets.UTF_8);

    private final RedisDeployment deployment;
    private final LocalLinks links;
    private final int slot;
    private final ClusterNode target;
    private final int staying;
    private Optional<ClusterNode> busy = Optional.empty();
    private boolean closing;
    /** The number of periods for which the migration has appeared complete on a healthy network. */
    private int settledPeriods;

    private volatile boolean done;

    /** Marks the slot as importing and migrating. */
    SlotMove(RedisDeployment deployment, int slot, ClusterNode owner, ClusterNode target) {
        this.deployment = deployment;
        this.links = LocalLinks.administrative(Backstage.of(deployment, Launcher.class));
        this.slot = slot;
        this.target = target;
        this.staying = inside(owner).keysIn(slot) / 2;
        if (setSlot(target, "IMPORTING", owner.id())) {
            setSlot(owner, "MIGRATING", target.id());
        }
        again();
    }

    private void again() {
        Backstage.of(deployment, Launcher.class).after(PERIOD, this::goOn);
    }

    private void goOn() {
        Optional<ClusterNode> owner = Backstage.findMasterOfSlot(deployment, slot);
        if (owner.isPresent() && !isBusy()) {
            if (closing) {
                settle(owner.get());
            } else if (isOnItsWay(owner.get()) && inside(owner.get()).keysIn(slot) > staying) {
                migrate(owner.get(), target, 1);
            }
        }
        if (closing && owner.isEmpty() && deployment.nodes().stream().allMatch(ClusterNode::isRunning)) {
            giveToWhoHasMost();
            settledPeriods = 0;
        }
        if (done) {
            links.close();
        } else {
            again();
        }
    }

    /** Assigns an orphaned slot, whose new owner failed over before its replica learned of the migration. */
    private void giveToWhoHasMost() {
        deployment.masters().stream()
                .max(Comparator.comparingInt(
                        (ClusterNode master) -> inside(master).keysIn(slot)))
                .ifPresent(master -> {
                    if (setSlot(master, "NODE", master.id())) {
                        Errand.orders(master, "CLUSTER", "BUMPEPOCH");
                    }
                });
    }

    /** Checks for completion twice, {@link #PERIODS_TO_BE_SURE} periods apart. */
    private void settle(ClusterNode owner) {
        if (settledPeriods == 0 || settledPeriods > PERIODS_TO_BE_SURE) {
            boolean isSettled = isSettled(owner);
            done = isSettled && settledPeriods > 0;
            settledPeriods = isSettled ? 1 : 0;
        } else {
            settledPeriods = deployment.network().faults().isEmpty() ? settledPeriods + 1 : 1;
        }
    }

    /** Returns true if the last MIGRATE has not completed. */
    private boolean isBusy() {
        if (busy.isPresent() && links.isAnswered(Backstage.of(busy.get(), Member.class))) {
            busy = Optional.empty();
        }
        return busy.isPresent();
    }

    /**
     * Takes the next step towards one agreed owner with all keys, and returns true when that is reached. An importing
     * node ignores ownership updates, so it needs an explicit SETSLOT before it can release keys.
     */
    private boolean isSettled(ClusterNode owner) {
        ClusterNode home = isOnItsWay(owner) ? target : owner;
        if (home == owner && isOpen(owner) && !setSlot(owner, "STABLE")) {
            return false; // a migrating node does not accept keys for the slot
        }
        if (home != owner && !knows(home, owner)) { // it missed the owner's failover and would reject keys
            if (setSlot(home, "NODE", owner.id())) {
                setSlot(home, "IMPORTING", owner.id());
            }
            return false;
        }
        List<ClusterNode> masters = deployment.masters();
        for (ClusterNode master : masters) {
            if (master != home && inside(master).keysIn(slot) > 0) {
                if (master == owner
                        || setSlot(master, "NODE", owner.id()) && setSlot(master, "IMPORTING", owner.id())) {
                    migrate(master, home, MOST_KEYS);
                }
                return false;
            }
        }
        if (home != owner) {
            if (setSlot(home, "NODE", home.id())) {
                masters.stream().filter(other -> other != home).forEach(other -> setSlot(other, "NODE", home.id()));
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
    private boolean isOnItsWay(ClusterNode owner) {
        return owner != target
                && target.isRunning()
                && target.isMaster()
                && inside(owner).isMigrating(slot, target.id())
                && isOpen(target);
    }

    private boolean knows(ClusterNode node, ClusterNode owner) {
        return Backstage.of(node, Member.class).takesForOwner(slot, Backstage.of(owner, Member.class));
    }

    private boolean isOpen(ClusterNode node) {
        return inside(node).openSlots().get(slot);
    }

    private static NodeInside inside(ClusterNode node) {
        return Backstage.of(node, Member.class).node().inside();
    }

    private boolean setSlot(ClusterNode node, String how, String... id) {
        List<String> words = new ArrayList<>(List.of("CLUSTER", "SETSLOT", Integer.toString(slot), how));
        words.addAll(List.of(id));
        // Redis saves nodes.conf without fsync here, so a power loss would undo the change.
        return Errand.orders(node, words.toArray(String[]::new)) && Errand.orders(node, "CLUSTER", "SAVECONFIG");
    }

    /** Migrates keys. A stale copy on a node that does not own the slot is deleted if the destination has the key. */
    private void migrate(ClusterNode from, ClusterNode to, int most) {
        if (inside(to).handsOver()) {
            return; // two nodes that migrate to each other block until the timeout
        }
        List<byte[]> keys = inside(from).someKeysIn(slot, most);
        boolean stray = !from.owns(slot);
        for (byte[] key : keys) {
            if (stray && inside(to).has(key)) {
                links.begin(Backstage.of(from, Member.class), ASKING);
                links.begin(Backstage.of(from, Member.class), DEL, key);
                return;
            }
        }
        if (!links.begin(Backstage.of(from, Member.class), Backstage.migration(to, keys))) {
            busy = Optional.of(from);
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
