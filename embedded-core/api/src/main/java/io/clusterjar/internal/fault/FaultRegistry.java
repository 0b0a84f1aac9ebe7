package io.clusterjar.internal.fault;

import io.clusterjar.Fault;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.Launcher;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The active faults of one deployment. Modified only at safepoints; readable from any thread. */
public final class FaultRegistry {
    /** The groups of faults, in listing order. */
    public enum Category {
        LINK,
        MESSAGE,
        REQUEST,
        TCP,
        NODE,
        MIGRATION;

        /** Returns true if {@link FaultRegistry#healNetwork} heals these faults. */
        public boolean isNetwork() {
            return this != NODE && this != MIGRATION;
        }
    }

    /**
     * A registered fault.
     *
     * @param id unique within the deployment and never reused, even after a reset
     * @param injectedAtNs a reading of the timeline recorder's clock
     */
    public record Entry(long id, Category category, Fault fault, FaultScope scope, long injectedAtNs) {}

    private final Launcher launcher;
    /** Sorted by category, then by age. Some faults may be inactive, such as the pause of a node that has exited. */
    private volatile List<Entry> entries = List.of();

    private long lastId;

    public FaultRegistry(Launcher launcher) {
        this.launcher = launcher;
    }

    Launcher launcher() {
        return launcher;
    }

    /**
     * Injects a fault and registers it under a new ID, at one safepoint.
     *
     * @param injection returns the fault; must change nothing if it throws
     */
    public <T extends Fault> T inject(Category category, FaultScope scope, Supplier<T> injection) {
        List<T> injected = new ArrayList<>(1);
        InternalCalls.atSafepoint(launcher, () -> {
            launcher.recorder().setNextFaultId(scope.links() == null ? 0 : lastId + 1);
            try {
                injected.add(injection.get());
            } finally {
                launcher.recorder().setNextFaultId(0);
            }
            List<Entry> all = new ArrayList<>(entries);
            int index = all.size();
            while (index > 0 && all.get(index - 1).category.compareTo(category) > 0) {
                index--;
            }
            all.add(
                    index,
                    new Entry(
                            ++lastId,
                            category,
                            injected.get(0),
                            scope,
                            launcher.recorder().nowNs()));
            entries = all;
            boolean controlsClock = injected.get(0) instanceof NodeFault fault && fault.controlsClusterClock();
            launcher.recorder()
                    .faultHistory()
                    .onInjected(
                            new RecordedFault(injected.get(0)),
                            controlsClock ? 0 : lastId,
                            scope.a(),
                            launcher.recorder().sinceStartNs());
        });
        return injected.get(0);
    }

    /** Unregisters a fault without healing it. Must be called at a safepoint. */
    public void remove(Fault fault) {
        List<Entry> all = new ArrayList<>(entries);
        if (all.removeIf(entry -> entry.fault == fault)) {
            recordHealed(fault);
        }
        entries = all;
    }

    private void recordHealed(Fault fault) {
        launcher.recorder()
                .faultHistory()
                .onHealed(new RecordedFault(fault), launcher.recorder().sinceStartNs());
    }

    /** Returns the active faults by category, each oldest first. Empty once the deployment is closed. */
    public List<Entry> active() {
        List<Entry> active = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.fault.isActive() && !launcher.isClosed()) {
                active.add(entry);
            }
        }
        return active;
    }

    /** Returns the active faults of one category, oldest first. */
    public List<Fault> active(Category category) {
        List<Fault> active = new ArrayList<>();
        for (Entry entry : active()) {
            if (entry.category == category) {
                active.add(entry.fault);
            }
        }
        return active;
    }

    /**
     * Heals a fault, like {@link Fault#close}. Must not be called at a safepoint, because a restart or a migration
     * needs running nodes.
     *
     * @return false if no active fault has this ID
     */
    public boolean heal(long id) {
        for (Entry entry : active()) {
            if (entry.id == id) {
                entry.fault.close();
                return true;
            }
        }
        return false;
    }

    /** Heals request faults, then all link and message faults together, then TCP faults. Called at a safepoint. */
    public void healNetwork() {
        active(Category.REQUEST).forEach(Fault::close);
        active(Category.LINK).forEach(this::recordHealed);
        active(Category.MESSAGE).forEach(this::recordHealed);
        launcher.runtime().network().heal();
        List<Entry> all = new ArrayList<>(entries);
        all.removeIf(entry -> entry.category == Category.LINK || entry.category == Category.MESSAGE);
        entries = all;
        active(Category.TCP).forEach(Fault::close);
    }

    // ---- node faults

    /**
     * Injects a node fault, which replaces the one with the same kind and node.
     *
     * @param node the target, or null for the whole deployment
     * @param action injects the fault; must change nothing if it throws
     * @param heal reverts the fault
     */
    public Fault inject(
            NodeFault.Kind kind, @Nullable Server node, String description, Runnable action, Runnable heal) {
        return new NodeFault(this, kind, node, description, heal, null).inject(action);
    }

    /** Heals any fault of this kind and returns an inactive fault, for callers that set the default value. */
    public Fault clear(NodeFault.Kind kind, @Nullable Server node, String description, Runnable heal) {
        InternalCalls.atSafepoint(launcher, () -> {
            heal.run();
            unregister(kind, node);
        });
        return new NodeFault(this, kind, node, description, heal, null);
    }

    /** Unregisters a node fault that was healed by other means. Must be called at a safepoint. */
    public void unregister(NodeFault.Kind kind, @Nullable Server node) {
        for (Entry entry : entries) {
            if (entry.fault instanceof NodeFault fault && fault.matches(kind, node)) {
                fault.unregister();
            }
        }
    }

    /** Heals the node faults that do not affect a process. Must be called at a safepoint. */
    public void healDisksAndClocks(boolean keepClusterClock) {
        for (Fault fault : active(Category.NODE)) {
            NodeFault nodeFault = (NodeFault) fault;
            if (!nodeFault.affectsProcess() && !(keepClusterClock && nodeFault.controlsClusterClock())) {
                fault.close();
            }
        }
    }

    /** Returns the active node fault with this kind and node, or null. */
    public @Nullable NodeFault find(NodeFault.Kind kind, @Nullable Server node) {
        for (Entry entry : entries) {
            if (entry.fault instanceof NodeFault fault && fault.matches(kind, node) && fault.isActive()) {
                return fault;
            }
        }
        return null;
    }
}
