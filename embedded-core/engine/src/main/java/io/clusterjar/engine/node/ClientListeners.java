package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.ClientAcceptor;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.Transport;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's client listeners: for each {@code bind} address, one on {@code port} and one on {@code tls-port}.
 * {@code CONFIG SET} of these parameters moves the listeners and keeps existing connections. Confined to the node's
 * thread.
 */
public final class ClientListeners implements ConfigListener {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String ALL_IPV4 = "0.0.0.0";
    private static final String ALL_IPV6 = "::";
    private static final String LISTEN_ERROR = "Unable to listen on this port. Check server logs.";

    private final ServerConfig config;
    private final ListenerGroup plain;
    private final ListenerGroup tls;
    private final Net.@Nullable Binding unixSocket;
    private final Address initialAddress;
    private final Map<ConfigKey, String> initialSettings = new EnumMap<>(ConfigKey.class);
    private Address address;
    /** The group that an edge machine has not opened yet, or null. */
    private @Nullable ListenerGroup deferred;

    /**
     * One address in {@code bind}.
     *
     * @param optional true if the address has a {@code -} prefix and may be unavailable
     */
    private record BindAddress(String host, boolean optional) {
        static List<BindAddress> of(ServerConfig config) {
            List<BindAddress> all = new ArrayList<>();
            for (String entry : config.text(ConfigKey.BIND).split(" ")) {
                boolean optional = entry.startsWith("-");
                String host = optional ? entry.substring(1) : entry;
                if (!host.isEmpty()) {
                    all.add(new BindAddress(
                            host.equals("*") ? ALL_IPV4 : host.equals("::*") ? ALL_IPV6 : host, optional));
                }
            }
            return all;
        }

        boolean isWildcard() {
            return host.equals(ALL_IPV4) || host.equals(ALL_IPV6);
        }

        /** Returns true if one of the bind addresses covers {@code address}. */
        static boolean covers(List<BindAddress> all, String address) {
            for (BindAddress each : all) {
                if (each.host.equals(address) || each.isWildcard()) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Opens the listeners of a new node.
     *
     * @param config updated in place: {@code bind} becomes the node's address if it does not cover it, and
     *     {@code port}, or {@code tls-port} if that is 0, becomes the bound port
     * @param at the node's address; port 0 selects a free port, or none after {@link MachineLink#deferFreePort}
     * @throws UncheckedIOException if an address cannot be bound
     */
    public ClientListeners(Net net, ServerConfig config, Address at, ClientAcceptor acceptor) {
        this.config = config;
        plain = new ListenerGroup(net, ConfigKey.PORT, Transport.TCP, acceptor);
        tls = new ListenerGroup(net, ConfigKey.TLS_PORT, Transport.TLS, new Net.StreamAcceptor() {
            @Override
            public StreamHandler onAccept(Stream stream) {
                return acceptor.acceptTls(stream);
            }
        });
        String socket = config.path(ConfigKey.UNIXSOCKET);
        boolean socketOnly = !socket.isEmpty() && !listensOnTcp(config);
        if (!socketOnly && !BindAddress.covers(BindAddress.of(config), at.host())) {
            config.set(ConfigKey.BIND, at.host());
        }
        if (socketOnly) {
            initialAddress = at;
        } else if (config.integer(ConfigKey.PORT) == 0) {
            initialAddress = openOrDefer(tls, at);
        } else {
            initialAddress = openOrDefer(plain, at);
            if (config.integer(ConfigKey.TLS_PORT) != 0) {
                for (BindAddress each : BindAddress.of(config)) {
                    tls.open(each, !each.optional());
                }
            }
        }
        address = initialAddress;
        // Opened after the ports, so that a second start of the same server fails before it replaces the socket.
        unixSocket = socket.isEmpty()
                ? null
                : net.listenOnUnixSocket(socket, config.integer(ConfigKey.UNIXSOCKETPERM), acceptor);
        for (ConfigKey key : List.of(ConfigKey.PORT, ConfigKey.TLS_PORT, ConfigKey.BIND)) {
            initialSettings.put(key, config.text(key));
            config.onChange(key, this);
        }
    }

    private Address openOrDefer(ListenerGroup group, Address at) {
        MachineLink machine = config.machineLink();
        if (at.port() != 0 || machine == null || !machine.defersFreePort()) {
            return group.openInitial(at);
        }
        deferred = group;
        config.set(group.portKey, 0);
        return at;
    }

    /** Returns true until an edge machine opens its port. */
    boolean isDeferred() {
        return deferred != null;
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        switch (key) {
            case PORT -> onRebound(plain.rebind(), LISTEN_ERROR);
            case TLS_PORT -> onRebound(tls.rebind(), LISTEN_ERROR);
            case BIND -> onRebound(rebindAll(), "Failed to bind to specified addresses.");
            default -> throw new IllegalArgumentException("key=" + key + " must be PORT, TLS_PORT or BIND");
        }
    }

    /** Returns true if the parameters name a port, with or without TLS, and an address to bind it to. */
    public static boolean listensOnTcp(ServerConfig config) {
        return (config.integer(ConfigKey.PORT) != 0 || config.integer(ConfigKey.TLS_PORT) != 0)
                && !config.text(ConfigKey.BIND).isEmpty();
    }

    /** Returns the first mandatory {@code bind} address, or loopback for a wildcard. */
    public static String ownHost(ServerConfig config) {
        for (String address : config.text(ConfigKey.BIND).split(" ")) {
            if (!address.isEmpty() && !address.startsWith("-")) {
                return address.contains("*") || address.equals("0.0.0.0") || address.equals("::") ? LOOPBACK : address;
            }
        }
        return LOOPBACK;
    }

    /**
     * Returns true if a server with this {@code bind} setting accepts connections from this machine at {@code host}.
     */
    public static boolean isBoundTo(ServerConfig config, Address initialAddress, String host) {
        Address requested = new Address(host, initialAddress.port()).connectable();
        List<BindAddress> interfaces = BindAddress.of(config);
        if (!BindAddress.covers(interfaces, initialAddress.host())) {
            return requested.equals(initialAddress.connectable()); // the constructor replaces such a setting
        }
        List<String> covering = config.localHosts().covering(host);
        return interfaces.stream()
                .anyMatch(at -> covering.contains(at.host())
                        || (at.isWildcard() ? requested.isLoopback() : at.host().equals(requested.host())));
    }

    /** Returns true if {@code bind} includes all addresses of this machine. */
    public static boolean bindsWildcard(ServerConfig config) {
        return BindAddress.of(config).stream().anyMatch(BindAddress::isWildcard);
    }

    /**
     * Returns the host under which peers know a server: the announced host if the server listens there, otherwise the
     * source address of its connections.
     *
     * @param announced empty if the server announces no host
     */
    public static String hostForPeers(ServerConfig config, Address initialAddress, String announced) {
        if (!announced.isEmpty() && isBoundTo(config, initialAddress, announced)) {
            return announced;
        }
        List<BindAddress> interfaces = BindAddress.of(config);
        String first = BindAddress.covers(interfaces, initialAddress.host())
                ? interfaces.getFirst().host()
                : initialAddress.host();
        return new Address(first, initialAddress.port()).connectable().host();
    }

    /** Returns the node's address, with the plaintext port if there is one. */
    public Address address() {
        return address;
    }

    /** Returns true for a host of the machine whose optional listener was skipped, because its port is in use. */
    boolean hasSkipped(String host) {
        return config.localHosts().contains(host)
                && Collections.disjoint(config.localHosts().covering(host), hosts());
    }

    /** Returns the bound hosts in the order of binding. */
    List<String> hosts() {
        ListenerGroup group = config.integer(ConfigKey.PORT) == 0 ? tls : plain;
        List<String> hosts = new ArrayList<>();
        for (Address bound : group.open.keySet()) {
            hosts.add(bound.host());
        }
        return hosts;
    }

    /** Returns the acceptor for connections to {@link #address()}. */
    public Net.StreamAcceptor acceptor() {
        return (deferred != null ? deferred : config.integer(ConfigKey.PORT) == 0 ? tls : plain).acceptor;
    }

    /** Returns a copy of {@code initial} with the ports and bind addresses that were first opened. */
    public ServerConfig withInitialAddresses(ServerConfig initial) {
        ServerConfig copy = initial.copy();
        initialSettings.forEach(copy::set);
        return copy;
    }

    /**
     * Closes the listeners that {@code CONFIG SET} has moved. Restoring {@link #withInitialAddresses(ServerConfig)}
     * reopens them on their initial ports.
     */
    public void releaseMovedPorts() {
        for (ListenerGroup group : List.of(plain, tls)) {
            if (!config.text(group.portKey).equals(initialSettings.get(group.portKey))) {
                group.close();
            }
        }
    }

    /** Closes the listeners. Existing connections stay open. */
    public void close() {
        plain.close();
        tls.close();
        if (unixSocket != null) {
            unixSocket.close();
        }
    }

    private boolean rebindAll() {
        List<Address> before = List.copyOf(plain.open.keySet());
        if (!plain.rebind()) {
            return false;
        }
        if (!tls.rebind()) {
            plain.listenAt(before);
            return false;
        }
        return true;
    }

    /**
     * Updates the node's address after the listeners have moved, or rejects the configuration change if they could not.
     */
    private void onRebound(boolean moved, String error) {
        if (!moved) {
            throw new InvalidConfigException(error);
        }
        if (deferred != null && config.integer(deferred.portKey) != 0) {
            deferred = null;
        }
        int plainPort = config.integer(ConfigKey.PORT);
        int port = plainPort != 0 ? plainPort : config.integer(ConfigKey.TLS_PORT);
        List<BindAddress> requested = BindAddress.of(config);
        if (port != 0 && !requested.isEmpty()) {
            boolean keepsHost = BindAddress.covers(requested, initialAddress.host());
            address = new Address(
                    keepsHost ? initialAddress.host() : requested.getFirst().host(), port);
        }
    }

    /** The listeners on one port, one per bind address. */
    private final class ListenerGroup {
        private final Net net;
        private final ConfigKey portKey;
        private final Transport transport;
        private final Net.StreamAcceptor acceptor;
        private final Map<Address, Net.Binding> open = new LinkedHashMap<>();
        private int port;

        ListenerGroup(Net net, ConfigKey portKey, Transport transport, Net.StreamAcceptor acceptor) {
            this.net = net;
            this.portKey = portKey;
            this.transport = transport;
            this.acceptor = acceptor;
        }

        /** Opens the node's first listeners and returns {@code at} with the bound port. */
        Address openInitial(Address at) {
            List<BindAddress> interfaces = BindAddress.of(config);
            if (interfaces.size() > 1) {
                interfaces.sort(Comparator.comparing(BindAddress::optional)); // the first listener must not fail
            }
            Net.Binding first = listenAsConfigured(new Address(interfaces.get(0).host(), at.port()), true);
            open.put(first.address(), first);
            port = first.address().port();
            config.set(portKey, port);
            for (int i = 1; i < interfaces.size(); i++) {
                open(interfaces.get(i), !interfaces.get(i).optional());
            }
            return at.withPort(port);
        }

        /** Opens a listener. With {@code mayWait}, it uses {@link Net#listenWhenAssigned}. */
        private Net.Binding listen(Address at, boolean mayWait) {
            Listener listener = transport == Transport.TLS ? Listener.ofTlsClients(at) : Listener.ofClients(at);
            return mayWait ? net.listenWhenAssigned(listener, acceptor) : net.listen(listener, acceptor);
        }

        /**
         * Java cannot restrict an IPv6 socket to IPv6, so the two wildcards cannot share a port. If {@code bind} names
         * both, one socket on the IPv6 wildcard serves both protocols.
         */
        private Net.Binding listenAsConfigured(Address at, boolean mayWait) {
            if (at.host().equals(ALL_IPV4)
                    && BindAddress.of(config).stream()
                            .anyMatch(other -> other.host().equals(ALL_IPV6))) {
                try {
                    return listen(new Address(ALL_IPV6, at.port()), false);
                } catch (UncheckedIOException _) {
                    return listen(at, false); // this machine has no IPv6, or the port is taken and this fails as well
                }
            }
            return listen(at, mayWait);
        }

        void open(BindAddress at, boolean mayWait) {
            port = config.integer(portKey);
            if (at.isWildcard() && open.keySet().stream().anyMatch(Address::isWildcard)) {
                return; // the first wildcard covers both protocols
            }
            try {
                Net.Binding listener = listenAsConfigured(new Address(at.host(), port), mayWait);
                open.put(listener.address(), listener);
            } catch (UncheckedIOException e) {
                if (!at.optional()) {
                    throw e;
                }
            }
        }

        void close() {
            for (Net.Binding binding : open.values()) {
                binding.close();
            }
            open.clear();
        }

        void listenAt(Collection<Address> addresses) {
            close();
            addresses.forEach(at -> open.put(at, listen(at, true)));
        }

        /** Rebinds to match the configuration. On failure, restores the previous listeners and returns false. */
        boolean rebind() {
            int before = port;
            int requested = config.integer(portKey);
            Map<Address, Net.Binding> previous = new LinkedHashMap<>(open);
            if (requested == before) {
                close(); // a specific address and a wildcard cannot share a port
            } else {
                open.clear();
            }
            port = requested;
            try {
                if (requested != 0) {
                    BindAddress.of(config).forEach(each -> open(each, false));
                }
            } catch (UncheckedIOException _) {
                if (requested == before) {
                    listenAt(previous.keySet());
                } else {
                    close();
                    open.putAll(previous);
                }
                port = before;
                return false;
            }
            if (requested != before) {
                previous.values().forEach(Net.Binding::close);
            }
            return true;
        }
    }
}
