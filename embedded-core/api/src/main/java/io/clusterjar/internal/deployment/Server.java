package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.NodeClock;
import io.clusterjar.NodeState;
import io.clusterjar.RedisErrorException;
import io.clusterjar.ServerVersion;
import io.clusterjar.SlotRange;
import io.clusterjar.engine.client.JavaReplyDecoder;
import io.clusterjar.engine.client.RequestArgs;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.KnownModule;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.module.ModuleSet;
import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.launch.InProcessConnections;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.process.PeerCommands;
import io.clusterjar.internal.settings.Versions;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A Redis node, sentinel or proxy of a {@link Deployment}. The object remains the same across restarts and resets.
 *
 * <p>Thread-safe: unlike those of {@link ManagedNode}, its methods enter a safepoint themselves, register the faults
 * that they cause and throw the API's exceptions. The API's node handles document the methods of the same names.
 */
public final class Server {
    private static final Duration SHARDS_TIMEOUT = Duration.ofSeconds(60);

    private final Deployment deployment;
    private final ManagedNode managedNode;

    Server(Deployment deployment, ManagedNode managedNode) {
        this.deployment = deployment;
        this.managedNode = managedNode;
    }

    public Deployment deployment() {
        return deployment;
    }

    public ManagedNode managedNode() {
        return managedNode;
    }

    public String name() {
        return managedNode.name();
    }

    public boolean isRedisNode() {
        return !isSentinel() && !isProxy();
    }

    public boolean isSentinel() {
        return managedNode.kind() == NodeDefinition.Kind.SENTINEL;
    }

    public boolean isProxy() {
        return managedNode.kind() == NodeDefinition.Kind.PROXY;
    }

    /** Returns this sentinel's view of its masters. */
    public SentinelView sentinel() {
        return new SentinelView(this);
    }

    public NodeClock clock() {
        return new DefaultNodeClock(this);
    }

    /** Returns the address that clients connect to, with a wildcard replaced by the loopback address. */
    public Address clientAddress() {
        Address bound = managedNode.address();
        return bound.isWildcard() ? bound.connectable() : bound;
    }

    /** Returns the host that the node announces if it listens there, or else the host that it is bound to. */
    public String announcedHost() {
        return managedNode.addresses().announced().host();
    }

    public String address() {
        return clientAddress().toString();
    }

    // ---- the process

    public NodeState state() {
        return switch (managedNode.state()) {
            case RUNNING -> managedNode.isAsleep() ? NodeState.PAUSED : NodeState.RUNNING;
            case PAUSED -> NodeState.PAUSED;
            case DOWN -> NodeState.DOWN;
        };
    }

    /** Returns the state for messages, distinguishing a sleep from a pause. */
    public String stateText() {
        return managedNode.isAsleep() ? "asleep" : state().name().toLowerCase(Locale.ROOT);
    }

    public boolean isRunning() {
        return state() == NodeState.RUNNING;
    }

    /** Returns true if the server is down and no active crash fault stopped it. */
    public boolean isDownWithoutFault() {
        return state() == NodeState.DOWN && deployment.faultRegistry().find(ActiveFault.Kind.CRASH, this) == null;
    }

    /**
     * Returns true if the server is running and no lasting network cut separates it from a client.
     *
     * @param view the name of the client's view, or null for a client that uses the server's own address
     */
    public boolean isReachableFrom(@Nullable String view) {
        String endpoint = view == null ? ViewPorts.DEFAULT_ENDPOINT : ViewPorts.endpoint(view);
        VirtualNetwork network = deployment.launcher().runtime().network();
        return isRunning()
                && !network.isCutUntilHealed(new LinkId(endpoint, name(), StreamPlane.CLIENT))
                && !network.isCutUntilHealed(new LinkId(name(), endpoint, StreamPlane.CLIENT));
    }

    public ServerVersion version() {
        requireVersioned("version()");
        return deployment.usesRedisServer()
                ? Versions.ofInfo(name(), String.valueOf(execute("INFO", "server")))
                : Versions.of(managedNode.profile());
    }

    private void requireVersioned(String operation) {
        if (isProxy()) {
            throw new UnsupportedOperationException(
                    operation + ": " + name() + " is a proxy and has no server version");
        }
    }

    public Fault crash(CrashMode mode) {
        return deployment.nodeController().crash(this, mode);
    }

    public void restart() {
        deployment.nodeController().restart(this, false);
    }

    public void restartAs(ServerVersion version) {
        requireVersioned("restartAs(..)");
        deployment.nodeController().restartAs(this, Versions.profileOf(version));
    }

    // ---- commands

    public @Nullable Object execute(String... words) {
        RequestArgs.check("words", words);
        if (mayRunOnAllShards(words[0])) {
            return executeOverConnection(words);
        }
        if (PeerCommands.waitsForPeer(managedNode, words)) {
            return decode(() -> PeerCommands.execute(deployment.launcher(), managedNode, words));
        }
        return decode(() -> deployment.launcher().lifecycle().execute(managedNode, words));
    }

    /** Returns true for a module's keyless command in a cluster, which waits for the other shards. */
    private boolean mayRunOnAllShards(String command) {
        ServerConfig config = managedNode.definition().config();
        return config.hasModules()
                && config.flag(ConfigKey.CLUSTER_ENABLED)
                && KnownModule.ofCommand(command) != null
                && ModuleSet.of(config).specs().stream()
                        .anyMatch(spec -> spec.name().equalsIgnoreCase(command) && !spec.hasKeys());
    }

    private @Nullable Object executeOverConnection(String... words) {
        deployment.checkOpen();
        try (InProcessConnections connection = InProcessConnections.administrative(deployment.launcher())) {
            RespValue reply =
                    InternalCalls.call(() -> connection.call(managedNode, SHARDS_TIMEOUT, RequestArgs.utf8(words)));
            return JavaReplyDecoder.of(reply, RedisErrorException::new);
        }
    }

    /** Like {@link #execute}, but under the command's original name, even if it was renamed or disabled. */
    public @Nullable Object administer(String... args) {
        RequestArgs.check("args", args);
        return decode(() -> deployment.launcher().lifecycle().administer(managedNode, args));
    }

    private @Nullable Object decode(Supplier<byte[]> command) {
        deployment.checkOpen();
        return JavaReplyDecoder.decode(InternalCalls.call(command), RedisErrorException::new);
    }

    // ---- the state of a Redis node

    /** Returns the status, or the last status if the node is down. */
    public NodeStatus status() {
        return deployment.queryEvenIfClosed(new Supplier<>() {
            @Override
            public NodeStatus get() {
                return managedNode.status();
            }
        });
    }

    public String id() {
        return status().id();
    }

    public boolean isMaster() {
        return status().master();
    }

    public Optional<Server> master() {
        return masterIn(status());
    }

    /** Returns the node at which this node's chain of replication starts. That is this node if it is a master. */
    public Server topOfChain() {
        Server top = this;
        for (int hops = deployment.nodes().size(); hops > 0 && !top.isMaster(); hops--) { // replicas can form a cycle
            top = top.master().orElse(top);
        }
        return top;
    }

    private Optional<Server> masterIn(NodeStatus status) {
        Optional<Address> address = status.masterAddress();
        return address.isPresent() ? deployment.serverRegistry().nodeAt(address.get()) : Optional.empty();
    }

    public boolean isLinkedTo(Server master) {
        NodeStatus status = status();
        return state() != NodeState.DOWN
                && !status.master()
                && status.linkUp()
                && masterIn(status).orElse(null) == master;
    }

    public long replicationOffset() {
        return status().offset();
    }

    /** Returns the counts for {@code min-replicas-to-write}. Only a running master requires replicas. */
    public GoodReplicas goodReplicas() {
        return deployment.queryEvenIfClosed(() -> isRunning() && isRedisNode() && isMaster()
                ? managedNode.dataNode().goodReplicas()
                : GoodReplicas.NOT_REQUIRED);
    }

    public String replicationId() {
        return deployment.queryEvenIfClosed(managedNode::replicationId);
    }

    public long keyCount() {
        return status().keys();
    }

    public long configEpoch() {
        return status().configEpoch();
    }

    public List<SlotRange> slots() {
        return status().slots().stream().map(SlotRange::parse).toList();
    }

    public boolean owns(int slot) {
        return deployment.queryEvenIfClosed(() -> isRunning() && managedNode.owns(slot));
    }

    public boolean isClusterOk() {
        return deployment.queryEvenIfClosed(
                () -> state() != NodeState.DOWN && !managedNode.isLoading() && status().clusterOk());
    }

    public boolean seesFailed(Server other) {
        return deployment.queryEvenIfClosed(() -> status().failed().contains(managedNode.addressOf(other.managedNode)));
    }

    public boolean suspects(Server other) {
        return deployment.queryEvenIfClosed(
                () -> status().suspected().contains(managedNode.addressOf(other.managedNode)) || seesFailed(other));
    }

    /** Returns true if this running cluster node knows the node with the given ID. */
    public boolean knows(String id) {
        return deployment.query(() -> inspector().knowsNode(id));
    }

    /** Returns the inspector of a running embedded node. Use it only at a safepoint. */
    public NodeInspector inspector() {
        return managedNode.redisNode().inspector();
    }

    @Override
    public String toString() {
        return name() + " (" + address() + ")";
    }
}
