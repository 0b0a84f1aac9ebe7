package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.OldAddress;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.runtime.VacatedAddresses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Restarts nodes at other addresses, and returns them to their original ones. No peer is updated: peers learn an
 * address by Redis' own mechanisms or not at all. The state is accessed at safepoints only.
 */
public final class Relocations {
    /** With one of these, a node would keep announcing its old port. */
    private static final List<ConfigKey> ANNOUNCED_PORTS = List.of(
            ConfigKey.CLUSTER_ANNOUNCE_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_TLS_PORT,
            ConfigKey.CLUSTER_ANNOUNCE_BUS_PORT,
            ConfigKey.REPLICA_ANNOUNCE_PORT);

    private final Deployment deployment;
    private final Launcher launcher;
    private final FaultRegistry faults;
    private final NodeController controller;
    private final VacatedAddresses vacated;
    /** The original address of each node that is not at it. Includes removed nodes, which a reset may restore. */
    private final Map<Server, Address> originals = new LinkedHashMap<>();
    /** The first address of each node that has moved permanently. */
    private final Map<Server, Address> abandoned = new LinkedHashMap<>();

    Relocations(Deployment deployment) {
        this.deployment = deployment;
        this.launcher = deployment.launcher();
        this.faults = deployment.faultRegistry();
        this.controller = deployment.nodeController();
        vacated = new VacatedAddresses(launcher.runtime());
    }

    /** Restarts a node on a free port. After a permanent move, only a reset returns it to its original address. */
    public Fault move(Server node, OldAddress oldAddress, boolean permanent) {
        return move(
                node, FaultValue.ofNode(Kind.ADDRESS, node.name(), "oldAddress", oldAddress, "permanent", permanent));
    }

    /** Restarts a node on a free port, or on its port of the host that the fault names. */
    public Fault move(Server node, FaultValue value) {
        return relocate(List.of(node), value, () -> {
            if (value.has("host")) {
                requireHost(node, value.text("host"));
            }
            Address old = leave(node, value.get("oldAddress", OldAddress.class) == OldAddress.SILENT);
            if (value.has("host")) {
                assign(node, new Address(value.text("host"), old.port()));
            } else {
                node.managedNode().addresses().moveTo(old.withPort(0));
            }
            Address original = value.isSet("permanent") ? originals.remove(node) : null;
            if (original != null) {
                abandoned.putIfAbsent(node, original);
            }
        });
    }

    /** Exchanges the addresses of two groups, pair by pair. Nodes that are down stay down. */
    public Fault swap(List<Server> first, List<Server> second, FaultValue value) {
        return relocate(Stream.concat(first.stream(), second.stream()).toList(), value, () -> {
            for (int i = 0; i < first.size(); i++) {
                Address one = leave(first.get(i), false);
                Address other = leave(second.get(i), false);
                assign(first.get(i), other);
                assign(second.get(i), one);
            }
        });
    }

    /** Restarts a node on a free port, and {@code successor} at the address that the node has left. */
    public Fault move(Server node, Server successor) {
        if (successor == node) {
            throw new IllegalArgumentException("successor=" + successor + " must be another node");
        }
        FaultValue value = FaultValue.ofNode(Kind.ADDRESS, node.name(), "successor", successor.name());
        return relocate(List.of(node, successor), value, () -> {
            Address old = leave(node, false);
            node.managedNode().addresses().moveTo(old.withPort(0));
            leave(successor, false);
            assign(successor, old);
            if (originals.containsKey(successor)) {
                register(List.of(successor), FaultValue.ofNode(Kind.ADDRESS, successor.name()));
            }
        });
    }

    private Fault relocate(List<Server> nodes, FaultValue value, Runnable changeAddresses) {
        deployment.checkOpen();
        deployment.requireEmbedded("restartAtNewAddress(..)");
        Fault fault = deployment.callAtSafepoint(() -> {
            nodes.forEach(this::requireMovable);
            List<Server> starting = nodes.stream()
                    .filter(node -> !value.has("swapWith") || node.state() != NodeState.DOWN)
                    .toList();
            changeAddresses.run();
            Fault registered = register(nodes, value);
            controller.note(nodes.getFirst(), value.toString());
            controller.startAll(starting);
            return registered;
        });
        nodes.forEach(controller::awaitLoaded);
        return fault;
    }

    private void requireMovable(Server node) {
        if (node.isProxy()) {
            throw new UnsupportedOperationException(
                    "restartAtNewAddress(..): " + node.name() + " is a proxy. Close it and start another one instead");
        }
        controller.requirePresent(node);
        for (ConfigKey key : ANNOUNCED_PORTS) {
            String port = node.managedNode().initialParameter(key.configName());
            if (!port.equals("0")) {
                throw new IllegalStateException(node.name() + " cannot announce a new address because it has "
                        + key.configName() + "=" + port + ". Remove that parameter");
            }
        }
    }

    private void requireHost(Server node, String host) {
        ManagedNode managedNode = node.managedNode();
        String bind = managedNode.initialParameter(ConfigKey.BIND.configName());
        String announced = managedNode.initialParameter(ConfigKey.CLUSTER_ANNOUNCE_IP.configName())
                + managedNode.initialParameter(ConfigKey.REPLICA_ANNOUNCE_IP.configName());
        if (!IpLiterals.isIpv4(bind) || !IpLiterals.isLoopback(bind) || !announced.isEmpty()) {
            throw new IllegalStateException(node.name() + " cannot move to host=" + host
                    + ". Bind it to one loopback address, and set no cluster-announce-ip or replica-announce-ip");
        }
        if (launcher.runtime().followsRealTime() && !SourceAddresses.isLocal(host)) {
            throw new IllegalStateException(node.name() + " cannot move to host=" + host
                    + ", which is not a local address. Add it (on macOS: sudo ifconfig lo0 alias " + host
                    + "), or use a simulation");
        }
    }

    /** Registers a fault on the first node that returns all of them when it is closed. */
    private Fault register(List<Server> nodes, FaultValue value) {
        List<Server> restarted = new ArrayList<>();
        Runnable heal = () -> {
            List<Server> stopped = stopAndReturn(nodes);
            restarted.addAll(stopped);
            controller.startAll(stopped);
        };
        Runnable awaitHealed =
                () -> launcher.query(() -> List.copyOf(restarted)).forEach(controller::awaitLoaded);
        return new NodeFault(faults, value, nodes.getFirst(), heal, awaitHealed).inject(() -> {});
    }

    /** Stops a node with its data saved, and returns the address that it leaves. */
    private Address leave(Server node, boolean silent) {
        controller.stopKeepingData(node);
        ManagedNode managedNode = node.managedNode();
        Address old = managedNode.addresses().lastBoundAddress();
        originals.putIfAbsent(node, old);
        if (managedNode.addresses().hasAddress()) { // otherwise an earlier move has failed to start it
            vacated.vacate(node.name(), old, silent);
        }
        return old;
    }

    /** Gives a stopped node an address that no other node has. */
    private void assign(Server node, Address address) {
        vacated.assign(node.name(), address);
        launcher.lifecycle().assignAddress(node.managedNode(), address);
        if (originals.remove(node, address)) {
            faults.unregister(Kind.ADDRESS, node);
        }
    }

    /**
     * Stops the moved ones among {@code nodes}, and any nodes that occupy their original addresses, and gives each its
     * original address. Returns those that were up.
     */
    private List<Server> stopAndReturn(List<Server> nodes) {
        List<Server> moved =
                new ArrayList<>(nodes.stream().filter(originals::containsKey).toList());
        for (int i = 0; i < moved.size(); i++) {
            Address original = originals.get(moved.get(i));
            for (Server other : originals.keySet()) {
                if (other.managedNode().addresses().lastBoundAddress().equals(original) && !moved.contains(other)) {
                    moved.add(other);
                }
            }
        }
        List<Server> up =
                moved.stream().filter(node -> node.state() != NodeState.DOWN).toList();
        moved.forEach(node -> leave(node, false));
        for (Server node : moved) {
            Address original =
                    originals.getOrDefault(node, node.managedNode().addresses().lastBoundAddress());
            assign(node, original);
            controller.note(node, node.name() + " returns to " + original);
        }
        return up;
    }

    /** Stops all moved nodes and gives them their original addresses. The caller restarts them. */
    void returnAll() {
        var _ = stopAndReturn(List.copyOf(originals.keySet()));
        deployment.serverRegistry().currentAndRemovedServers().forEach(node -> faults.unregister(Kind.ADDRESS, node));
    }

    /** Like {@link #returnAll}, but saves no data, and releases the addresses that were used meanwhile. */
    void reset() {
        originals.putAll(abandoned);
        abandoned.clear();
        List<Server> moved = List.copyOf(originals.keySet());
        moved.forEach(node -> launcher.lifecycle().crash(node.managedNode()));
        returnAll();
        vacated.releaseAll();
        moved.forEach(node -> node.managedNode().addresses().forgetFormerAddresses());
        launcher.nodes().forEach(node -> node.addresses().forgetFormerAddresses());
    }
}
