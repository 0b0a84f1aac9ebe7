package io.clusterjar.internal.client;

import io.clusterjar.engine.port.net.Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A transport with one {@link SocketConnection} per node, opened on demand. Not thread-safe. */
public abstract class SocketTransport<N> implements Transport<N>, AutoCloseable {
    /** The number of nodes that {@link #byAddress} remembers, which is the largest cluster that Redis recommends. */
    static final int MAX_SEEDS = 1000;

    private final Map<N, SocketConnection> open = new HashMap<>();
    private final Set<N> checked = new HashSet<>();

    protected SocketTransport() {}

    /** Returns a transport that connects to any address in a reply, and adds it to the seeds. */
    @SuppressWarnings("exports") // only this module uses it
    public static SocketTransport<Address> byAddress(List<Address> seeds, SocketConnection.Options options) {
        List<Address> known = new ArrayList<>(seeds);
        return new SocketTransport<>() {
            @Override
            protected SocketConnection connect(Address node) throws IOException {
                return new SocketConnection(node.host(), node.port(), options);
            }

            @Override
            public Address nodeAt(String host, int port, Address from) {
                Address node = new Address(host.isEmpty() ? from.host() : host, port);
                if (known.size() < MAX_SEEDS && !known.contains(node)) {
                    known.add(node);
                }
                return node;
            }

            @Override
            public List<Address> seeds() {
                return List.copyOf(known);
            }
        };
    }

    /** Opens an authenticated connection. */
    protected abstract SocketConnection connect(N node) throws IOException;

    /** Makes the next use of each connection check whether its node has closed it meanwhile. */
    public final void recheck() {
        checked.clear();
    }

    @Override
    public final Reply call(N node, boolean asking, byte[]... command) throws IOException {
        SocketConnection connection = connectionTo(node);
        boolean sent = false;
        try {
            if (asking) {
                connection.call("ASKING"); // if it fails, the command is redirected again
            }
            sent = true;
            connection.send(command);
            return connection.receive();
        } catch (IOException e) {
            drop(node);
            String reason = nameOf(node) + ": " + e.getMessage();
            throw sent ? new IOException(reason, e) : new NotSentException(reason, e);
        }
    }

    private SocketConnection connectionTo(N node) throws NotSentException {
        if (!canReach(node)) {
            drop(node);
            throw new NotSentException(nameOf(node) + " is unreachable", null);
        }
        SocketConnection connection = open.get(node);
        boolean unchecked = checked.add(node);
        if (connection == null || (unchecked && connection.isStale())) {
            drop(node);
            try {
                connection = connect(node);
            } catch (IOException e) {
                throw new NotSentException("cannot connect to " + nameOf(node) + ": " + e.getMessage(), e);
            }
            open.put(node, connection);
        }
        return connection;
    }

    private void drop(N node) {
        SocketConnection connection = open.remove(node);
        if (connection != null) {
            connection.close();
        }
    }

    /** Closes every connection except the one to {@code kept}. */
    public final void closeAllBut(@Nullable N kept) {
        List.copyOf(open.keySet()).stream().filter(node -> !node.equals(kept)).forEach(this::drop);
    }

    /** Closes the connections. The next call reconnects. */
    @Override
    public final void close() {
        closeAllBut(null);
    }
}
