package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LocalHosts;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.util.IpLiterals;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The listeners of one runtime, by address. Any thread may look one up; each opens and closes on its owner's loop. */
public final class ListenerRegistry {
    private static final List<String> WILDCARD_HOSTS = List.of("0.0.0.0", "::");

    private final Map<Address, Entry> entries = new ConcurrentHashMap<>();
    private final Map<Address, Supplier<Address>> routes = new ConcurrentHashMap<>();
    private volatile LocalHosts localHosts = LocalHosts.NONE;
    private volatile VirtualAddresses virtualAddresses = VirtualAddresses.TUTORIAL;

    /** Sets the default addresses in virtual time. Loopback then leads there. Called before the first listener opens. */
    public void setVirtualAddresses(VirtualAddresses addresses) {
        virtualAddresses = addresses;
    }

    /** Returns the default addresses. In real time, their host is 127.0.0.1. */
    public VirtualAddresses virtualAddresses() {
        return virtualAddresses;
    }

    /** Sets the hosts that lead to the listeners which cover them. Called before the first listener opens. */
    public void setLocalHosts(LocalHosts hosts) {
        localHosts = hosts;
    }

    /** Registers a listener, or returns null if the address is in use. */
    public synchronized @Nullable Entry open(Address at, StreamOwner owner, Net.StreamAcceptor acceptor) {
        Entry entry = new Entry(entries, canonical(at), owner, acceptor);
        Entry previous = entries.get(entry.address);
        if (previous != null && previous.isOpen()) {
            return null;
        }
        entries.put(entry.address, entry);
        return entry;
    }

    /** Gives an unused address to {@code owner}, which refuses the connections that reach it. */
    public void openClosed(Address at, StreamOwner owner) {
        Entry entry = open(at, owner, closedEntry(at, owner).acceptor());
        if (entry != null) {
            entry.close();
        }
    }

    /** Registers another address for a listener, such as the port of a client view. */
    public void alias(Address alias, Entry entry) {
        entries.put(canonical(alias), entry);
    }

    public void removeAlias(Address alias) {
        entries.remove(canonical(alias));
    }

    /** Sends each connection to {@code at} to the address that the thread-safe {@code target} supplies. */
    public void route(Address at, Supplier<Address> target) {
        routes.put(canonical(at), target);
    }

    /** Returns the address that a new connection to {@code at} reaches. */
    public Address resolve(Address at) {
        Supplier<Address> target = routes.isEmpty() ? null : routes.get(canonical(at));
        return target == null ? at : target.get();
    }

    /** Returns the open or closed listener at an address, or null if there has never been one. */
    public @Nullable Entry find(Address at) {
        Entry entry = entries.get(canonical(at));
        if (localHosts.contains(at.host())) {
            return entry != null && entry.isOpen() ? entry : findCovering(at);
        }
        if (entry != null && entry.isOpen() || !IpLiterals.isLoopback(at.host())) {
            return entry;
        }
        // A wildcard listener matches loopback addresses only; other addresses may belong to other machines.
        for (String host : WILDCARD_HOSTS) {
            Entry wildcard = entries.get(new Address(host, at.port()));
            if (wildcard != null && wildcard.isOpen()) {
                return wildcard;
            }
        }
        return entry;
    }

    /** Returns the listener that covers a local host, preferably an open one. Returns null for any other host. */
    private @Nullable Entry findCovering(Address at) {
        Entry closed = null;
        for (String host : localHosts.covering(at.host())) {
            Entry entry = entries.get(new Address(host, at.port()));
            if (entry != null && entry.isOpen()) {
                return entry;
            }
            closed = closed == null ? entry : closed;
        }
        return closed;
    }

    /** Returns the bound host of the listener that covers a local host, or else the host of {@code at}. */
    public String boundHostOf(Address at) {
        Entry entry = findCovering(at);
        return entry == null ? at.host() : entry.address.host();
    }

    public boolean isLocalHost(String host) {
        return localHosts.contains(host);
    }

    /** Returns a closed listener for an unknown address, so that connecting is refused. */
    public static Entry closedEntry(Address at, StreamOwner external) {
        Entry entry = new Entry(Map.of(), at, external, _ -> {
            throw new IllegalStateException("No node is listening on " + at);
        });
        entry.close();
        return entry;
    }

    public boolean isInUse(Address at) {
        Entry entry = find(at);
        return entry != null && entry.isOpen();
    }

    /** Returns true if the address has a route or a listener, which may be closed. */
    public boolean isKnown(Address at) {
        return routes.containsKey(canonical(at))
                || entries.containsKey(canonical(at))
                || findCovering(at) != null
                || (at.isLoopback()
                        && WILDCARD_HOSTS.stream().anyMatch(host -> entries.containsKey(new Address(host, at.port()))));
    }

    private Address canonical(Address at) {
        return at.isWildcard()
                ? at
                : new Address(virtualAddresses.replaceDefault(at.connectable().host()), at.port());
    }

    /** A registered listener. It stays registered after it closes, so that connections to its address are refused. */
    public static final class Entry {
        private final Map<Address, Entry> registered;
        private final Address address;
        private final StreamOwner owner;
        private Net.@Nullable StreamAcceptor acceptor;
        private volatile boolean open = true;

        Entry(Map<Address, Entry> registered, Address address, StreamOwner owner, Net.StreamAcceptor acceptor) {
            this.registered = registered;
            this.address = address;
            this.owner = owner;
            this.acceptor = acceptor;
        }

        /** Stops accepting and drops the acceptor, so that a closed entry does not retain its node. */
        public void close() {
            open = false;
            acceptor = null;
        }

        public boolean isOpen() {
            return open;
        }

        /** Returns the open listener that has since taken this address, or null. */
        @Nullable
        Entry successor() {
            Entry last = registered.getOrDefault(address, this);
            return last.isOpen() ? last : null;
        }

        public StreamOwner owner() {
            return owner;
        }

        Address address() {
            return address;
        }

        Net.StreamAcceptor acceptor() {
            Net.StreamAcceptor current = acceptor;
            return current != null
                    ? current
                    : _ -> {
                        throw new IllegalStateException("The listener on " + address + " is closed");
                    };
        }
    }
}
