package io.clusterjar.runtime.simthread;

import java.net.Socket;
import java.net.SocketException;

/**
 * A {@link Socket} on the virtual network, for blocking client libraries. Connects, reads and {@code SO_TIMEOUT} use
 * virtual time, and faults cause the same exceptions as on a real socket. Used by simulated threads or the runtime's
 * thread.
 */
final class VirtualSocket extends Socket {
    private VirtualSocket(VirtualSocketImpl impl) throws SocketException {
        super(impl);
    }

    static VirtualSocket of(VirtualClient client) {
        Signal changed = client.threads().signal();
        VirtualConnection.Owner owner = new VirtualConnection.Owner() {
            @Override
            public void onChange() {
                changed.raise();
            }

            @Override
            public boolean awaitChange(long untilNs) {
                return changed.await(untilNs);
            }
        };
        try {
            return new VirtualSocket(new VirtualSocketImpl(new VirtualConnection(client, owner)));
        } catch (SocketException e) {
            throw new IllegalStateException("Cannot create a simulated socket", e);
        }
    }
}
