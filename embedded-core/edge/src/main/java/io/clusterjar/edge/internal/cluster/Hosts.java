package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.IpFormat;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Classifies and formats the host of an address. No method looks up a name. */
final class Hosts {
    private static final Pattern IPV4 = Pattern.compile("(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)\\.){4}");

    private Hosts() {}

    static boolean isIp(Address address) {
        return parse(address).isPresent();
    }

    /** Returns true if a client that connects to this address reaches its own host. */
    static boolean isLoopback(Address address) {
        return parse(address)
                .map(ip -> ip.isLoopbackAddress() || ip.isAnyLocalAddress())
                .orElse(address.host().equalsIgnoreCase("localhost"));
    }

    /** Returns true for loopback, and for an address of one of this host's interfaces. */
    static boolean isOnThisHost(Address address) {
        Optional<InetAddress> ip = parse(address);
        try {
            return isLoopback(address) || (ip.isPresent() && NetworkInterface.getByInetAddress(ip.get()) != null);
        } catch (SocketException e) {
            throw new UncheckedIOException("Cannot list the network interfaces", e);
        }
    }

    /** Returns the address with an IPv6 host in the resolver's spelling, so that it equals that of a peer. */
    static Address asResolved(Address address) {
        return address.host().contains(":")
                ? parse(address)
                        .map(ip -> new Address(ip.getHostAddress(), address.port()))
                        .orElse(address)
                : address;
    }

    /** Returns the host in Redis' spelling. */
    static String asAnnounced(Address address) {
        return parse(address).map(IpFormat::format).orElse(address.host());
    }

    private static Optional<InetAddress> parse(Address address) {
        String host = address.host();
        try {
            if (host.contains(":")) {
                return Optional.of(InetAddress.getByName("[" + host + "]"));
            }
            return IPV4.matcher(host + ".").matches() ? Optional.of(InetAddress.getByName(host)) : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
