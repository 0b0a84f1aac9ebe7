package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The options that all machines of a cluster share. Immutable.
 *
 * @param peers the first client address of each machine, or one DNS name for all of them
 * @param machines the number of machines
 */
public record ClusterSettings(List<Address> peers, int machines, int replicas, int minReplicasToWrite) {
    public static final int MAX_MACHINES = 32;

    /** With three copies, a majority remains while one is away. */
    private static final int DEFAULT_REPLICAS = 2;

    /** The longest time that one observation waits for names. */
    private static final long NAME_WAIT_MS = 500;

    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[([0-9a-fA-F:.]+)]|([\\w.-]+)):(\\d{1,5})");

    public ClusterSettings {
        peers = List.copyOf(peers);
        if (machines < 1 || machines > MAX_MACHINES) {
            throw new IllegalArgumentException("peers has " + machines + " machines; use 1 to " + MAX_MACHINES);
        }
        if (replicas >= machines) {
            throw new IllegalArgumentException("replicas=" + replicas + " needs at least " + (replicas + 1L)
                    + " machines, because a master and its replicas never share one, but peers has " + machines);
        }
        if (minReplicasToWrite > replicas) {
            throw new IllegalArgumentException("minReplicasToWrite=" + minReplicasToWrite + " exceeds replicas="
                    + replicas + ", so every write would fail");
        }
        for (int i = 0; i < peers.size(); i++) {
            checkPorts(peers.get(i), peers.subList(0, i), replicas);
        }
    }

    /** Returns the highest number of replicas for which the peers have enough machines and consecutive ports. */
    static int mostReplicas(List<Address> peers, int machines) {
        int most = machines - 1;
        for (Address peer : peers) {
            most = Math.min(most, Address.MAX_PORT - Address.BUS_PORT_OFFSET - peer.port());
            for (Address other : peers) {
                if (other.host().equalsIgnoreCase(peer.host()) && other.port() > peer.port()) {
                    most = Math.min(most, other.port() - peer.port() - 1);
                }
            }
        }
        return most;
    }

    /** Returns the number of replicas of a new site. A lack of ports never leaves several machines without any. */
    public static int defaultReplicas(List<Address> peers, int machines) {
        return machines <= 1 ? 0 : Math.clamp(mostReplicas(peers, machines), 1, DEFAULT_REPLICAS);
    }

    /** Returns the option in the words of Java, of Spring and of the command line. */
    static String replicasOption(int replicas) {
        return "replicas(" + replicas + "), clusterjar.edge.replicas=" + replicas + " or --replicas=" + replicas;
    }

    private static void checkPorts(Address peer, List<Address> others, int replicas) {
        if (peer.port() + replicas + Address.BUS_PORT_OFFSET > Address.MAX_PORT) {
            throw new IllegalArgumentException("peer=" + peer.toBracketedString() + " leaves no room for the bus ports,"
                    + " which are " + Address.BUS_PORT_OFFSET + " above the client ports. Use a lower port");
        }
        for (Address other : others) {
            if (other.host().equalsIgnoreCase(peer.host()) && Math.abs(other.port() - peer.port()) <= replicas) {
                throw new IllegalArgumentException("peers " + other.toBracketedString() + " and "
                        + peer.toBracketedString() + " overlap: each machine uses " + (1 + replicas)
                        + " consecutive ports");
            }
        }
    }

    /** Parses {@code host:port} or {@code [IPv6]:port}. */
    public static Address parse(String peer) {
        Matcher matcher =
                HOST_AND_PORT.matcher(Objects.requireNonNull(peer, "peer").strip());
        int port = matcher.matches() ? Integer.parseInt(matcher.group(3)) : 0;
        if (port < 1 || port > Address.MAX_PORT) {
            throw new IllegalArgumentException("peer=" + peer + " is not host:port, such as 10.0.0.5:6379");
        }
        return new Address(matcher.group(1) != null ? matcher.group(1) : matcher.group(2), port);
    }

    /** Returns the number of nodes on each machine. */
    public int nodeCount() {
        return 1 + replicas;
    }

    /** Returns the addresses to which the peers resolve now, and adds each failure to {@code missing}. */
    Set<Address> resolve(NodeAccess access, List<MissingPeer> missing) throws InterruptedException {
        return resolve(access, missing, null);
    }

    /** Does the same, but takes {@code preferred} from a name that has it among several addresses. */
    Set<Address> resolve(NodeAccess access, List<MissingPeer> missing, @Nullable Address preferred)
            throws InterruptedException {
        List<List<String>> answers =
                access.resolve(peers.stream().map(Address::host).toList(), NAME_WAIT_MS);
        Set<Address> resolved = new LinkedHashSet<>();
        for (int i = 0; i < peers.size(); i++) {
            Address peer = peers.get(i);
            List<String> all = answers.get(i).stream()
                    .sorted(Comparator.comparing(ip -> preferred == null || !ip.equals(preferred.host())))
                    .toList();
            if (all.isEmpty()) {
                missing.add(
                        new MissingPeer(peer.host(), MissingPeer.Cause.UNRESOLVED, peer.host() + " does not resolve"));
            }
            all.stream()
                    .filter(ip -> ip.contains(":") == all.getFirst().contains(":")) // IPv4 or IPv6, not both
                    .limit(peers.size() < machines ? MAX_MACHINES : 1)
                    .forEach(ip -> resolved.add(new Address(ip, peer.port())));
        }
        return resolved;
    }
}
