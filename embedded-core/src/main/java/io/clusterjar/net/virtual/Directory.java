package io.clusterjar.net.virtual;

import io.clusterjar.net.Address;
import io.clusterjar.net.Net;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The listeners of one runtime, by address. Any thread may look one up; each opens and closes on its owner's loop. */
public final class Directory {
    private static final List<String> EVERYWHERE = List.of("0.0.0.0", "::");

    private final Map<Address, Door> doors = new ConcurrentHashMap<>();

    /** Registers a listener, or returns null if the address is in use. */
    public synchronized @Nullable Door open(Address at, Party party, Net.StreamAcceptor acceptor) {
        Door door = new Door(canonical(at), party, acceptor);
        Door before = doors.get(door.address);
        if (before != null && before.isOpen()) {
            return null;
        }
        if (before != null) {
            before.successor = door;
        }
        doors.put(door.address, door);
        return door;
    }

    /** Registers another address for a listener, such as the port of a client view. */
    public void alias(Address alias, Door door) {
        doors.put(canonical(alias), door);
    }

    public void forget(Address alias) {
        doors.remove(canonical(alias));
    }

    /** Returns the open or closed listener at an address, or null if there has never been one. */
    public @Nullable Door find(Address at) {
        Door door = doors.get(canonical(at));
        if (door != null && door.isOpen()
                || !at.host().startsWith("127.") && !at.host().equals("::1")) {
            return door;
        }
        // A wildcard listener matches loopback addresses only; other addresses may belong to other machines.
        for (String all : EVERYWHERE) {
            Door wide = doors.get(new Address(all, at.port()));
            if (wide != null && wide.isOpen()) {
                return wide;
            }
        }
        return door;
    }

    /** Returns a closed listener for an unknown address, so that connecting is refused. */
    public static Door nowhere(Address at, Party outside) {
        Door door = new Door(at, outside, stream -> {
            throw new IllegalStateException("No node is listening on " + at);
        });
        door.close();
        return door;
    }

    public boolean isTaken(Address at) {
        Door door = find(at);
        return door != null && door.isOpen();
    }

    private static Address canonical(Address at) {
        return at.isEverywhere() ? at : at.nearby();
    }

    /** A registered listener. It stays registered after it closes, so that connections to its address are refused. */
    public static final class Door {
        private final Address address;
        private final Party party;
        private Net.StreamAcceptor acceptor;
        private volatile boolean open = true;
        private volatile @Nullable Door successor;

        Door(Address address, Party party, Net.StreamAcceptor acceptor) {
            this.address = address;
            this.party = party;
            this.acceptor = acceptor;
        }

        /** Stops accepting and drops the acceptor, so that a closed entry does not retain its node. */
        public void close() {
            open = false;
            acceptor = stream -> {
                throw new IllegalStateException("The listener on " + address + " is closed");
            };
        }

        public boolean isOpen() {
            return open;
        }

        /** Returns the open listener that has since taken this address, or null. */
        @Nullable
        Door successor() {
            Door last = this;
            for (Door next = successor; next != null; next = next.successor) {
                last = next;
            }
            return last.isOpen() ? last : null;
        }

        public Party party() {
            return party;
        }

        Address address() {
            return address;
        }

        Net.StreamAcceptor acceptor() {
            return acceptor;
        }
    }
}
