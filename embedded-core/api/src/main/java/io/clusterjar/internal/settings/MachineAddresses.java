package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.IpFormat;
import io.clusterjar.engine.port.net.LocalHosts;
import io.clusterjar.engine.util.IpLiterals;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.launch.LaunchSpec;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Looks up the {@link LocalHosts} of a test deployment that binds more than loopback, and applies them to its servers.
 * The look-up runs once, on the starting thread.
 */
public final class MachineAddresses {
    private static final String LOOPBACK = "127.0.0.1";
    private static final Set<String> ALL_IPV4 = Set.of("*", "0.0.0.0");
    private static final Set<String> ALL_IPV6 = Set.of("::*", "::");
    /** Redis' limit. */
    private static final int MAX_BIND_ADDRESSES = 16;

    private MachineAddresses() {}

    /**
     * Returns a copy whose servers know the machine's hosts and listen on all of them that {@code bind} lists. Returns
     * the argument for an edge machine, and if all servers bind only loopback.
     */
    public static LaunchSpec applyTo(LaunchSpec launch, @Nullable SentinelGroupSpec sentinels) {
        Set<String> named = new LinkedHashSet<>();
        for (NodeDefinition definition : launch.definitions()) {
            named.addAll(boundBeyondLoopback(definition.config()));
        }
        if (launch.production() || named.isEmpty()) {
            return launch;
        }
        ServerConfig nodes = launch.definitions().getFirst().config();
        named.add(nodes.text(ConfigKey.CLUSTER_ANNOUNCE_IP));
        named.add(nodes.text(ConfigKey.REPLICA_ANNOUNCE_IP));
        named.add(sentinels == null ? "" : sentinels.shape().option("announce-ip"));
        Set<String> warnings = new LinkedHashSet<>();
        LocalHosts local = lookUp(named, warnings);
        LaunchSpec applied = launch.with(config -> {
            config.localHosts(local);
            addToLoopback(config, warnings);
        });
        for (String warning : warnings) {
            warn(launch.name(), warning);
        }
        return applied;
    }

    /** Logs a warning for each host of the machine at which a started server has skipped its optional listener. */
    public static void warnOfMissingListeners(Launcher launcher) {
        for (ManagedNode node : launcher.nodes()) {
            ServerConfig config = node.definition().config();
            for (String host : boundBeyondLoopback(config)) {
                Address at = new Address(host, node.address().port());
                if (config.localHosts().contains(host) && !launcher.runtime().hasListenedAt(at)) {
                    warn(launcher.name(), node.name() + " cannot listen on " + at + ". Choose another port");
                }
            }
        }
    }

    private static void warn(String deployment, String problem) {
        LazyLogger.of(MachineAddresses.class).log(Level.WARNING, deployment + ": " + problem);
    }

    /** Returns the entries of {@code bind} that are wildcards, names or other addresses than loopback. */
    private static List<String> boundBeyondLoopback(ServerConfig config) {
        List<String> hosts = new ArrayList<>();
        for (String host : boundHosts(config)) {
            if (!IpLiterals.isLoopback(host)) {
                hosts.add(host);
            }
        }
        return hosts;
    }

    private static List<String> boundHosts(ServerConfig config) {
        List<String> hosts = new ArrayList<>();
        for (String entry : config.text(ConfigKey.BIND).split(" ")) {
            String host = entry.startsWith("-") ? entry.substring(1) : entry;
            if (!host.isEmpty()) {
                hosts.add(host);
            }
        }
        return hosts;
    }

    private static boolean isWildcard(String host) {
        return host.contains("*") || new Address(host, 0).isWildcard();
    }

    private static LocalHosts lookUp(Set<String> named, Set<String> warnings) {
        Map<String, String> ipByHost = new HashMap<>();
        for (String ip : interfaceAddresses(warnings)) {
            ipByHost.put(ip, ip);
        }
        for (String host : named) {
            if (!host.isEmpty() && !isWildcard(host) && !IpLiterals.isLoopback(host)) {
                resolve(host)
                        .filter(ip -> IpLiterals.isLoopback(ip) || ipByHost.containsKey(ip))
                        .ifPresent(ip -> ipByHost.put(host, ip));
            }
        }
        return new LocalHosts(ipByHost);
    }

    private static List<String> interfaceAddresses(Set<String> warnings) {
        try {
            return Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(address -> !address.isLoopbackAddress())
                    .map(IpFormat::format)
                    .toList();
        } catch (SocketException e) {
            warnings.add("cannot list the addresses of this machine, so the servers link only through loopback: " + e);
            return List.of();
        }
    }

    private static Optional<String> resolve(String host) {
        try {
            return Optional.of(IpFormat.format(InetAddress.getByName(host)));
        } catch (UnknownHostException _) {
            return Optional.empty(); // a name that only the clients resolve is not a host of this machine
        }
    }

    /**
     * Completes a {@code bind} that lacks 127.0.0.1, at which the deployment's own clients connect. The other hosts
     * become optional, so that a port that is in use there does not fail the start.
     */
    private static void addToLoopback(ServerConfig config, Set<String> warnings) {
        List<String> hosts = boundHosts(config);
        boolean splitsWildcard = !Collections.disjoint(hosts, ALL_IPV6)
                && Collections.disjoint(hosts, ALL_IPV4)
                && !ALL_IPV6.containsAll(hosts);
        List<String> beyond = boundBeyondLoopback(config);
        if (!splitsWildcard
                && (beyond.isEmpty()
                        || hosts.contains(LOOPBACK)
                        || beyond.stream().anyMatch(MachineAddresses::isWildcard))) {
            return;
        }
        LocalHosts local = config.localHosts();
        Set<String> optional = new LinkedHashSet<>();
        for (String host : hosts) {
            if (!beyond.contains(host)) {
                optional.add(new Address(host, 0).connectable().host());
            } else if (local.contains(host)) {
                optional.add(local.covering(host).contains(LOOPBACK) ? LOOPBACK : host);
            } else if (!isWildcard(host)) {
                warnings.add("bind=" + host + " is not an address of this machine, so no server listens there."
                        + " Bind one of its addresses, or 0.0.0.0");
            }
        }
        if (splitsWildcard) {
            // Java's IPv6 wildcard also takes IPv4, so it cannot share a port with another address.
            optional.add("::1");
            optional.addAll(local.routableIpv6());
        }
        optional.remove(LOOPBACK);
        StringBuilder bind = new StringBuilder(LOOPBACK);
        optional.stream()
                .limit(MAX_BIND_ADDRESSES - 1)
                .forEach(host -> bind.append(" -").append(host));
        config.set(ConfigKey.BIND, bind.toString());
    }
}
