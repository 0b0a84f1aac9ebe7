package io.clusterjar.engine.port.net;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The hosts beyond loopback under which the servers of a test deployment are reachable on their own machine. This class
 * decides which {@code bind} entries cover such a host. Immutable.
 *
 * <p>Edge machines, server processes and simulations have {@link #NONE}. For them, a host that a server announces may
 * lead to another machine, because the machines behind one NAT share an address.
 */
public final class LocalHosts {
    public static final LocalHosts NONE = new LocalHosts(Map.of());

    private static final String ALL_IPV4 = "0.0.0.0";
    private static final String ALL_IPV6 = "::";

    private final SortedMap<String, String> ipByHost;

    /**
     * Creates an instance.
     *
     * @param ipByHost the machine's IP address for each name or literal, in the spelling of {@link IpFormat}
     */
    public LocalHosts(Map<String, String> ipByHost) {
        this.ipByHost = new TreeMap<>(ipByHost);
    }

    /** Returns true if the machine has any host beyond loopback, and it was looked up. */
    public boolean isKnown() {
        return !ipByHost.isEmpty();
    }

    public boolean contains(String host) {
        return ipByHost.containsKey(host);
    }

    /** Returns the IPv6 addresses that can be bound without the name of their interface. */
    public List<String> routableIpv6() {
        return ipByHost.values().stream()
                .filter(ip -> ip.indexOf(':') >= 0 && !ip.startsWith("fe80:"))
                .distinct()
                .toList();
    }

    /**
     * Returns the hosts whose listeners accept a connection to {@code host}, with the wildcards last. The list is empty
     * if the host is not one of these.
     */
    public List<String> covering(String host) {
        String ip = ipByHost.get(host);
        if (ip == null) {
            return List.of();
        }
        List<String> hosts = new ArrayList<>(List.of(ip));
        for (Map.Entry<String, String> other : ipByHost.entrySet()) {
            if (other.getValue().equals(ip) && !other.getKey().equals(ip)) {
                hosts.add(other.getKey());
            }
        }
        if (ip.indexOf(':') < 0) {
            hosts.add(ALL_IPV4);
        }
        hosts.add(ALL_IPV6); // Java's IPv6 sockets accept both protocols
        return hosts;
    }
}
