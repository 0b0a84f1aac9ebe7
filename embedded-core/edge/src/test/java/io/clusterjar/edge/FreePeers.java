package io.clusterjar.edge;

import io.clusterjar.engine.port.net.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Random;

/** Finds loopback addresses for the machines of a test. */
final class FreePeers {
    private FreePeers() {}

    /** Returns an address whose two client ports and two bus ports are free, below the ephemeral ports. */
    static Address next(List<String> taken) throws IOException {
        for (int tries = 1; ; tries++) {
            int port = 20_000 + 2 * new Random().nextInt(1300);
            try {
                for (int offset : new int[] {0, 1, 10_000, 10_001}) {
                    new ServerSocket(port + offset, 1, InetAddress.getLoopbackAddress()).close();
                }
                if (!taken.contains("127.0.0.1:" + port)) {
                    return new Address("127.0.0.1", port);
                }
            } catch (IOException inUse) {
                if (tries == 100) {
                    throw inUse;
                }
            }
        }
    }
}
