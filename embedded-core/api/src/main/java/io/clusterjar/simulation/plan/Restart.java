package io.clusterjar.simulation.plan;

import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.OldAddress;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.internal.simulation.plan.FaultCombinators;
import io.clusterjar.internal.simulation.plan.FaultSelectors;
import io.clusterjar.internal.simulation.plan.RestartSteps;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A fault that occurs when an orchestrator replaces a node: the node gets a new address, or loads its data for a long
 * time. Nodes that are down are skipped.
 *
 * @since 0.1.0
 */
public sealed interface Restart extends FaultSpec permits Restart.Relocate, Restart.Reassign, Restart.Loading {
    /**
     * A restart at a new address, as by {@link ServerNode#restartAtNewAddress(OldAddress)}. The nodes return to their
     * original addresses when the fault is healed.
     *
     * @param nodes the nodes or sentinels to move
     * @param oldAddress the behaviour of the addresses that they leave
     */
    record Relocate(Selector nodes, OldAddress oldAddress) implements Restart {
        /** Validates that the selector contains only nodes. */
        public Relocate {
            Objects.requireNonNull(nodes, "nodes");
            Objects.requireNonNull(oldAddress, "oldAddress");
            nodes = FaultSelectors.requireNodes("relocate", nodes);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEach(
                    this,
                    nodes,
                    deployment,
                    FaultCombinators::isUp,
                    node -> RestartSteps.relocate(this, node, () -> node.restartAtNewAddress(oldAddress)));
        }

        @Override
        public String toString() {
            return "relocate " + nodes + (oldAddress == OldAddress.REFUSED ? "" : " old=" + oldAddress);
        }
    }

    /**
     * A restart at a new address, after which another node has the old one, as by
     * {@link ServerNode#restartAtNewAddress(ServerNode)}. Both return when the fault is healed.
     *
     * @param node its first match gets a new address
     * @param successor its first other match takes the old address
     */
    record Reassign(Selector node, Selector successor) implements Restart {
        /** Validates that the selectors contain only nodes. */
        public Reassign {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(successor, "successor");
            node = FaultSelectors.requireNodes("reassign", node);
            successor = FaultSelectors.requireNodes("reassign", successor);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            List<ServerNode> successors = FaultSelectors.resolveServers(successor, deployment);
            for (ServerNode first : FaultSelectors.resolveServers(node, deployment)) {
                for (ServerNode second : successors) {
                    if (first != second && FaultCombinators.isUp(first) && FaultCombinators.isUp(second)) {
                        return RestartSteps.relocate(this, first, () -> first.restartAtNewAddress(second));
                    }
                }
            }
            return FaultCombinators.inactive(this);
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            boolean oneNode =
                    node instanceof Selector.Nodes named && named.indices().size() == 1 && node.equals(successor);
            return oneNode || topology.servers() == 1
                    ? Optional.of(this + " has no effect: it needs two different nodes")
                    : FaultSelectors.validate(this, topology);
        }

        @Override
        public String toString() {
            return "reassign " + node + " " + successor;
        }
    }

    /**
     * A load that lasts until the fault is healed, as by {@link ClusterNode#holdLoading}. Sentinels are skipped.
     *
     * @param nodes the nodes that load
     * @param cause the event that starts the load; {@link LoadCause#FULL_SYNC} skips all but running replicas
     */
    record Loading(Selector nodes, LoadCause cause) implements Restart {
        /** Validates that the selector can match suitable nodes. */
        public Loading {
            Objects.requireNonNull(nodes, "nodes");
            Objects.requireNonNull(cause, "cause");
            nodes = cause == LoadCause.FULL_SYNC
                    ? FaultSelectors.requireReplicas("loading", nodes)
                    : FaultSelectors.requireNodes("loading", nodes);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEachNode(
                    this, nodes, deployment, FaultCombinators::isUp, node -> RestartSteps.load(this, node, cause));
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return cause == LoadCause.FULL_SYNC
                    ? FaultSelectors.validateReplicas(this, topology)
                    : FaultSelectors.validate(this, topology);
        }

        @Override
        public String toString() {
            return "loading " + nodes + (cause == LoadCause.RESTART ? "" : " cause=" + cause);
        }
    }
}
