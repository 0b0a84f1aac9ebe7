package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.ServerNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The connections of one writer, which all go through its client view. Not thread-safe. */
final class ViewConnections {
    /** Enough for {@code CLUSTER SLOTS} with 16384 ranges. */
    private static final int MAX_REPLY_BYTES = 16 << 20;

    private static final Duration REAL_TIME_LIMIT = Duration.ofSeconds(30);

    private final ClientView view;
    private final Map<ServerNode, NodeConnection> open = new HashMap<>();
    private final Set<ServerNode> checked = new HashSet<>();

    ViewConnections(ClientView view) {
        this.view = view;
    }

    /** Makes the next use of each connection check whether its node has closed it meanwhile. */
    void beginBatch() {
        checked.clear();
    }

    /** Returns an open connection. Nothing has been sent if this throws. */
    NodeConnection to(ServerNode node) throws IOException {
        if (!view.canReach(node)) {
            drop(node);
            throw new IOException(node.name() + " is unreachable");
        }
        NodeConnection connection = open.get(node);
        if (checked.add(node) && connection != null && connection.isStale()) {
            drop(node);
            connection = null;
        }
        if (connection == null) {
            try {
                connection = NodeConnection.open(node, view.portOf(node), MAX_REPLY_BYTES, REAL_TIME_LIMIT);
            } catch (IOException e) {
                throw new IOException("cannot connect to " + node.name() + ": " + e.getMessage(), e);
            }
            open.put(node, connection);
        }
        return connection;
    }

    /** Sends a command and returns its reply. */
    Reply call(ServerNode node, String... args) throws IOException {
        NodeConnection connection = to(node);
        try {
            return connection.call(args);
        } catch (IOException e) {
            drop(node);
            throw new IOException(node.name() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the node that a port in a reply stands for. The host in the reply is ignored, so the writer never connects
     * outside the deployment.
     */
    Optional<ClusterNode> nodeAt(String port) {
        return view.deployment().nodes().stream()
                .filter(node ->
                        port.equals(String.valueOf(view.portOf(node))) || port.equals(String.valueOf(node.port())))
                .findFirst();
    }

    void drop(ServerNode node) {
        NodeConnection connection = open.remove(node);
        if (connection != null) {
            try {
                connection.close();
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot close the connection to " + node.name(), e);
            }
        }
    }

    /** Closes every connection except the one to {@code kept}. */
    void dropAllBut(Optional<? extends ServerNode> kept) {
        List.copyOf(open.keySet()).stream()
                .filter(node -> node != kept.orElse(null))
                .forEach(this::drop);
    }
}
