package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerNode;
import io.clusterjar.control.session.TopologyStrategy;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.client.SocketTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connections of one writer, which all go through its client view. Not thread-safe. */
final class ViewTransport extends SocketTransport<ServerNode> {
    /** Enough for {@code CLUSTER SLOTS} with 16384 ranges. */
    private static final int MAX_REPLY_BYTES = 16 << 20;

    private static final Duration REAL_TIME_LIMIT = Duration.ofSeconds(30);

    private final ClientView view;
    private final @Nullable Pacer pacer;

    ViewTransport(ClientView view, @Nullable Pacer pacer) {
        this.view = view;
        this.pacer = pacer;
    }

    /**
     * Connects to a server, with the deployment's certificates and credentials if it has any.
     *
     * @param view the view to connect through, or null for the server's own port
     */
    static SocketConnection connect(
            ServerNode node, @Nullable ClientView view, int maxReplyBytes, ClusterTimeout timeout) throws IOException {
        RedisDeployment deployment = node.deployment();
        TopologyStrategy topology = TopologyStrategy.of(deployment);
        boolean proxy = node instanceof ProxyNode;
        String user = node instanceof SentinelNode ? topology.sentinelUsername() : deployment.username();
        String password = node instanceof SentinelNode ? topology.sentinelPassword() : deployment.password();
        List<String> credentials =
                password.isEmpty() ? List.of() : user.isEmpty() ? List.of(password) : List.of(user, password);
        SocketConnection.Tls tls = deployment.usesTls() && !proxy
                ? new SocketConnection.Tls(deployment.tls().sslContext(), false)
                : null;
        // A proxy has its own password, or none. Its reply to the next command shows which.
        var login = new SocketConnection.Login(credentials, !proxy);
        return new SocketConnection(
                node.host(),
                view == null ? node.port() : view.portOf(node),
                new SocketConnection.Options(ClusterTimeout.POLL_MS, maxReplyBytes, login, tls),
                timeout);
    }

    /** Returns the node that has a port, itself or in the view. The API thus never connects outside the deployment. */
    static @Nullable ClusterNode nodeAt(RedisDeployment deployment, @Nullable ClientView view, int port) {
        return deployment.nodes().stream()
                .filter(node -> node.port() == port || (view != null && view.portOf(node) == port))
                .findFirst()
                .orElse(null);
    }

    @Override
    protected SocketConnection connect(ServerNode node) throws IOException {
        return connect(node, view, MAX_REPLY_BYTES, new ClusterTimeout(view.deployment(), REAL_TIME_LIMIT, pacer));
    }

    @Override
    public @Nullable ServerNode nodeAt(String host, int port, ServerNode from) {
        return nodeAt(view.deployment(), view, port);
    }

    @Override
    public boolean canReach(ServerNode node) {
        return view.canReach(node);
    }

    @Override
    public String nameOf(ServerNode node) {
        return node.name();
    }
}
