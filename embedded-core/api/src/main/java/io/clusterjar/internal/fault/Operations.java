package io.clusterjar.internal.fault;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.reshard.SlotMigration;
import io.clusterjar.internal.reshard.SlotMigrationFault;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.runtime.virtualnet.NameFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Injects the faults that consist of other faults or of an operator's commands. Each method returns null if the nodes
 * are not in a state in which the fault has an effect. Called at a safepoint.
 *
 * @param step true for a plan step, which notes a rejected command in the timeline instead of throwing
 */
record Operations(Deployment deployment, boolean step) {
    /** Returns what an operation needs in order to have an effect. */
    static String requirement(Kind kind) {
        return switch (kind) {
            case RING -> "at least four nodes";
            case FAILOVER -> "a running replica";
            case MOVE -> "another master that has keys in a slot that is not migrating";
            case WIPE -> "a replica that is up";
            default -> "a running node";
        };
    }

    /** Cuts each node off from the nodes opposite it. */
    @Nullable
    Fault ring(FaultValue fault, List<String> ring) {
        int size = ring.size();
        int reach = Math.ceilDiv(size / 2, 2); // neighbours per side; a majority including the node itself
        List<Fault> cuts = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            for (int j = i + 1; j < size; j++) {
                if (Math.min(j - i, size - (j - i)) > reach) {
                    cuts.add(new NetworkFaults(deployment)
                            .link(FaultValue.of(Kind.PARTITION, "a", ring.get(i), "b", ring.get(j))));
                }
            }
        }
        return cuts.isEmpty()
                ? null
                : CompoundFault.registered(deployment.faultRegistry(), fault.with("a", ring), cuts);
    }

    @Nullable
    Fault inject(Server node, FaultValue fault) {
        Fault effect = switch (fault.kind()) {
            case FAILOVER -> failover(node, fault);
            case CONFIG -> config(node, fault);
            case MOVE -> move(node, (int) fault.integer("from"));
            case WIPE -> wipe(node, fault);
            case DNS -> dns(node, fault);
            default -> throw new IllegalArgumentException(fault + " is not an operation on a node");
        };
        return effect == null ? null : CompoundFault.registered(deployment.faultRegistry(), fault, List.of(effect));
    }

    private @Nullable Fault failover(Server node, FaultValue fault) {
        String[] command = fault.isSet("mode")
                ? new String[] {"CLUSTER", "FAILOVER", fault.text("mode").toUpperCase(Locale.ROOT)}
                : new String[] {"CLUSTER", "FAILOVER"};
        return node.isRunning() && !node.isMaster() && send(node, command) ? new HealedBy(fault, () -> {}) : null;
    }

    private @Nullable Fault config(Server node, FaultValue fault) {
        String name = fault.text("name").toLowerCase(Locale.ROOT);
        if (!node.isRunning() || !send(node, "CONFIG", "SET", name, fault.text("value"))) {
            return null;
        }
        return new RetryingRepair(
                deployment,
                fault,
                () -> !NodeFaults.isUp(node)
                        || node.isRunning()
                                && RetryingRepair.tryCommand(
                                        node,
                                        "CONFIG",
                                        "SET",
                                        name,
                                        node.managedNode().initialParameter(name)));
    }

    private boolean send(Server node, String... command) {
        if (step) {
            return RetryingRepair.tryCommand(node, command);
        }
        var _ = node.administer(command);
        return true;
    }

    /** Starts to move the first stable slot that has keys, from a slot on and wrapping around. */
    private @Nullable Fault move(Server target, int from) {
        deployment.requireEmbedded("move");
        List<Server> sources = deployment.masters().stream()
                .filter(master -> master != target && master.keyCount() > 0)
                .toList();
        for (int i = 0; i < Slots.COUNT && !sources.isEmpty(); i++) {
            int slot = (from + i) % Slots.COUNT;
            for (Server owner : sources) {
                if (new SlotMigration(slot).canStartAt(owner)) {
                    return new SlotMigrationFault(slot, owner, target, RetryingRepair::tryCommand);
                }
            }
        }
        return null;
    }

    /** Refuses other nodes, which resolve no name through the virtual network. */
    private Fault dns(Server node, FaultValue fault) {
        if (node.managedNode().config().edge().siteCopies() == 0) {
            throw new ClusterjarException("dns needs the machines of an EdgeSite, but " + node.name()
                    + " is a node of a test deployment. Use a partition instead");
        }
        return dnsAt(node.name(), fault);
    }

    /** Affects the names of the stable endpoints, which are the only ones that an instance asks a name server for. */
    Fault dnsOfInstance(String instance, FaultValue fault) {
        if (deployment.controlPlane() == null) {
            throw new ClusterjarException("dns needs stable endpoints, whose names " + instance
                    + " resolves. Call stableEndpoints(..) on the builder, or use a partition instead");
        }
        Fault effect = dnsAt(ViewPorts.endpoint(instance), fault);
        return CompoundFault.registered(deployment.faultRegistry(), fault, List.of(effect));
    }

    private Fault dnsAt(String endpoint, FaultValue fault) {
        NameFaults names = deployment.launcher().runtime().network().nameFaults();
        NameFaults.Effect effect = new NameFaults.Effect(
                fault.has("delay") ? fault.duration("delay").toNanos() : 0, fault.isSet("fail"));
        names.add(endpoint, fault.text("name"), effect);
        return new HealedBy(fault, () -> names.remove(endpoint, fault.text("name"), effect));
    }

    /** Skips a master, because its slots could be lost permanently. */
    private @Nullable Fault wipe(Server node, FaultValue fault) {
        deployment.requireEmbedded("wipe");
        if (!NodeFaults.isUp(node) || node.isMaster()) {
            return null;
        }
        ReplicaReplacement replacement = new ReplicaReplacement(deployment, node);
        var _ = node.crash(CrashMode.PROCESS);
        return new RetryingRepair(deployment, fault, replacement::advance);
    }
}
