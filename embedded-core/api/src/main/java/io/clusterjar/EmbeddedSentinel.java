package io.clusterjar;

import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Resettable;
import io.clusterjar.internal.deployment.SentinelTopology;
import io.clusterjar.internal.launch.DeploymentListener;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.settings.SentinelGroupSpec;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A Redis Sentinel deployment in this JVM: masters, replicas and the sentinels that monitor them. Ordinary clients
 * connect over TCP, while the test controls the network, the clock and node failures.
 *
 * <pre>{@code
 * try (var redis = EmbeddedSentinel.builder().masters("mymaster", "orders").replicas(2).start()) {
 *     ClusterNode old = redis.masterNamed("mymaster");
 *     old.crash();
 *     redis.await().fastForward().masterNamed("mymaster").isNot(old);
 * }
 * }</pre>
 *
 * <p>See {@link RedisDeployment} for thread safety.
 *
 * @since 0.1.0
 */
public final class EmbeddedSentinel extends RedisDeployment {

    private final String sentinelUsername;
    private final String sentinelPassword;
    private final List<SentinelNode> sentinels;

    EmbeddedSentinel(Launcher launcher, @Nullable Tls tls, SentinelGroupSpec plan) {
        super(
                new Deployment(
                        launcher,
                        deployment ->
                                new SentinelTopology(deployment, plan.shape().names())),
                tls);
        sentinelUsername = plan.config().imported().username();
        sentinelPassword = plan.config().password();
        sentinels = servers().stream()
                .filter(SentinelNode.class::isInstance)
                .map(SentinelNode.class::cast)
                .toList();
    }

    /** Returns a new builder. The default is the master {@code mymaster}, one replica and three sentinels. */
    public static EmbeddedSentinelBuilder builder() {
        return new EmbeddedSentinelBuilder();
    }

    /** Returns all sentinels. They are named {@code sentinel-1}, {@code sentinel-2} and so on. */
    public List<SentinelNode> sentinels() {
        return sentinels;
    }

    /**
     * Returns the sentinel at a zero-based index.
     *
     * @throws IllegalArgumentException if the index is out of range
     */
    public SentinelNode sentinel(int index) {
        if (index < 0 || index >= sentinels.size()) {
            throw new IllegalArgumentException("index=" + index + " is not within 0 to " + (sentinels.size() - 1));
        }
        return sentinels.get(index);
    }

    /** Returns the addresses of all sentinels as {@code host:port}, for configuring a client. */
    public List<String> sentinelAddresses() {
        return sentinels.stream().map(ServerNode::address).toList();
    }

    /**
     * Returns the sentinels' initial {@code requirepass}, or an empty string if there is none. {@link #password}
     * returns the password of the Redis nodes.
     */
    public String sentinelPassword() {
        return sentinelPassword;
    }

    /** Returns the ACL user to whom {@link #sentinelPassword()} belongs, or an empty string for the default user. */
    public String sentinelUsername() {
        return sentinelUsername;
    }

    /**
     * Registers a listener for the events and script calls of all sentinels. It stays registered until the returned
     * registration is closed or {@link #reset} is called.
     */
    public SentinelListener.Registration listen(SentinelListener listener) {
        Objects.requireNonNull(listener, "listener");
        internal().checkOpen();
        ListenerAdapter adapter = new ListenerAdapter(listener);
        InternalCalls.run(() -> internal().launcher().lifecycle().addListener(adapter));
        internal().addResettable(adapter);
        return adapter;
    }

    private final class ListenerAdapter implements DeploymentListener, Resettable, SentinelListener.Registration {
        private final SentinelListener listener;
        /** Modified at safepoints only. */
        private boolean closed;

        ListenerAdapter(SentinelListener listener) {
            this.listener = listener;
        }

        @Override
        public void close() {
            internal().launcher().ifOpen(() -> closed = true);
            internal().removeResettable(this);
        }

        @Override
        public void beginReset() {
            close(); // listeners belong to the previous test
        }

        @Override
        public boolean isExpired() {
            return closed;
        }

        @Override
        public void onSentinelEvent(String node, String event, String message) {
            if (!closed) {
                listener.onEvent(node, event, message);
            }
        }

        @Override
        public void onScript(String node, List<String> args) {
            if (!closed) {
                listener.onScript(node, args);
            }
        }
    }

    /** Returns the configured master names. */
    public List<String> masterNames() {
        return internal().topology().masterNames();
    }

    /**
     * Returns the node that the sentinels report as the master with this name, whether or not it is running. If they
     * disagree, the configuration with the highest epoch wins.
     *
     * @throws IllegalArgumentException if no master has that name
     * @throws IllegalStateException if no sentinel is running
     */
    public ClusterNode masterNamed(String name) {
        return nodeHandle(internal().topology().masterNamed(Objects.requireNonNull(name, "name")));
    }
}
