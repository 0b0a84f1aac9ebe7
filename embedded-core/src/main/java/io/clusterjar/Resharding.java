package io.clusterjar;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Slots that a test holds on their way from one master to another, so that it can see what its client does there. They go
 * on when it says so, and all the way when this is closed.
 *
 * <p>One thread at a time uses it, which is not a node's own.
 *
 * @see Reshard#to(ClusterNode, ReshardStep)
 * @since 0.1.0
 */
public final class Resharding implements Fault {
    private final EmbeddedCluster cluster;
    private final List<Integer> slots;
    private final ClusterNode target;
    private final Consumer<ReshardProgress> progress;
    private final SlotMover mover;
    private @Nullable Fault silence;
    private volatile @Nullable ReshardStep step;
    private volatile boolean active = true;

    Resharding(EmbeddedCluster cluster, List<Integer> slots, ClusterNode target, Consumer<ReshardProgress> progress) {
        this.cluster = cluster;
        this.slots = slots;
        this.target = target;
        this.progress = progress;
        this.mover = new SlotMover(cluster);
    }

    void begin(ReshardStep first) {
        cluster.hold(this);
        try {
            goOn(first);
        } catch (RuntimeException | Error e) {
            over();
            throw e;
        }
    }

    /** Where the slots stand. */
    public ReshardStep step() {
        return Objects.requireNonNull(step);
    }

    /**
     * Continues the migration and holds it at a later step.
     *
     * @param next a later step than {@link #step()}
     * @throws IllegalStateException if the migration has ended, or one of its masters is not running
     */
    public void advanceTo(ReshardStep next) {
        Objects.requireNonNull(next, "next");
        ReshardStep now = step;
        if (!isActive()) {
            throw new ClusterjarException(description() + " is over");
        }
        if (now != null && next.compareTo(now) <= 0) {
            throw new IllegalArgumentException("next=" + next + ": they stand at " + now + " already");
        }
        for (ReshardStep todo : ReshardStep.values()) {
            if ((now == null || todo.compareTo(now) > 0) && todo.compareTo(next) <= 0) {
                bring(todo, next);
                step = todo;
            }
        }
        cluster.timeline().note(description());
    }

    /**
     * Same as {@link #advanceTo}.
     *
     * @deprecated Use {@link #advanceTo}.
     */
    @Deprecated(since = "0.1.0")
    public void goOn(ReshardStep next) {
        advanceTo(next);
    }

    private void bring(ReshardStep to, ReshardStep last) {
        switch (to) {
            case OPENED -> slots.forEach(slot -> mover.open(slot, target));
            case HALF_MOVED -> {
                if (last == ReshardStep.HALF_MOVED) {
                    slots.forEach(slot -> mover.moveHalf(slot, target));
                }
            }
            case ALL_MOVED -> slots.forEach(slot -> mover.moveAll(slot, target));
            case TAKEN -> silence = takeInSilence();
        }
    }

    /** The target has the slots, and nobody hears of it until what this returns is closed. */
    private Fault takeInSilence() {
        List<ClusterNode> others =
                cluster.nodes().stream().filter(node -> node != target).toList();
        Fault cut = cluster.network()
                .partition(List.of(target), others, Cut.HOLD.on(Plane.BUS).oneWay());
        try {
            slots.forEach(slot -> mover.take(slot, target));
        } catch (RuntimeException | Error e) {
            cut.close();
            throw e;
        }
        return cut;
    }

    /** How many keys have moved. */
    public long keysMoved() {
        return mover.keys();
    }

    /**
     * Lets them go all the way. If a master failed meanwhile and was replaced, its successor gives the slots.
     *
     * @throws IllegalStateException when a master concerned does not run; the slots stay where they are, and another call
     *     goes on with them
     */
    @Override
    public void close() {
        if (!isActive()) {
            over();
            return;
        }
        endSilence();
        mover.move(slots.stream().map(slot -> new SlotMover.Move(slot, target)).toList(), progress);
        over();
    }

    private void endSilence() {
        if (silence != null) {
            silence.close();
        }
    }

    /** Who gets the slots. */
    ClusterNode target() {
        return target;
    }

    /** Which slots are on their way. */
    List<Integer> slots() {
        return slots;
    }

    /** The slots go no further: their target has left. */
    void callOff() {
        endSilence();
        over();
    }

    /** It is over, however it went. */
    void over() {
        active = false;
        mover.close();
        cluster.release(this);
    }

    @Override
    public boolean isActive() {
        return active && !cluster.launcher().isClosed();
    }

    /** Which slots are on their way to whom, and how far they are. */
    @Override
    public String description() {
        ReshardStep now = step;
        return (slots.size() == 1 ? "slot " + slots.get(0) : slots.size() + " slots from " + slots.get(0) + " on")
                + " on the way to " + target.name() + (now == null ? "" : ": " + now.words());
    }

    @Override
    public String toString() {
        return description();
    }
}
