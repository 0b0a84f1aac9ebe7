package io.clusterjar.agent.internal.net;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.runtime.simthread.VirtualConnection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The open connections of one process, which a kill closes in the order in which they were opened. */
final class ProcessSockets implements SimProcess.Resource {
    private final Set<VirtualConnection> open = new LinkedHashSet<>();

    static ProcessSockets of(SimProcess process) {
        return process.attachment(ProcessSockets.class, unused -> new ProcessSockets());
    }

    void add(VirtualConnection connection) {
        open.add(connection);
    }

    void remove(VirtualConnection connection) {
        open.remove(connection);
    }

    @Override
    public void onKill() {
        List.copyOf(open).forEach(VirtualConnection::closeOnKill);
    }
}
