package io.clusterjar.agent.internal.net;

import io.clusterjar.ServerNode;
import io.clusterjar.access.Handles;
import io.clusterjar.agent.internal.dns.EndpointNames;
import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.internal.deployment.Server;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hooks that hide the machine's resolver and interfaces from simulated threads. A process runs on a host that has the
 * process' name and only a loopback interface. It can resolve {@code localhost}, the names of {@link Hosts}, and
 * the names that the nodes are configured to announce.
 */
public final class HostHooks {
    private static final String LOCALHOST = "localhost";
    private static final List<String> ANNOUNCED_NAMES =
            List.of("cluster-announce-hostname", "cluster-announce-ip", "replica-announce-ip");

    private HostHooks() {}

    public static boolean isSimulated() {
        return Task.current() != null;
    }

    /** Like {@link #isSimulated}, but includes the static initializers of libraries. */
    public static boolean hidesResolver() {
        return Task.running() != null;
    }

    /** The JDK itself parses or rejects an IPv4 literal, anything with a colon, and an empty name. */
    public static boolean needsLookup(@Nullable String host) {
        return Task.running() != null
                && host != null
                && !(host.isEmpty() || host.contains(":") || IpLiterals.isIpv4(host));
    }

    public static InetAddress[] lookUp(String host) throws UnknownHostException {
        Task task = Objects.requireNonNull(Task.running());
        SimProcess process = task.process();
        if (host.equalsIgnoreCase(LOCALHOST)) {
            return new InetAddress[] {loopback(host)};
        }
        if (host.equalsIgnoreCase(process.name())) {
            return new InetAddress[] {ownAddress(process, host)};
        }
        InetAddress[] endpoint = EndpointNames.lookUp(task, host);
        if (endpoint != null) {
            return endpoint;
        }
        for (ServerNode node : process.scheduler().run().deployment().servers()) {
            if (announces(Handles.server(node), host)) {
                byte[] address = InetAddress.getByName(node.host()).getAddress();
                return new InetAddress[] {InetAddress.getByAddress(host, address)};
            }
        }
        String ip = Hosts.of(process).lookUp(host);
        if (ip == null) {
            throw NetworkGuards.outsideHost(task, host);
        }
        return new InetAddress[] {named(host, ip)};
    }

    private static InetAddress ownAddress(SimProcess process, String name) throws UnknownHostException {
        Host host = Hosts.of(process).hostOf(process);
        return host.isServer() ? named(name, host.ip()) : loopback(name);
    }

    private static InetAddress named(String name, String ip) throws UnknownHostException {
        return InetAddress.getByAddress(name, InetAddress.getByName(ip).getAddress());
    }

    private static boolean announces(Server server, String host) {
        return server.isRedisNode()
                && ANNOUNCED_NAMES.stream()
                        .map(server.managedNode()::initialParameter)
                        .anyMatch(host::equalsIgnoreCase);
    }

    public static InetAddress localHost() throws UnknownHostException {
        Task task = Task.current(); // null in a library's static initializer, whose result all processes share
        return task == null
                ? loopback(LOCALHOST)
                : ownAddress(task.process(), task.process().name());
    }

    public static String reverseLookUp(InetAddress address) {
        Task task = Objects.requireNonNull(Task.running());
        String ip = address.getHostAddress();
        return address.isLoopbackAddress() && !Hosts.of(task.process()).has(ip) ? LOCALHOST : ip;
    }

    public static Stream<NetworkInterface> interfaceStream() throws SocketException, UnknownHostException {
        return Stream.ofNullable(NetworkInterface.getByInetAddress(loopback(LOCALHOST)));
    }

    public static Enumeration<NetworkInterface> interfaces() throws SocketException, UnknownHostException {
        return Collections.enumeration(interfaceStream().toList());
    }

    public static @Nullable NetworkInterface interfaceByName(String name) throws SocketException, UnknownHostException {
        return interfaceStream()
                .filter(candidate -> name.equals(candidate.getName()))
                .findFirst()
                .orElse(null);
    }

    private static InetAddress loopback(String name) throws UnknownHostException {
        return InetAddress.getByAddress(name, new byte[] {127, 0, 0, 1});
    }
}
