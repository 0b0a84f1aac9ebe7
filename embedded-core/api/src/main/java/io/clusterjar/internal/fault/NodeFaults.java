package io.clusterjar.internal.fault;

import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.NodeState;
import io.clusterjar.StartFailedException;
import io.clusterjar.internal.deployment.LoadingHolds;
import io.clusterjar.internal.deployment.NodeController;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.MachineFaults;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.runtime.disk.FaultyDisk;
import java.time.Duration;
import java.util.function.Consumer;

/** Injects the faults of one server's process, disk, heap and clock. */
public final class NodeFaults {
    private NodeFaults() {}

    /** Injects a fault as its Java method does. The fault's selectors must be resolved. */
    public static Fault inject(Server node, FaultValue fault) {
        NodeController nodes = node.deployment().nodeController();
        MachineFaults machines = node.deployment().launcher().machineFaults();
        ManagedNode machine = node.managedNode();
        return switch (fault.kind()) {
            case PAUSE -> fault.has("duration") ? nodes.pause(node, fault.duration("duration")) : nodes.pause(node);
            case CRASH -> nodes.crash(node, fault.isSet("powerLoss") ? CrashMode.POWER_LOSS : CrashMode.PROCESS);
            case ADDRESS ->
                fault.has("successor")
                        ? FaultInjector.attribute(
                                "successor", () -> nodes.relocations().move(node, successor(node, fault)))
                        : nodes.relocations().move(node, fault);
            case LOADING -> nodes.loadingHolds().hold(node, fault.get("cause", LoadCause.class));
            case FAIL_FSYNC -> toggle(node, fault, "failing fsync", on -> machines.failFsync(machine, on));
            case FULL_DISK -> toggle(node, fault, "full disk", on -> machines.fillDisk(machine, on));
            case FULL_HEAP -> toggle(node, fault, "full heap", on -> machines.fillHeap(machine, on));
            case SLOW_DISK ->
                toggle(
                        node,
                        fault,
                        "slow disk",
                        on -> machines.slowDisk(machine, on ? fault.duration("duration") : Duration.ZERO));
            case DAMAGE_FILE, LOSE_DISK -> new FileFaults(node, fault).damage(false);
            case ROLLBACK_DISK -> new FileFaults(node, fault).rollBack();
            case SKEW -> node.clock().skew(fault.duration("offset"));
            case DRIFT -> node.clock().drift(fault.number("rate"));
            default -> throw new IllegalArgumentException(fault + " is not a fault of a node");
        };
    }

    private static Server successor(Server node, FaultValue fault) {
        return new Targets(node.deployment(), false)
                .servers(fault.selector("successor"))
                .getFirst();
    }

    private static Fault toggle(Server node, FaultValue fault, String feature, Consumer<Boolean> toggle) {
        node.deployment().checkOpen();
        node.deployment().requireEmbedded(feature);
        return node.deployment()
                .faultRegistry()
                .inject(fault, node, () -> toggle.accept(true), () -> toggle.accept(false));
    }

    /**
     * Injects a fault as a plan step does. It skips a node that is in the wrong state, does not wait, and tolerates a
     * disk fault of another step that prevents a start.
     */
    static Fault injectStep(Server node, FaultValue fault) {
        return switch (fault.kind()) {
            case PAUSE -> node.isRunning() ? inject(node, fault) : CompoundFault.inactive(fault);
            case CRASH -> isUp(node) ? crashStep(node, fault) : CompoundFault.inactive(fault);
            case ADDRESS -> restartStep(node, fault, isUp(node), () -> inject(node, fault));
            case LOADING -> {
                LoadCause cause = fault.get("cause", LoadCause.class);
                boolean possible = cause == LoadCause.RESTART ? isUp(node) : LoadingHolds.canSynchronise(node);
                yield restartStep(
                        node,
                        fault,
                        possible,
                        () -> node.deployment().nodeController().loadingHolds().begin(node, cause));
            }
            case FAIL_FSYNC, FULL_DISK, SLOW_DISK -> {
                Fault disk = inject(node, fault);
                yield new HealedBy(fault, () -> {
                    disk.close();
                    node.deployment().launcher().lifecycle().stopIfFailed(node.managedNode());
                    if (node.isDownWithoutFault()) {
                        restart(node);
                    }
                });
            }
            case DAMAGE_FILE, LOSE_DISK -> new FileFaults(node, fault).damage(true);
            default -> inject(node, fault);
        };
    }

    private static Fault crashStep(Server node, FaultValue fault) {
        Fault crash = inject(node, fault);
        return new HealedBy(fault, () -> {
            if (crash.isActive()) { // otherwise the node has already been restarted
                restart(node);
            }
        });
    }

    static Fault restartStep(Server node, FaultValue fault, boolean possible, Runnable injection) {
        if (!possible) {
            return CompoundFault.inactive(fault);
        }
        var _ = tryStart(node, injection);
        Fault injected = node.deployment().faultRegistry().find(fault.kind(), node);
        return injected == null
                ? CompoundFault.inactive(fault)
                : new HealedBy(fault, () -> tryStart(node, injected::close));
    }

    public static boolean isUp(Server node) {
        return node.state() != NodeState.DOWN;
    }

    /** Restarts a node, unless a disk fault prevents it. */
    public static void restart(Server node) {
        var _ = tryStart(node, node::restart);
    }

    /** Runs an action that starts the node. Returns false if a disk fault prevents the start. */
    static boolean tryStart(Server node, Runnable start) {
        try {
            start.run();
            return true;
        } catch (StartFailedException e) {
            if (e.getCause() instanceof FaultyDisk.InjectedDiskException failure) {
                node.deployment().note(node.name() + " cannot start: " + failure.getMessage());
                return false;
            }
            throw e;
        }
    }
}
