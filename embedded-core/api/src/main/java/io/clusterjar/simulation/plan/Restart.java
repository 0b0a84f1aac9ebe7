package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.ClusterNode;
import io.clusterjar.LoadCause;
import io.clusterjar.OldAddress;
import io.clusterjar.ServerNode;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.util.Objects;

/**
 * A fault that occurs when an orchestrator replaces a node: the node gets a new address, or loads its data for a long
 * time. Nodes that are down are skipped.
 *
 * @deprecated Use {@link FaultSpec#parse} or {@link FaultSpec#of}.
 * @since 0.1.0
 */
@Deprecated(since = "0.1.0")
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
            ReleasedRecords.check(ActiveFault.Kind.ADDRESS, "node", nodes);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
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
            ReleasedRecords.check(ActiveFault.Kind.ADDRESS, "node", node);
            ReleasedRecords.check(ActiveFault.Kind.ADDRESS, "successor", successor);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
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
            FaultValue.of(ActiveFault.Kind.LOADING, "node", nodes, "cause", cause);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }
}
