package io.clusterjar;

import io.clusterjar.launch.Launcher;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The registry of a deployment's process, disk, clock and kernel faults. A new fault replaces the one with the same
 * kind and node. Modified only at safepoints; readable from any thread.
 */
final class NodeFaults {
    private final Launcher launcher;
    /** Faults that have not been ended. Some may be inactive, such as the pause of a node that has exited. */
    private volatile List<NodeFault> inForce = List.of();

    NodeFaults(Launcher launcher) {
        this.launcher = launcher;
    }

    /**
     * Injects and registers a fault.
     *
     * @param node the target, or null for the whole deployment
     * @param act injects the fault; must change nothing if it throws
     * @param heal reverts the fault
     */
    Fault begin(NodeFault.Kind kind, @Nullable ServerNode node, String description, Runnable act, Runnable heal) {
        NodeFault fault = new NodeFault(this, kind, node, description, heal);
        Behind.atSafepoint(launcher, () -> {
            act.run();
            over(kind, node);
            fault.active(true);
            List<NodeFault> all = new ArrayList<>(inForce);
            all.add(fault);
            inForce = List.copyOf(all);
        });
        return fault;
    }

    /** Heals any fault of this kind and returns an inactive fault, for callers that set the default value. */
    Fault end(NodeFault.Kind kind, @Nullable ServerNode node, String description, Runnable heal) {
        Behind.atSafepoint(launcher, () -> {
            heal.run();
            over(kind, node);
        });
        return new NodeFault(this, kind, node, description, heal);
    }

    /** Unregisters a fault that was healed by other means. Must be called at a safepoint. */
    void over(NodeFault.Kind kind, @Nullable ServerNode node) {
        List<NodeFault> all = new ArrayList<>(inForce);
        if (all.removeIf(fault -> {
            boolean isOver = fault.isOf(kind, node);
            if (isOver) {
                fault.active(false);
            }
            return isOver;
        })) {
            inForce = List.copyOf(all);
        }
    }

    /** Heals a fault if it is active and the deployment is open. */
    void heal(NodeFault fault) {
        launcher.ifOpen(() -> {
            if (fault.isActive()) {
                fault.heal();
            }
            drop(fault);
        });
    }

    /** Heals all faults except pauses and crashes. Must be called at a safepoint. */
    void healThings() {
        for (NodeFault fault : inForce) {
            if (!fault.isOfALife()) {
                heal(fault);
            }
        }
    }

    /** Heals all faults of one kind. Must be called at a safepoint. */
    void heal(NodeFault.Kind kind) {
        for (NodeFault fault : inForce) {
            if (fault.isOf(kind, fault.node())) {
                heal(fault);
            }
        }
    }

    private void drop(NodeFault fault) {
        fault.active(false);
        List<NodeFault> all = new ArrayList<>(inForce);
        if (all.remove(fault)) {
            inForce = List.copyOf(all);
        }
    }

    /** Returns the active faults, oldest first. */
    List<NodeFault> all() {
        return inForce.stream().filter(NodeFault::isActive).toList();
    }

    boolean isClosed() {
        return launcher.isClosed();
    }

    @Nullable
    NodeFault find(NodeFault.Kind kind, @Nullable ServerNode node) {
        for (NodeFault fault : inForce) {
            if (fault.isOf(kind, node) && fault.isActive()) {
                return fault;
            }
        }
        return null;
    }
}
