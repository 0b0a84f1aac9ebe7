package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.RedisInstance;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The current, next and former addresses of a {@link ManagedNode}. Changed only at safepoints. */
public final class NodeAddresses {
    /** The address for the next start. A chosen port is kept. */
    private volatile Address startAddress;

    private volatile Address address;
    /** The addresses that the node has left since the last reset. */
    private volatile List<Address> formerAddresses = List.of();

    /** The local host that the node announces and listens on, or null. */
    private volatile @Nullable String announcedHost;

    NodeAddresses(Address initial) {
        startAddress = initial;
        address = initial;
    }

    Address current() {
        return address;
    }

    /** Returns the address that the node's replicas must use, because they report it to their clients. */
    public Address announced() {
        Address now = address;
        return announcedHost == null ? now : new Address(announcedHost, now.port());
    }

    /** Sets the port of a node that has never been launched. Port 0 selects a free port. */
    void setFirstPort(int port) {
        startAddress = startAddress.withPort(port);
    }

    /** Records the address that a new incarnation has bound, and its announced host if it listens there. */
    void onLaunched(ServerInstance instance, @Nullable String host) {
        Address bound = instance.address();
        boolean listens = host != null
                && instance instanceof RedisInstance redis
                && redis.listensAt(new Address(host, bound.port()));
        announcedHost = listens ? host : null;
        startAddress = bound;
        address = bound;
    }

    /** Records the address at which the running server listens, and returns true if it has changed. */
    boolean update(Address now) {
        boolean moved = !now.equals(address);
        address = now;
        return moved;
    }

    boolean hasMoved() {
        return !formerAddresses.isEmpty();
    }

    Address startAddress() {
        return startAddress;
    }

    /** Returns false if the next start selects a free port. */
    public boolean hasAddress() {
        return startAddress.port() != 0;
    }

    /** Returns the address of the last start, or the one that has been assigned since. */
    public Address lastBoundAddress() {
        return hasAddress() ? startAddress : address;
    }

    /** Sets the address of the next start. The node must be down, or listen there. Port 0 selects a free port. */
    public void moveTo(Address next) {
        if (!wasAt(address)) {
            formerAddresses = Stream.concat(formerAddresses.stream(), Stream.of(address.connectable(), announced()))
                    .distinct()
                    .toList();
        }
        startAddress = next;
        if (hasAddress()) {
            address = next;
        }
    }

    /** Returns true if the node has left {@code target} since the last reset. */
    public boolean wasAt(@Nullable Address target) {
        return target != null && formerAddresses.contains(target.connectable());
    }

    public void forgetFormerAddresses() {
        formerAddresses = List.of();
    }
}
