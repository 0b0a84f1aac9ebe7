package io.clusterjar.internal.settings;

import io.clusterjar.engine.port.net.Address;
import java.util.Arrays;

/** Assigns the ports that were set on a builder to the nodes. */
public final class NodePorts {
    private NodePorts() {}

    /** Returns the port of each node, or 0 where a free port is to be chosen. */
    public static int[] assign(int[] ports, boolean consecutivePorts, int nodes) {
        if (ports.length == 0) {
            return new int[nodes];
        }
        if (!consecutivePorts) {
            if (ports.length != nodes) {
                throw new IllegalArgumentException(
                        "ports=" + Arrays.toString(ports) + " has " + ports.length + " ports for " + nodes + " nodes");
            }
            return ports.clone();
        }
        int last = ports[0] + nodes - 1;
        if (last > Address.MAX_PORT) {
            throw new IllegalArgumentException(
                    "port=" + ports[0] + " is too high for " + nodes + " nodes: ports end at " + Address.MAX_PORT);
        }
        int[] all = new int[nodes];
        Arrays.setAll(all, i -> ports[0] + i);
        return all;
    }
}
