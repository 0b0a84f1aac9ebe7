package io.clusterjar.internal.launch;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.intercept.FailedRequests;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.node.CommandServer;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.ProcessExit;
import io.clusterjar.engine.node.RedisInstance;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.sentinel.SentinelServer;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.disk.FaultyDisk;
import io.clusterjar.runtime.virtualnet.VirtualAddresses;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node of a deployment. Its name, address, disk and clock persist across restarts, while each incarnation has a new
 * server instance and host (see {@link Incarnation}). Changed only at safepoints.
 */
public final class ManagedNode {

    /** The state of the node's process. */
    public enum State {
        RUNNING,
        PAUSED,
        DOWN
    }

    /** The index of a server outside the roster, such as a proxy. */
    static final int NO_INDEX = -1;

    private final int index;
    private final NodeVersion version;
    private final FailedRequests failedRequests = new FailedRequests();

    private final FaultyDisk disk;
    private final NodeAddresses addresses;
    private final StartRole startRole = new StartRole();
    /** True while a test keeps the node loading. Applies to every incarnation. */
    private volatile boolean loadHeld;
    /** An RDB file that only carries the data across one restart, or null. */
    private @Nullable String temporaryRdb;

    private volatile State state = State.DOWN;
    /** The number of incarnations so far. */
    private int incarnations;

    /** Null while the node is down. */
    private @Nullable Incarnation current;
    /** The instance, if it is a data node. */
    private @Nullable RedisInstance redisInstance;

    private NodeStatus lastStatus = NodeStatus.NONE;
    private String lastShardId = "";
    private @Nullable Throwable failure;
    private @Nullable ProcessExit lastExit;

    private final MachineClock clock = new MachineClock();

    ManagedNode(int index, NodeDefinition definition, Disk disk) {
        this.index = index;
        this.version = new NodeVersion(definition);
        this.disk = new FaultyDisk(disk);
        this.addresses = new NodeAddresses(definition.address());
    }

    /** Returns the zero-based index in the deployment. */
    public int index() {
        return index;
    }

    public String name() {
        return definition().name();
    }

    public NodeDefinition.Kind kind() {
        return definition().kind();
    }

    /** Returns the profile of the current incarnation, or of the next one if the node is down. */
    public ServerProfile profile() {
        return definition().config().profile();
    }

    /** Returns the configuration of an embedded node that is up, or else the one that it starts with. */
    public ServerConfig config() {
        return !isDown() && redisInstance instanceof RedisNode embedded
                ? embedded.inspector().config()
                : definition().config();
    }

    public FailedRequests failedRequests() {
        return failedRequests;
    }

    /** Returns the address that clients connect to. */
    public Address address() {
        return addresses.current();
    }

    public NodeVersion version() {
        return version;
    }

    public NodeAddresses addresses() {
        return addresses;
    }

    /** Returns true if {@code target} is one of this node's addresses. A node may have both a TLS and a plain port. */
    public boolean isAt(@Nullable Address target) {
        RedisInstance redis = redisInstance;
        Address connectable = target == null ? null : target.connectable();
        if (connectable == null) {
            return false;
        }
        String replaced = VirtualAddresses.UNREACHABLE.replaceDefault(connectable.host());
        if (connectable.equals(address().connectable())
                || address().equals(new Address(replaced, connectable.port()))) {
            return true;
        }
        return redis != null
                ? redis.listensAt(connectable)
                : connectable.port() == address().port()
                        && ClientListeners.isBoundTo(definition().config(), address(), connectable.host());
    }

    public StartRole startRole() {
        return startRole;
    }

    public State state() {
        return state;
    }

    /** Returns true if the node is running but blocked in {@code DEBUG SLEEP} or on a slow disk. */
    public boolean isAsleep() {
        Incarnation running = state == State.RUNNING ? current : null;
        return running != null && running.host().isAsleep();
    }

    void deleteFiles() {
        disk.list(definition().config().aofPrefix()).forEach(disk::delete);
    }

    public FaultyDisk disk() {
        return disk;
    }

    /** Returns the address under which this node knows {@code peer}, which may have moved since. */
    public Address addressOf(ManagedNode peer) {
        Address known = peer.addresses.hasMoved() && redisInstance instanceof RedisNode embedded
                ? embedded.view().addressOfPeer(peer.status().id())
                : null;
        if (known == null) {
            return peer.address();
        }
        return peer.addresses.wasAt(known) ? known : peer.address().withPort(known.port());
    }

    /** Sets whether this and later incarnations stay in the loading state once they load data. */
    public void setLoadHeld(boolean held) {
        loadHeld = held;
        if (redisInstance instanceof RedisNode embedded) {
            embedded.loadControl().setHeld(held);
        }
    }

    boolean isLoadHeld() {
        return loadHeld;
    }

    /** Refreshes the address from the instance, and returns true if it has changed. */
    boolean refreshAddress() {
        return current != null && addresses.update(current.instance().address());
    }

    public NodeDefinition definition() {
        return version.definition();
    }

    /** Returns the current incarnation, or throws if the node is down. */
    Incarnation running() {
        return requireUp(current);
    }

    /** Returns the running Redis node of any engine, or throws if there is none. */
    public RedisInstance dataNode() {
        return requireUp(redisInstance);
    }

    /** Returns the running Redis node or sentinel, or throws if there is none. */
    public CommandServer commandServer() {
        return requireUp(instance() instanceof CommandServer server ? server : null);
    }

    /** Returns the running instance, or throws if the node is down. */
    public ServerInstance instance() {
        return running().instance();
    }

    /** Returns a parameter's value at start-up, in configuration file syntax. */
    public String initialParameter(String parameter) {
        return definition().config().decodedText(parameter);
    }

    /**
     * Makes this and later incarnations replicate from {@code master}, like {@code replicaof} in redis.conf. With null,
     * they start as masters.
     */
    public void replicateFrom(@Nullable Address master) {
        startRole.setMaster(master);
        startRole.applyTo(this);
    }

    /**
     * Returns the embedded Redis node.
     *
     * @throws IllegalStateException if the node is down or is an external process
     */
    public RedisNode redisNode() {
        if (dataNode() instanceof RedisNode embedded) {
            return embedded;
        }
        throw new IllegalStateException(name() + " is an external process. This needs engine EMBEDDED");
    }

    /** Returns the sentinel, or throws if this node is down or is not one. */
    public SentinelServer sentinel() {
        if (instance() instanceof SentinelServer sentinel) {
            return sentinel;
        }
        throw new IllegalStateException(name() + " is not a sentinel");
    }

    /** See {@link io.clusterjar.engine.node.ServerInstance#canRecoverFrom}. */
    boolean survives(OutOfMemoryError error) {
        return current == null || current.instance().canRecoverFrom(error);
    }

    /** Returns the failure that has stopped the node, until its next start. */
    public @Nullable Throwable failure() {
        return failure;
    }

    private <T> T requireUp(@Nullable T value) {
        if (value == null) {
            Throwable cause = failure;
            throw cause != null
                    ? new IllegalStateException(name() + " is down after a failure: " + cause, cause)
                    : new IllegalStateException(name()
                            + (isDown() ? " is down" : " is not a data node")
                            + (lastExit == null ? "" : ": it " + lastExit));
        }
        return value;
    }

    /** Starts the instance once it has loaded its data. */
    void start() {
        running().start();
        String loaded = temporaryRdb;
        temporaryRdb = null;
        if (loaded != null && disk.list().contains(loaded)) {
            disk.delete(loaded);
        }
    }

    /**
     * Makes the next clean shutdown keep the data. A node without persistence deletes the file after it has loaded it,
     * because a later crash would otherwise bring back stale keys.
     */
    public void saveOnShutdown() {
        String file = initialParameter(ConfigKey.DBFILENAME.configName());
        if (redisNode().loadControl().saveOnShutdown() && !disk.list().contains(file)) {
            temporaryRdb = file;
        }
    }

    /** Returns whether the server is up but still loads the data that it starts with. */
    public boolean isLoading() {
        return !isDown() && !hasStarted();
    }

    boolean hasStarted() {
        Incarnation latest = current;
        return latest != null && latest.hasStarted();
    }

    /** Opens an in-process connection, which closes when the node dies. */
    InProcessStream connectLocally(boolean administrative) {
        InProcessStream stream = administrative
                ? redisNode().connectAsAdministrator()
                : instance().connectLocally();
        return running().own(stream);
    }

    /** Installs request faults and journals on an embedded node. */
    void setRequestRules(RequestRules rules) {
        if (redisInstance instanceof RedisNode embedded) {
            embedded.intercept(rules);
        }
    }

    public NodeHost host() {
        return running().host();
    }

    public MachineClock clock() {
        return clock;
    }

    /** Returns the number of the current or last incarnation, starting at 1. */
    int incarnation() {
        return incarnations;
    }

    boolean isDown() {
        return state == State.DOWN;
    }

    void onLaunched(NodeHost newHost, ServerInstance newInstance, StateMonitor newMonitor) {
        incarnations++;
        current = new Incarnation(newHost, newInstance, newMonitor);
        clock.attach(newHost.clock());

        redisInstance = newInstance instanceof RedisInstance redis ? redis : null;

        failure = null;
        lastExit = null;
        addresses.onLaunched(newInstance, definition().announcedLocalHost());
        state = State.RUNNING;
        if (loadHeld) {
            setLoadHeld(true);
        }
    }

    void setPaused(boolean paused) {
        if (state != State.DOWN) {
            state = paused ? State.PAUSED : State.RUNNING;
        }
    }

    void onStopped() {
        try {
            if (redisInstance != null) {
                lastStatus = redisInstance.status();
                lastShardId = shardId();
            }
        } catch (OutOfMemoryError _) {
            lastStatus = NodeStatus.NONE; // the node must stop regardless
        } finally {
            markDown();
        }
    }

    /**
     * Marks the node as down first, for the sake of waiters. Then captures its final status if that is still possible.
     */
    void onFailed(Throwable cause) {
        failure = cause;
        RedisInstance dead = redisInstance;
        markDown();
        if (dead instanceof RedisNode) {
            try {
                lastStatus = dead.status();
            } catch (RuntimeException | Error e) {
                if (e != cause) { // the JVM may reuse one OutOfMemoryError instance
                    cause.addSuppressed(e);
                }
            }
        }
    }

    private void markDown() {
        lastExit = exit();
        state = State.DOWN;
        clock.detach();
        if (current != null) {
            current.onTerminated();
        }
        current = null;
        redisInstance = null;

        disk.detach();
    }

    void recordState() {
        if (current != null) {
            current.recordState();
        }
    }

    // ---- queries, called at a safepoint

    /** Returns the node's status, or its last status if it is down. */
    public NodeStatus status() {
        RedisInstance redis = redisInstance;
        return redis == null ? lastStatus : redis.status();
    }

    /** Returns how the node's server process has ended, or null if it is running or the deployment has stopped it. */
    public @Nullable ProcessExit exit() {
        return redisInstance == null ? lastExit : redisInstance.exit();
    }

    /** Returns the current or last shard ID of an embedded cluster node, or else an empty string. */
    public String shardId() {
        return redisInstance instanceof RedisNode embedded
                ? embedded.inspector().shardId()
                : lastShardId;
    }

    /** Returns the replication ID, or an empty string if the node is down. */
    public String replicationId() {
        return redisInstance == null ? "" : redisInstance.replicationId();
    }

    /** Returns a hash of the data, or an empty string if the node is down. */
    public String fingerprint() {
        return redisInstance == null ? "" : redisNode().inspector().fingerprint();
    }

    /** Returns true if the node owns {@code slot} in its own view. */
    public boolean owns(int slot) {
        return redisInstance != null && redisInstance.owns(slot);
    }

    /** Returns the owner of {@code slot} in this node's view. */
    public Optional<Address> ownerOf(int slot) {
        return redisInstance == null ? Optional.empty() : redisInstance.ownerOf(slot);
    }

    /** Returns true if a slot is importing or migrating. */
    public boolean hasOpenSlots() {
        return redisInstance != null && redisInstance.hasOpenSlots();
    }

    /** Returns a digest that is equal for nodes that agree on all slot owners. */
    public long slotMapDigest() {
        return redisInstance == null ? 0 : redisInstance.slotMapDigest();
    }
}
