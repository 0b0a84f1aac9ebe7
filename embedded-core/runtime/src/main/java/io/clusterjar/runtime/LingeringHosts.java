package io.clusterjar.runtime;

import io.clusterjar.engine.util.CleanupSteps;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** The dead hosts that still have sockets. Guarded by the lock of its runtime's hosts. */
final class LingeringHosts {
    private final List<NodeHost> hosts = new ArrayList<>();

    /** Adds a host if it has sockets, and forgets those whose sockets have closed. */
    void add(NodeHost host) {
        for (Iterator<NodeHost> dead = hosts.iterator(); dead.hasNext(); ) {
            if (!dead.next().hasLingeringSockets()) {
                dead.remove();
            }
        }
        if (host.hasLingeringSockets()) {
            hosts.add(host);
        }
    }

    void releaseSockets(CleanupSteps steps) {
        for (NodeHost host : hosts) {
            steps.run(host::releaseSockets);
        }
        hosts.clear();
    }
}
