package io.clusterjar.edge.internal.outbox;

import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.client.SocketTransport;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The connections to the central nodes. Used by the forwarder thread, except for {@link #abort()}. */
final class CentralConnections extends SocketTransport<Address> {
    /** The number of nodes that are tried in turn. Each unreachable one can cost a connect timeout. */
    private static final int MAX_SEEDS = 16;

    private static final int MAX_REPLY_BYTES = 16 << 20;
    /** The timeout of a reply is {@link #MAX_SILENCES} times this. Short steps let {@link #abort()} end a login. */
    private static final int SILENCE_MS = 100;

    private static final int MAX_SILENCES = 300;

    /** The longest wait for the address of a name, which also delays closing. The next attempt uses a later answer. */
    private static final long NAME_TIMEOUT_MS = 2000;

    private final NameResolver names;
    private final UpstreamSettings central;
    private final CentralNodes nodes;
    private final Map<Address, SocketConnection> latest = new ConcurrentHashMap<>();
    private volatile boolean aborted;

    CentralConnections(UpstreamSettings central, CentralNodes nodes, NameResolver names) {
        this.nodes = nodes;
        this.names = names;
        this.central = central;
        central.options(SILENCE_MS, MAX_REPLY_BYTES); // a bad TLS file fails the start
    }

    @Override
    protected SocketConnection connect(Address node) throws IOException {
        String ip = names.await(node.host(), NAME_TIMEOUT_MS);
        SocketConnection connection = new SocketConnection(
                node.host(), ip, node.port(), central.options(SILENCE_MS, MAX_REPLY_BYTES), new Timeout());
        latest.put(node, connection);
        if (aborted) {
            connection.close();
        }
        return connection;
    }

    @Override
    public boolean canReach(Address node) {
        return !aborted;
    }

    @Override
    public Address nodeAt(String host, int port, Address from) {
        return new Address(host.isEmpty() ? from.host() : host, port);
    }

    @Override
    public List<Address> seeds() {
        return nodes.all();
    }

    /** Takes the seeds from a reply to {@code CLUSTER SLOTS}. A standalone server's error reply has no elements. */
    void learn(Reply slots, Address from) {
        Set<Address> found = new LinkedHashSet<>(seeds().subList(0, 1));
        for (Reply range : slots.elements()) {
            for (Reply node : range.elements()) {
                if (found.size() < MAX_SEEDS && node.at(1).type() == Reply.Type.INTEGER) {
                    found.add(nodeAt(
                            node.at(0).text(), Integer.parseInt(node.at(1).text()), from));
                }
            }
        }
        nodes.learn(List.copyOf(found));
        closeAllBut(from);
        latest.keySet().retainAll(Set.of(from));
    }

    /** Ends the current request, even a blocked write, and refuses later ones. Thread-safe. */
    void abort() {
        aborted = true;
        latest.values().forEach(SocketConnection::close);
    }

    private final class Timeout implements SocketConnection.Watchdog {
        private int silences;

        @Override
        public void onWait() {
            silences = 0;
        }

        @Override
        public void onSilence(SocketTimeoutException timeout) throws IOException {
            if (aborted || ++silences >= MAX_SILENCES) {
                throw timeout;
            }
        }
    }
}
