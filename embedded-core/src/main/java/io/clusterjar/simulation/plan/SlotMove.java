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
 * A slot on its way from one master to another, as {@code redis-cli --cluster reshard} moves it. Until the fault is
 * closed half of its keys go; then the others, and the target takes the slot. If a failover in between has torn the two
 * apart, all keys come home to whoever owns the slot, as {@code redis-cli --cluster fix} has it.
 */
final class SlotMove implements Fault {
    private static final Duration PERIOD = Duration.ofMillis(100);

    private static final int MOST_KEYS = 10;
    /**
     * What a master said before it gave the slot away may be on its way for as long as the network is cut, and takes the
     * slot from its new owner if it names a newer epoch: then it is nobody's. Nodes talk to each other within a second.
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
    /** For how many periods it has seemed done while the network was whole; 0 when it does not. */
    private int settledPeriods;

    private volatile boolean done;

    /** Opens the slot on both sides. */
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

    /** The master that got the slot was replaced by a replica that had not heard of it: now it is nobody's. */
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

    /** Looks twice: when all seems done, and when nothing can change it any more. */
    private void settle(ClusterNode owner) {
        if (settledPeriods == 0 || settledPeriods > PERIODS_TO_BE_SURE) {
            boolean isSettled = isSettled(owner);
            done = isSettled && settledPeriods > 0;
            settledPeriods = isSettled ? 1 : 0;
        } else {
            settledPeriods = deployment.network().faults().isEmpty() ? settledPeriods + 1 : 1;
        }
    }

    /** Whether a node has not answered yet to the last MIGRATE. */
    private boolean isBusy() {
        if (busy.isPresent() && links.isAnswered(Backstage.of(busy.get(), Member.class))) {
            busy = Optional.empty();
        }
        return busy.isPresent();
    }

    /**
     * Does what can be done now to have all keys with one node, which everybody takes for the owner; whether that is
     * so. Who imports a slot hears of no new owner by himself, and lets no key go before he is told.
     */
    private boolean isSettled(ClusterNode owner) {
        ClusterNode home = isOnItsWay(owner) ? target : owner;
        if (home == owner && isOpen(owner) && !setSlot(owner, "STABLE")) {
            return false; // while it exports the slot it takes no key for it
        }
        if (home != owner && !knows(home, owner)) { // it lost sight of a master that was replaced: it would take no key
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

    /** Whether both sides still know of it. */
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
        // Redis writes it down, but does not wait for the disk: a loss of power would bring back what was before.
        return Errand.orders(node, words.toArray(String[]::new)) && Errand.orders(node, "CLUSTER", "SAVECONFIG");
    }

    /**
     * Sends keys from one to the other. What an owner has himself is newer than what a stray has kept: that is deleted.
     */
    private void migrate(ClusterNode from, ClusterNode to, int most) {
        if (inside(to).handsOver()) {
            return; // two that hand over to each other wait for each other, for the whole time-out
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
