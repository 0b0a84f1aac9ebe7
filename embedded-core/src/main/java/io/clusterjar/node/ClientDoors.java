package io.clusterjar.node;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ConfigRefused;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.net.Transport;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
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
public final class ClientDoors {
    private static final String ALL_IPV4 = "0.0.0.0";
    private static final String ALL_IPV6 = "::";

    private final ServerConfig config;
    private final Entrance plain;
    private final Entrance tls;
    private final Net.@Nullable Listener unixSocket;
    private final Address home;
    private final Map<ConfigKey, String> atHome = new EnumMap<>(ConfigKey.class);
    private Address address;

    /**
     * One address in {@code bind}.
     *
     * @param optional true if the address has a {@code -} prefix and may be unavailable
     */
    private record Interface(String host, boolean optional) {
        static List<Interface> of(ServerConfig config) {
            List<Interface> all = new ArrayList<>();
            for (String word : config.text(ConfigKey.BIND).split(" ")) {
                boolean optional = word.startsWith("-");
                String host = optional ? word.substring(1) : word;
                if (!host.isEmpty()) {
                    all.add(new Interface(
                            host.equals("*") ? ALL_IPV4 : host.equals("::*") ? ALL_IPV6 : host, optional));
                }
            }
            return all;
        }

        boolean isAll() {
            return host.equals(ALL_IPV4) || host.equals(ALL_IPV6);
        }

        /** Returns true if one of the bind addresses covers {@code address}. */
        static boolean reach(List<Interface> all, String address) {
            for (Interface each : all) {
                if (each.host.equals(address) || each.isAll()) {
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
     * @param at the node's address; port 0 selects a free port
     * @throws UncheckedIOException if an address cannot be bound
     */
    public ClientDoors(Net net, ServerConfig config, Address at, Engine engine) {
        this.config = config;
        plain = new Entrance(net, ConfigKey.PORT, Transport.TCP, engine);
        tls = new Entrance(net, ConfigKey.TLS_PORT, Transport.TLS, engine::acceptTls);
        String socket = config.path(ConfigKey.UNIXSOCKET);
        boolean socketOnly = !socket.isEmpty() && !listensOnTcp(config);
        if (!socketOnly && !Interface.reach(Interface.of(config), at.host())) {
            config.set(ConfigKey.BIND, at.host());
        }
        if (socketOnly) {
            home = at;
        } else if (config.integer(ConfigKey.PORT) == 0) {
            home = tls.begin(at);
        } else {
            home = plain.begin(at);
            if (config.integer(ConfigKey.TLS_PORT) != 0) {
                Interface.of(config).forEach(tls::open);
            }
        }
        address = home;
        // Opened after the ports, so that a second start of the same server fails before it replaces the socket.
        unixSocket = socket.isEmpty()
                ? null
                : net.listenOnUnixSocket(socket, config.integer(ConfigKey.UNIXSOCKETPERM), engine);
        for (ConfigKey key : List.of(ConfigKey.PORT, ConfigKey.TLS_PORT, ConfigKey.BIND)) {
            atHome.put(key, config.text(key));
        }
        String notThere = "Unable to listen on this port. Check server logs.";
        config.onChange(ConfigKey.PORT, () -> follow(plain.follow(), notThere));
        config.onChange(ConfigKey.TLS_PORT, () -> follow(tls.follow(), notThere));
        config.onChange(ConfigKey.BIND, () -> follow(bind(), "Failed to bind to specified addresses."));
    }

    /** Returns true if the parameters name a port, with or without TLS, and an address to bind it to. */
    public static boolean listensOnTcp(ServerConfig config) {
        return (config.integer(ConfigKey.PORT) != 0 || config.integer(ConfigKey.TLS_PORT) != 0)
                && !config.text(ConfigKey.BIND).isEmpty();
    }

    /**
     * Returns true if a server with this {@code bind} setting accepts connections from this machine at {@code host}.
     */
    public static boolean isBoundTo(ServerConfig config, Address home, String host) {
        Address wanted = new Address(host, home.port()).nearby();
        List<Interface> interfaces = Interface.of(config);
        if (!Interface.reach(interfaces, home.host())) {
            return wanted.equals(home.nearby()); // the constructor replaces such a setting
        }
        return interfaces.stream()
                .anyMatch(at -> at.isAll() ? wanted.isLoopback() : at.host().equals(wanted.host()));
    }

    /**
     * Returns the host under which peers know a server: the announced host if the server listens there, otherwise the
     * source address of its connections.
     *
     * @param announced empty if the server announces no host
     */
    public static String hostForPeers(ServerConfig config, Address home, String announced) {
        if (!announced.isEmpty() && isBoundTo(config, home, announced)) {
            return announced;
        }
        List<Interface> interfaces = Interface.of(config);
        String first =
                Interface.reach(interfaces, home.host()) ? interfaces.get(0).host() : home.host();
        return new Address(first, home.port()).nearby().host();
    }

    /** Returns the node's address, with the plaintext port if there is one. */
    public Address address() {
        return address;
    }

    /** Returns the bound hosts in the order of binding. */
    List<String> hosts() {
        Entrance entrance = config.integer(ConfigKey.PORT) == 0 ? tls : plain;
        return entrance.open.keySet().stream().map(Address::host).toList();
    }

    /** Returns the acceptor for connections to {@link #address()}. */
    public Net.StreamAcceptor acceptor() {
        return (config.integer(ConfigKey.PORT) == 0 ? tls : plain).acceptor;
    }

    /** Returns a copy of {@code initial} with the ports and bind addresses that were first opened. */
    public ServerConfig atHome(ServerConfig first) {
        ServerConfig again = first.copy();
        atHome.forEach(again::set);
        return again;
    }

    /**
     * Closes the listeners that {@code CONFIG SET} has moved. Restoring {@link #atHome(ServerConfig)} reopens them on
     * their initial ports.
     */
    public void releaseMovedPorts() {
        for (Entrance entrance : List.of(plain, tls)) {
            if (!config.text(entrance.portKey).equals(atHome.get(entrance.portKey))) {
                entrance.close();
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

    private boolean bind() {
        List<Address> before = List.copyOf(plain.open.keySet());
        if (!plain.follow()) {
            return false;
        }
        if (!tls.follow()) {
            plain.listenAt(before);
            return false;
        }
        return true;
    }

    /**
     * Updates the node's address after the listeners have moved, or rejects the configuration change if they could not.
     */
    private void follow(boolean moved, String refusal) {
        if (!moved) {
            throw new ConfigRefused(refusal);
        }
        int plainPort = config.integer(ConfigKey.PORT);
        int port = plainPort != 0 ? plainPort : config.integer(ConfigKey.TLS_PORT);
        List<Interface> wanted = Interface.of(config);
        if (port != 0 && !wanted.isEmpty()) {
            boolean stays = Interface.reach(wanted, home.host());
            address = new Address(stays ? home.host() : wanted.get(0).host(), port);
        }
    }

    /** The listeners on one port, one per bind address. */
    private final class Entrance {
        private final Net net;
        private final ConfigKey portKey;
        private final Transport transport;
        private final Net.StreamAcceptor acceptor;
        private final Map<Address, Net.Listener> open = new LinkedHashMap<>();
        private int port;

        Entrance(Net net, ConfigKey portKey, Transport transport, Net.StreamAcceptor acceptor) {
            this.net = net;
            this.portKey = portKey;
            this.transport = transport;
            this.acceptor = acceptor;
        }

        /** Opens the node's first listeners and returns {@code at} with the bound port. */
        Address begin(Address at) {
            List<Interface> interfaces = new ArrayList<>(Interface.of(config));
            interfaces.sort(Comparator.comparing(Interface::optional)); // the first listener must not fail
            Net.Listener first =
                    listenAsConfigured(new Address(interfaces.get(0).host(), at.port()));
            open.put(first.address(), first);
            port = first.address().port();
            config.set(portKey, port);
            interfaces.subList(1, interfaces.size()).forEach(this::open);
            return at.withPort(port);
        }

        private Net.Listener listen(Address at) {
            return net.listen(transport == Transport.TLS ? Door.ofTlsClients(at) : Door.ofClients(at), acceptor);
        }

        /**
         * Java cannot restrict an IPv6 socket to IPv6, so the two wildcards cannot share a port. If {@code bind} names
         * both, one socket on the IPv6 wildcard serves both protocols.
         */
        private Net.Listener listenAsConfigured(Address at) {
            if (at.host().equals(ALL_IPV4)
                    && Interface.of(config).stream()
                            .anyMatch(other -> other.host().equals(ALL_IPV6))) {
                try {
                    return listen(new Address(ALL_IPV6, at.port()));
                } catch (UncheckedIOException e) {
                    return listen(at); // this machine has no IPv6, or the port is taken and this fails as well
                }
            }
            return listen(at);
        }

        void open(Interface at) {
            port = config.integer(portKey);
            if (at.isAll() && open.keySet().stream().anyMatch(Address::isEverywhere)) {
                return; // the first wildcard covers both protocols
            }
            try {
                Net.Listener listener = listenAsConfigured(new Address(at.host(), port));
                open.put(listener.address(), listener);
            } catch (UncheckedIOException e) {
                if (!at.optional()) {
                    throw e;
                }
            }
        }

        void close() {
            open.values().forEach(Net.Listener::close);
            open.clear();
        }

        void listenAt(Collection<Address> addresses) {
            close();
            addresses.forEach(at -> open.put(at, listen(at)));
        }

        /** Rebinds to match the configuration. On failure, restores the previous listeners and returns false. */
        boolean follow() {
            int before = port;
            int wanted = config.integer(portKey);
            Map<Address, Net.Listener> doors = new LinkedHashMap<>(open);
            if (wanted == before) {
                close(); // a specific address and a wildcard cannot share a port
            } else {
                open.clear();
            }
            port = wanted;
            try {
                if (wanted != 0) {
                    Interface.of(config).forEach(this::open);
                }
            } catch (UncheckedIOException e) {
                if (wanted == before) {
                    listenAt(doors.keySet());
                } else {
                    close();
                    open.putAll(doors);
                }
                port = before;
                return false;
            }
            if (wanted != before) {
                doors.values().forEach(Net.Listener::close);
            }
            return true;
        }
    }
}
