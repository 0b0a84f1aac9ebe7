package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.IpFormat;
import io.clusterjar.engine.util.IpLiterals;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Optional;

/** Classifies and formats the host of an address. No method looks up a name. */
final class Hosts {
    private Hosts() {}

    static boolean isIp(Address address) {
        return IpLiterals.parse(address.host()).isPresent();
    }

    /** Returns true if a client that connects to this address reaches its own host. */
    static boolean isLoopbackOrWildcard(Address address) {
        return IpLiterals.isLoopback(address.host())
                || IpLiterals.parse(address.host())
                        .filter(InetAddress::isAnyLocalAddress)
                        .isPresent();
    }

    /** Returns true for loopback, and for an address of one of this host's interfaces. */
    static boolean isOnThisHost(Address address) {
        Optional<InetAddress> ip = IpLiterals.parse(address.host());
        try {
            return isLoopbackOrWildcard(address)
                    || (ip.isPresent() && NetworkInterface.getByInetAddress(ip.get()) != null);
        } catch (SocketException e) {
            throw new UncheckedIOException("Cannot list the network interfaces", e);
        }
    }

    /** Returns the address with an IPv6 host in the resolver's spelling, so that it equals that of a peer. */
    static Address asResolved(Address address) {
        return address.host().contains(":")
                ? IpLiterals.parse(address.host())
                        .map(ip -> new Address(ip.getHostAddress(), address.port()))
                        .orElse(address)
                : address;
    }

    /** Returns the host in Redis' spelling. */
    static String asAnnounced(Address address) {
        return IpLiterals.parse(address.host()).map(IpFormat::format).orElse(address.host());
    }
}
