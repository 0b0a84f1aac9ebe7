package io.clusterjar.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.reshard.SlotMigration;
import io.clusterjar.internal.reshard.SlotMigrationFault;
import io.clusterjar.internal.simulation.plan.FaultCombinators;
import io.clusterjar.internal.simulation.plan.FaultSelectors;
import io.clusterjar.internal.simulation.plan.ReplicaReplacement;
import io.clusterjar.internal.simulation.plan.RetryingRepair;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A fault that is an operator action, or that needs one to be repaired.
 *
 * @since 0.1.0
 */
public sealed interface Order extends FaultSpec {
    /**
     * A manual failover with {@code CLUSTER FAILOVER}. Healing does not undo it. Redis may reject or abort it.
     *
     * @param nodes the replicas to promote; masters are skipped
     * @param mode the failover option
     */
    record Failover(Selector nodes, Mode mode) implements Order {
        /** The option of {@code CLUSTER FAILOVER}. */
        public enum Mode {
            /** No option. The master pauses writes first, so none are lost. */
            AGREED,
            /** Skips coordination with the master. The other masters still vote. */
            FORCE,
            /** Skips the election. Two nodes may briefly own the same slots in the same epoch, and lose writes. */
            TAKEOVER
        }

        /** Validates that the selector can match replicas. */
        public Failover {
            Objects.requireNonNull(mode, "mode");
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireReplicas("failover", nodes);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEachNode(
                    this,
                    nodes,
                    deployment,
                    node -> node.isRunning() && !node.isMaster() && requestFailover(node),
                    node -> FaultCombinators.healedBy("failover to " + node.name(), () -> {}));
        }

        private boolean requestFailover(ClusterNode replica) {
            return mode == Mode.AGREED
                    ? RetryingRepair.tryCommand(replica, "CLUSTER", "FAILOVER")
                    : RetryingRepair.tryCommand(replica, "CLUSTER", "FAILOVER", mode.name());
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return FaultSelectors.validateCluster(this, topology)
                    .or(() -> FaultSelectors.validateReplicas(this, topology));
        }

        @Override
        public String toString() {
            return "failover " + nodes + (mode == Mode.AGREED ? "" : " mode=" + mode);
        }
    }

    /**
     * A temporary {@code CONFIG SET}. Healing restores the value that the node started with.
     *
     * @param nodes the affected nodes
     * @param name the parameter; not {@code port}, {@code tls-port} or {@code bind}
     * @param value the value, without whitespace, {@code ;} or {@code (}
     */
    record Setting(Selector nodes, String name, String value) implements Order {
        private static final Set<String> ADDRESS_PARAMETERS = Set.of("port", "tls-port", "bind");

        /** Validates that {@code CONFIG SET} accepts the parameter and value. */
        public Setting {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(nodes, "nodes");
            Objects.requireNonNull(value, "value");
            nodes = FaultSelectors.requireNodes("config", nodes);
            name = name.toLowerCase(Locale.ROOT);
            if (ADDRESS_PARAMETERS.contains(name)) {
                throw new IllegalArgumentException(
                        name + "=" + value + ": a fault plan cannot change a node's address");
            }
            if (value.matches(".*[\\s;(].*")) {
                throw new IllegalArgumentException("value=" + value + " must not contain whitespace, ; or (");
            }
            String error = new ServerConfig().setAll(List.of(name, value), false);
            if (error != null && !isSettableInAnyVersion(name, value)) {
                throw new IllegalArgumentException(name + "=" + value + ": " + error);
            }
        }

        private static boolean isSettableInAnyVersion(String name, String value) {
            return Arrays.stream(ServerProfile.values())
                    .anyMatch(profile -> new ServerConfig(profile).setAll(List.of(name, value), false) == null);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEachNode(
                    this,
                    nodes,
                    deployment,
                    node -> node.isRunning() && RetryingRepair.tryCommand(node, "CONFIG", "SET", name, value),
                    node -> new RetryingRepair(deployment, name + " of " + node.name(), () -> tryRestore(node)));
        }

        private boolean tryRestore(ClusterNode node) {
            return !FaultCombinators.isUp(node)
                    || node.isRunning()
                            && RetryingRepair.tryCommand(
                                    node,
                                    "CONFIG",
                                    "SET",
                                    name,
                                    Internals.managedNode(node).initialParameter(name));
        }

        @Override
        public String toString() {
            return "config " + nodes + " " + name + "=" + value;
        }
    }

    /**
     * A slow slot migration. Half of the keys move while the fault is active, and the rest when it is healed.
     *
     * @param to the target: the first selected node that is a running master
     * @param from 0 to 16383; the fault moves the first non-empty, stable slot from here on, wrapping around
     */
    record Move(Selector to, int from) implements Order {
        /** Validates the selector and the slot. */
        public Move {
            Objects.requireNonNull(to, "to");
            to = FaultSelectors.requireNodes("move", to);
            if (from < 0 || from >= Slots.COUNT) {
                throw new IllegalArgumentException("from=" + from + " must be between 0 and " + (Slots.COUNT - 1));
            }
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            Optional<ClusterNode> target = FaultSelectors.resolveNodes(to, deployment).stream()
                    .filter(node -> node.isRunning() && node.isMaster())
                    .findFirst();
            if (target.isEmpty()) {
                return FaultCombinators.inactive(this);
            }
            List<ClusterNode> sources = deployment.masters().stream()
                    .filter(master -> master != target.get() && master.keyCount() > 0)
                    .toList();
            for (int i = 0; i < Slots.COUNT && !sources.isEmpty(); i++) {
                int slot = (from + i) % Slots.COUNT;
                for (ClusterNode owner : sources) {
                    if (new SlotMigration(slot).canStartAt(Handles.server(owner))) {
                        Fault migration = new SlotMigrationFault(
                                slot,
                                Handles.server(owner),
                                Handles.server(target.get()),
                                (node, args) -> RetryingRepair.tryCommand(Handles.node(deployment, node), args));
                        return FaultCombinators.combine(this, List.of(migration));
                    }
                }
            }
            return FaultCombinators.inactive(this);
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return FaultSelectors.validateCluster(this, topology)
                    .or(() -> topology.masters() > 1
                            ? FaultSelectors.validate(this, topology)
                            : Optional.of(this + " needs at least two masters"));
        }

        @Override
        public String toString() {
            return "move " + to + " from=" + from;
        }
    }

    /**
     * The loss of a replica and its disk. Healing starts an empty node, joins it as a replica, and makes the other
     * nodes forget the old one.
     *
     * @param nodes the replicas to replace; masters are skipped, because their slots could be lost permanently
     */
    record Wipe(Selector nodes) implements Order {
        /** Validates that the selector can match replicas. */
        public Wipe {
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireReplicas("wipe", nodes);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEachNode(
                    this, nodes, deployment, node -> FaultCombinators.isUp(node) && !node.isMaster(), node -> {
                        ReplicaReplacement replacement = new ReplicaReplacement(deployment, node);
                        var unused = node.crash();
                        return new RetryingRepair(deployment, "loss of " + node.name(), replacement::advance);
                    });
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return FaultSelectors.validateReplicas(this, topology);
        }

        @Override
        public String toString() {
            return "wipe " + nodes;
        }
    }
}
