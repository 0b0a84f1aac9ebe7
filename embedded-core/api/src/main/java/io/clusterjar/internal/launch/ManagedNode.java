package io.clusterjar.internal.launch;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.CommandRename;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.node.ClientListeners;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.ProcessExit;
import io.clusterjar.engine.node.RedisInstance;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.sentinel.SentinelServer;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.launch.DeploymentRecord.SavedRole;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.disk.FaultyDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node of a deployment. Its name, address, disk and clock persist across restarts, while each incarnation has a new
 * server instance and host. Changed only at safepoints.
 */
public final class ManagedNode {
    /** Returns true if {@code target} is one of this node's addresses. A node may have both a TLS and a plain port. */
    public boolean isAt(@Nullable Address target) {
        RedisInstance current = redisInstance;
        Address connectable = target == null ? null : target.connectable();
        if (connectable == null) {
            return false;
        }
        if (connectable.equals(address.connectable())) {
            return true;
        }
        return current != null
                ? current.listensAt(connectable)
                : connectable.port() == address.port()
                        && ClientListeners.isBoundTo(this.definition.config(), address, connectable.host());
    }

    /** The state of the node's process. */
    public enum State {
        RUNNING,
        PAUSED,
        DOWN
    }

    /** The index of a server outside the roster, such as a proxy. */
    static final int NO_INDEX = -1;

    private final int index;
    private final NodeDefinition initialDefinition;
    /** The initial definition, or a copy for another server version. */
    private volatile NodeDefinition definition;
    /** Null until a request has failed. */
    private @Nullable FailedRequestLog failedRequests;

    private final FaultyDisk disk;
    /** The address for the next start. A chosen port is kept. */
    private Address startAddress;

    private volatile Address address;
    /** The addresses that the node has left since the last reset. */
    private volatile List<Address> formerAddresses = List.of();
    /** True while a test keeps the node loading. Applies to every incarnation. */
    private volatile boolean loadHeld;
    /** An RDB file that only carries the data across one restart, or null. */
    private @Nullable String temporaryRdb;

    private volatile State state = State.DOWN;
    /** The number of incarnations so far. */
    private int incarnations;
    /** True once the current incarnation has loaded its data and started. */
    private boolean started;

    private @Nullable NodeHost host;
    private @Nullable ServerInstance instance;
    /** The instance, if it is a data node. */
    private @Nullable RedisInstance redisInstance;

    private StateMonitor monitor = StateMonitor.NONE;
    private NodeStatus lastStatus = NodeStatus.NONE;
    private String lastShardId = "";
    private @Nullable Throwable failure;
    private @Nullable ProcessExit lastExit;
    /** In-process connections, including some that have closed. */
    private final List<InProcessStream> localStreams = new ArrayList<>();

    private final MachineClock clock = new MachineClock();
    private volatile @Nullable Address initialMaster;
    /** Runs for each restarted instance before it starts. */
    private Consumer<ServerInstance> restartAction = current -> {};

    private @Nullable SavedRole savedRole;

    ManagedNode(int index, NodeDefinition definition, Disk disk) {
        this.index = index;
        this.initialDefinition = definition;
        this.definition = definition;
        this.disk = new FaultyDisk(disk);
        this.startAddress = definition.address();
        this.address = startAddress;
    }

    /** Returns the zero-based index in the deployment. */
    public int index() {
        return index;
    }

    public String name() {
        return definition.name();
    }

    public NodeDefinition.Kind kind() {
        return definition.kind();
    }

    /** Returns the profile of the current incarnation, or of the next one if the node is down. */
    public ServerProfile profile() {
        return definition.config().profile();
    }

    /** Throws {@link IllegalArgumentException} if the profile lacks one of this node's parameters or values. */
    public void checkProfile(ServerProfile profile) {
        var unused = convertedTo(profile);
    }

    /** Sets the profile of the next incarnation. The node must be down. */
    public void setProfile(ServerProfile profile) {
        definition = profile == initialProfile() ? initialDefinition : convertedTo(profile);
    }

    /** Like {@link #setProfile}, for a node that keeps the files of its current profile. */
    public void changeProfile(ServerProfile profile) {
        if (profile != profile()) {
            definition = convertedTo(profile);
        }
    }

    private NodeDefinition convertedTo(ServerProfile profile) {
        try {
            return initialDefinition.with(initialDefinition.config().withProfile(profile));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "version=" + profile.id() + " does not accept the configuration of " + name() + ": "
                            + e.getMessage(),
                    e);
        }
    }

    ServerProfile initialProfile() {
        return initialDefinition.config().profile();
    }

    /** Returns the latest requests that failed with {@code ERR}, by the version that rejected them. */
    public Map<ServerProfile, List<List<String>>> failedRequests() {
        collectFailedRequests();
        return failedRequests == null ? Map.of() : failedRequests.all();
    }

    private void collectFailedRequests() {
        if (redisInstance instanceof RedisNode embedded
                && !embedded.inspector().failedRequests().isEmpty()) {
            if (failedRequests == null) {
                failedRequests = new FailedRequestLog();
            }
            failedRequests.collect(embedded);
        }
    }

    void clearFailedRequests() {
        failedRequests = null;
        if (redisInstance instanceof RedisNode embedded) {
            embedded.inspector().clearFailedRequests();
        }
    }

    /** Returns the address that clients connect to. */
    public Address address() {
        return address;
    }

    public State state() {
        return state;
    }

    /** Returns true if the node is running but blocked in {@code DEBUG SLEEP} or on a slow disk. */
    public boolean isAsleep() {
        if (state != State.RUNNING) {
            return false;
        }
        NodeHost current = host;
        return current != null && current.isAsleep();
    }

    /** Returns the role last saved in the deployment's files, or null. Used by the thread that runs the node. */
    @Nullable
    SavedRole savedRole() {
        return savedRole;
    }

    void setSavedRole(SavedRole role) {
        savedRole = role;
    }

    void deleteFiles() {
        disk.list().forEach(disk::delete);
    }

    FaultyDisk disk() {
        return disk;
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

    /** Sets the address of the next start. The node must be down. Port 0 selects a free port. */
    public void moveTo(Address next) {
        if (!wasAt(address)) {
            formerAddresses = Stream.concat(formerAddresses.stream(), Stream.of(address.connectable()))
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

    /** Returns the address under which this node knows {@code peer}, which may have moved since. */
    public Address addressOf(ManagedNode peer) {
        Address known = !peer.formerAddresses.isEmpty() && redisInstance instanceof RedisNode embedded
                ? embedded.addressOfPeer(peer.status().id())
                : null;
        return known == null ? peer.address : peer.address.withPort(known.port());
    }

    /** Returns true if this node, with the given status, suspects {@code peer} or knows it under an old address. */
    public boolean doubts(ManagedNode peer, NodeStatus status) {
        return status.suspected().contains(peer.address)
                || status.failed().contains(peer.address)
                || !addressOf(peer).equals(peer.address);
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
        Address now = instance == null ? address : instance.address();
        boolean moved = !now.equals(address);
        address = now;
        return moved;
    }

    public NodeDefinition definition() {
        return definition;
    }

    /** Returns the running instance, or throws if the node is down. */
    public ServerInstance instance() {
        return requireUp(instance);
    }

    /** Returns the name under which clients call a command, or the original name if the command is disabled. */
    public byte[] clientNameOf(String command) {
        String name = CommandRename.nameOf(command, definition.config().commandRenames());
        return Bytes.latin1(name.isEmpty() ? command : name);
    }

    /** Returns a parameter's value at start-up, in configuration file syntax. */
    public String initialParameter(String parameter) {
        return definition.config().decodedText(parameter);
    }

    /**
     * Makes this and later incarnations replicate from {@code master}, like {@code replicaof} in redis.conf. With null,
     * they start as masters.
     */
    public void replicateFrom(@Nullable Address master) {
        initialMaster = master;
        applyInitialRole();
    }

    public boolean startsAsMaster() {
        return initialMaster == null;
    }

    /** Sets the master for later incarnations only. */
    public void setInitialMaster(@Nullable Address master) {
        initialMaster = master;
    }

    /** Sets an action that runs for each restarted instance before it starts. */
    void setRestartAction(Consumer<ServerInstance> action) {
        restartAction = action;
    }

    void applyInitialRole() {
        restartAction.accept(instance());
        Address master = initialMaster;
        if (master != null) {
            requireUp(redisInstance).replicateFrom(master);
        }
    }

    /**
     * Returns the embedded Redis node.
     *
     * @throws IllegalStateException if the node is down or is an external process
     */
    public RedisNode redisNode() {
        if (requireUp(redisInstance) instanceof RedisNode embedded) {
            return embedded;
        }
        throw new IllegalStateException(name() + " is an external process. This needs engine EMBEDDED");
    }

    /** Returns the sentinel, or throws if this node is down or is not one. */
    public SentinelServer sentinel() {
        return instance() instanceof SentinelServer sentinel ? sentinel : noSentinel();
    }

    private SentinelServer noSentinel() {
        throw new IllegalStateException(name() + " is not a sentinel");
    }

    /** Runs an in-process command and returns the RESP2 reply. */
    byte[] execute(Args args) {
        return kind() == NodeDefinition.Kind.SENTINEL
                ? sentinel().execute(args)
                : requireUp(redisInstance).execute(args);
    }

    /** See {@link RedisInstance#executeAsAdmin}. */
    byte[] administer(Args args) {
        return requireUp(redisInstance).executeAsAdmin(args);
    }

    /** See {@link io.clusterjar.engine.node.ServerInstance#canRecoverFrom}. */
    boolean survives(OutOfMemoryError error) {
        return instance == null || instance.canRecoverFrom(error);
    }

    /** Ends the instance's iteration. An error fails the node, as it would on its loop. */
    void endIteration() {
        NodeHost current = host();
        try {
            instance().endIteration();
        } catch (RuntimeException | Error e) {
            current.fail(e);
            throw e;
        }
    }

    /** See {@link io.clusterjar.engine.node.RedisInstance#whenReady}. */
    void runInIteration(Runnable call) {
        if (kind() == NodeDefinition.Kind.SENTINEL) {
            call.run();
        } else {
            requireUp(redisInstance).whenReady(call);
        }
    }

    /** See {@link io.clusterjar.engine.node.RedisInstance#durabilityCondition}. */
    @Nullable
    BooleanSupplier promise(boolean now) {
        return kind() == NodeDefinition.Kind.SENTINEL
                ? null
                : requireUp(redisInstance).durabilityCondition(now);
    }

    /** Returns the instance's command table. See {@link RedisInstance#commands}. */
    public List<CommandSpec> commands() {
        if (kind() == NodeDefinition.Kind.SENTINEL) {
            return sentinel().commands();
        }
        return requireUp(redisInstance).commands();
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
        instance().start();
        started = true;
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
        return !isDown() && !started;
    }

    boolean hasStarted() {
        return started;
    }

    /** Opens an in-process connection, which closes when the node dies. */
    InProcessStream connectLocally(boolean administrative) {
        localStreams.removeIf(stream -> !stream.isOpen());
        InProcessStream stream = administrative
                ? redisNode().connectAsAdministrator()
                : instance().connectLocally();
        localStreams.add(stream);
        return stream;
    }

    /** Installs request faults and journals on an embedded node. */
    void setRequestRules(RequestRules rules) {
        if (redisInstance instanceof RedisNode embedded) {
            embedded.intercept(rules);
        }
    }

    public NodeHost host() {
        return requireUp(host);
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
        host = newHost;
        clock.attach(newHost.clock());
        instance = newInstance;
        redisInstance = newInstance instanceof RedisInstance redis ? redis : null;
        monitor = newMonitor;
        failure = null;
        lastExit = null;
        startAddress = newInstance.address();
        address = startAddress;
        started = false;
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

    /** Runs the instance's clean shutdown steps. */
    void shutDownCleanly() {
        instance().prepareShutdown();
        instance().finishShutdown();
    }

    void onStopped() {
        try {
            if (redisInstance != null) {
                lastStatus = redisInstance.status();
                lastShardId = shardId();
                collectFailedRequests();
            }
        } catch (OutOfMemoryError e) {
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
        if (instance != null) {
            instance.onTerminated();
        }
        localStreams.forEach(InProcessStream::onNodeStopped);
        localStreams.clear();
        instance = null;
        redisInstance = null;
        monitor = StateMonitor.NONE;
        host = null;
        disk.detach();
    }

    void recordState() {
        monitor.recordState();
    }

    /** Makes the node announce its current state to the cluster. */
    void announce() {
        if (redisInstance != null) {
            redisInstance.broadcastPong();
        }
    }

    // ---- queries, called at a safepoint

    /** Returns the node's status, or its last status if it is down. */
    public NodeStatus status() {
        RedisInstance current = redisInstance;
        return current == null ? lastStatus : current.status();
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

    /** Returns true if {@code other} owns {@code slot} in this node's view. */
    public boolean seesAsOwner(int slot, ManagedNode other) {
        return ownerOf(slot).filter(other.address()::equals).isPresent();
    }

    /** Returns true if a slot is importing or migrating. */
    public boolean hasOpenSlots() {
        return redisInstance != null && redisInstance.hasOpenSlots();
    }

    /** Returns true if the node reports every live replica of the cluster to its clients. */
    public boolean listsReplicas() {
        return redisInstance == null || redisInstance.listsAllReplicas();
    }

    /** Returns a digest that is equal for nodes that agree on all slot owners. */
    public long slotMapDigest() {
        return redisInstance == null ? 0 : redisInstance.slotMapDigest();
    }
}
