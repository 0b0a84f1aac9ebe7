package io.clusterjar.edge.internal.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.launch.ManagedNode;

/** A node to which the client can send a command. */
sealed interface Target {
    /** A node of this machine, which the client calls in process. */
    record Local(ManagedNode node) implements Target {
        boolean isRunning() {
            return node.state() == ManagedNode.State.RUNNING;
        }

        @Override
        public String toString() {
            return node.name();
        }
    }

    /** A node that the client reaches over the network. */
    record Remote(Address address) implements Target {
        @Override
        public String toString() {
            return address.toString();
        }
    }
}
