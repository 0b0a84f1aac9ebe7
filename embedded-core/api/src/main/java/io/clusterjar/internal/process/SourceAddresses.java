package io.clusterjar.internal.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The loopback addresses that server processes connect from. Network faults identify a process by its address.
 *
 * <p>Linux treats all of 127.0.0.0/8 as local, but macOS only 127.0.0.1. A server that cannot bind its address connects
 * from 127.0.0.1 without reporting an error, and is then indistinguishable from a client.
 */
public final class SourceAddresses {
    private static final int NODES_PER_SUBNET = 250;

    private SourceAddresses() {}

    /** Returns the address of a node. The first node has the number 1. */
    static String of(int number) {
        return "127.1." + number / NODES_PER_SUBNET + "." + (number % NODES_PER_SUBNET + 1);
    }

    /** Returns the first address that a deployment needs and the machine lacks. A single node needs none. */
    public static Optional<String> firstMissing(int nodes, Predicate<String> isLocal) {
        return nodes < 2
                ? Optional.empty()
                : IntStream.rangeClosed(1, nodes)
                        .mapToObj(SourceAddresses::of)
                        .filter(isLocal.negate())
                        .findFirst();
    }

    /** Returns true if a socket can be bound to {@code address}. */
    public static boolean isLocal(String address) {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException cannotBind) {
            return false;
        }
    }
}
