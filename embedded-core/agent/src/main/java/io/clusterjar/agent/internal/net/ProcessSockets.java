package io.clusterjar.agent.internal.net;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.runtime.simthread.VirtualConnection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The open sockets of one process, which a kill closes in the order in which they were opened. */
final class ProcessSockets implements SimProcess.Resource {
    private final Set<VirtualConnection> open = new LinkedHashSet<>();
    private final Set<ListeningSocket> listening = new LinkedHashSet<>();

    private int connects;

    static ProcessSockets of(SimProcess process) {
        return process.attachment(ProcessSockets.class, _ -> new ProcessSockets());
    }

    /** Returns the position of a new outgoing connection, from 1. */
    int nextOrdinal() {
        return ++connects;
    }

    void add(VirtualConnection connection) {
        open.add(connection);
    }

    void remove(VirtualConnection connection) {
        open.remove(connection);
    }

    void add(ListeningSocket socket) {
        listening.add(socket);
    }

    void remove(ListeningSocket socket) {
        listening.remove(socket);
    }

    @Override
    public void onKill() {
        List.copyOf(listening).forEach(ListeningSocket::close);
        List.copyOf(open).forEach(VirtualConnection::closeOnKill);
    }
}
