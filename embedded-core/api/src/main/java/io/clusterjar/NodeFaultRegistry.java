package io.clusterjar;

import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.launch.Launcher;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The registry of a deployment's process, disk, clock and kernel faults. A new fault replaces the one with the same
 * kind and node. Modified only at safepoints; readable from any thread.
 */
final class NodeFaultRegistry {
    private final Launcher launcher;
    /** Faults that have not been ended. Some may be inactive, such as the pause of a node that has exited. */
    private volatile List<NodeFault> faults = List.of();

    NodeFaultRegistry(Launcher launcher) {
        this.launcher = launcher;
    }

    /**
     * Injects and registers a fault.
     *
     * @param node the target, or null for the whole deployment
     * @param action injects the fault; must change nothing if it throws
     * @param heal reverts the fault
     */
    Fault inject(NodeFault.Kind kind, @Nullable ServerNode node, String description, Runnable action, Runnable heal) {
        NodeFault fault = new NodeFault(this, kind, node, description, heal);
        InternalCalls.atSafepoint(launcher, () -> {
            action.run();
            unregister(kind, node);
            fault.setActive(true);
            List<NodeFault> all = new ArrayList<>(faults);
            all.add(fault);
            faults = List.copyOf(all);
        });
        return fault;
    }

    /** Heals any fault of this kind and returns an inactive fault, for callers that set the default value. */
    Fault clear(NodeFault.Kind kind, @Nullable ServerNode node, String description, Runnable heal) {
        InternalCalls.atSafepoint(launcher, () -> {
            heal.run();
            unregister(kind, node);
        });
        return new NodeFault(this, kind, node, description, heal);
    }

    /** Unregisters a fault that was healed by other means. Must be called at a safepoint. */
    void unregister(NodeFault.Kind kind, @Nullable ServerNode node) {
        List<NodeFault> all = new ArrayList<>(faults);
        if (all.removeIf(fault -> {
            boolean matches = fault.matches(kind, node);
            if (matches) {
                fault.setActive(false);
            }
            return matches;
        })) {
            faults = List.copyOf(all);
        }
    }

    /** Heals a fault if it is active and the deployment is open. */
    void heal(NodeFault fault) {
        launcher.ifOpen(() -> {
            if (fault.isActive()) {
                fault.heal();
            }
            remove(fault);
        });
    }

    /** Heals all faults except pauses and crashes. Must be called at a safepoint. */
    void healExceptPausesAndCrashes() {
        for (NodeFault fault : faults) {
            if (!fault.isPauseOrCrash()) {
                heal(fault);
            }
        }
    }

    /** Heals all faults of one kind. Must be called at a safepoint. */
    void heal(NodeFault.Kind kind) {
        for (NodeFault fault : faults) {
            if (fault.matches(kind, fault.node())) {
                heal(fault);
            }
        }
    }

    private void remove(NodeFault fault) {
        fault.setActive(false);
        List<NodeFault> all = new ArrayList<>(faults);
        if (all.remove(fault)) {
            faults = List.copyOf(all);
        }
    }

    /** Returns the active faults, oldest first. */
    List<NodeFault> active() {
        return faults.stream().filter(NodeFault::isActive).toList();
    }

    boolean isClosed() {
        return launcher.isClosed();
    }

    @Nullable
    NodeFault find(NodeFault.Kind kind, @Nullable ServerNode node) {
        for (NodeFault fault : faults) {
            if (fault.matches(kind, node) && fault.isActive()) {
                return fault;
            }
        }
        return null;
    }
}
