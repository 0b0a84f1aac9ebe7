package io.clusterjar;

import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.ConnectionUri;
import io.clusterjar.internal.launch.DeploymentListener;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.report.InlineState;
import io.clusterjar.internal.settings.SentinelGroupSpec;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A Redis Sentinel deployment in this JVM: masters, replicas and the sentinels that monitor them. Ordinary clients
 * connect over TCP, while the test controls the network, the clock and node failures.
 *
 * <pre>{@code
 * try (var redis = EmbeddedSentinel.builder().masters("mymaster", "orders").replicas(2).start()) {
 *     ClusterNode old = redis.masterNamed("mymaster");
 *     old.crash();
 *     redis.await().fastForward().masterOf("mymaster").isNot(old);
 * }
 * }</pre>
 *
 * <p>See {@link RedisDeployment} for thread safety.
 *
 * @since 0.1.0
 */
public final class EmbeddedSentinel extends RedisDeployment {
    private final List<String> names;
    private final String sentinelUsername;
    private final String sentinelPassword;
    private final List<SentinelNode> sentinels;
    private final List<ListenerAdapter> listeners = new CopyOnWriteArrayList<>();

    EmbeddedSentinel(Launcher launcher, @Nullable Tls tls, SentinelGroupSpec plan) {
        super(launcher, tls);
        names = plan.shape().names();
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

    @Override
    public String uri() {
        return ConnectionUri.ofSentinels(this, sentinels, names.get(0));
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
        checkOpen();
        ListenerAdapter adapter = new ListenerAdapter(listener);
        InternalCalls.run(() -> launcher().lifecycle().addListener(adapter));
        listeners.add(adapter);
        return adapter;
    }

    private final class ListenerAdapter implements DeploymentListener, SentinelListener.Registration {
        private final SentinelListener listener;
        /** Modified at safepoints only. */
        private boolean closed;

        ListenerAdapter(SentinelListener listener) {
            this.listener = listener;
        }

        @Override
        public void close() {
            launcher().ifOpen(() -> closed = true);
            listeners.remove(this);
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

    @Override
    public void reset() {
        listeners.forEach(ListenerAdapter::close); // listeners belong to the previous test
        super.reset();
    }

    /** Returns the configured master names. */
    public List<String> masterNames() {
        return names;
    }

    /**
     * Returns the node that the sentinels report as the master with this name, whether or not it is running. If they
     * disagree, the configuration with the highest epoch wins.
     *
     * @throws IllegalArgumentException if no master has that name
     * @throws IllegalStateException if no sentinel is running
     */
    public ClusterNode masterNamed(String name) {
        Objects.requireNonNull(name, "name");
        ClusterNode reported = query(() -> reportedMasterOrNull(name));
        if (reported == null) {
            throw new ClusterjarException(
                    "No running sentinel reports a master for " + name + "\n" + InlineState.of(this));
        }
        return reported;
    }

    /**
     * Same as {@link #masterNamed}.
     *
     * @deprecated Use {@link #masterNamed}.
     */
    @Deprecated(since = "0.1.0")
    public ClusterNode masterOf(String name) {
        return masterNamed(name);
    }

    /** Returns the master reported by the running sentinel with the highest configuration epoch. */
    private @Nullable ClusterNode reportedMasterOrNull(String name) {
        if (!names.contains(name)) {
            throw new IllegalArgumentException("name=" + name + " is not one of " + names);
        }
        SentinelNode newest = null;
        for (SentinelNode sentinel : sentinels) {
            if (sentinel.isRunning() && (newest == null || sentinel.configEpochOf(name) > newest.configEpochOf(name))) {
                newest = sentinel;
            }
        }
        return newest == null ? null : newest.masterOrNull(name);
    }

    /** Returns the current master for each name, or the initial master if no sentinel is running. */
    @Override
    List<ClusterNode> mastersForProxies() {
        return query(() -> names.stream().map(this::reportedOrInitialMaster).toList());
    }

    private ClusterNode reportedOrInitialMaster(String name) {
        ClusterNode reported = reportedMasterOrNull(name);
        return reported == null ? nodes().get(names.indexOf(name)) : reported;
    }

    /** Returns the reported master only if it is running and has the master role. */
    @Override
    @Nullable
    ClusterNode masterOrNull(String key) {
        ClusterNode reported = reportedMasterOrNull(key);
        return reported != null && reported.isRunning() && reported.isMaster() ? reported : null;
    }

    @Override
    @Nullable
    ClusterNode masterOfSlotOrNull(int slot) {
        return masterOrNull(names.get(0));
    }

    @Override
    void requireSlotIdentifiesMaster(int slot) {
        if (names.size() > 1) {
            throw new ClusterjarException("The master of slot " + slot + " is ambiguous: the sentinels monitor " + names
                    + ". Use masterOf(name)");
        }
    }

    @Override
    boolean isReady() {
        return replicated() && sentinels.stream().allMatch(sentinel -> sentinel.isStable(names));
    }

    /**
     * Clients skip a replica with {@code master-link-status err}, so sentinels must not report that after the start.
     */
    @Override
    void propagateTopology() {
        query(() -> {
            sentinels.stream()
                    .filter(SentinelNode::isRunning)
                    .map(sentinel -> sentinel.managedNode().sentinel().stateMachine())
                    .forEach(stateMachine -> stateMachine.masters().stream()
                            .filter(master -> names.contains(master.name()))
                            .forEach(stateMachine::onReplicasInSync));
            return null;
        });
    }

    /** Requires that the sentinels agree on each master, suspect no running node, and that replicas are in sync. */
    @Override
    boolean converged() {
        for (String name : names) {
            ClusterNode master = masterOrNull(name);
            if (master == null) {
                return false;
            }
            for (SentinelNode sentinel : sentinels) {
                if (sentinel.isRunning() && (sentinel.masterOrNull(name) != master || sentinel.isFailingOver(name))) {
                    return false;
                }
            }
        }
        return nodes().stream().filter(ClusterNode::isRunning).noneMatch(this::isUnconverged) && replicated();
    }

    /** Returns true if a node is suspected, or is neither a reported master nor the replica of one. */
    private boolean isUnconverged(ClusterNode node) {
        boolean isReportedMaster = names.stream().anyMatch(name -> masterOrNull(name) == node);
        boolean replicatesReportedMaster = node.master()
                .filter(master -> names.stream().anyMatch(name -> masterOrNull(name) == master))
                .isPresent();
        return !isReportedMaster && !replicatesReportedMaster
                || sentinels.stream().anyMatch(sentinel -> sentinel.isRunning() && sentinel.suspects(node));
    }
}
