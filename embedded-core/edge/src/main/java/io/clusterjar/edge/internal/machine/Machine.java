package io.clusterjar.edge.internal.machine;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.JmxBeans;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.os.NameResolver;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one machine and the subsystems that work on them. In production a machine owns its deployment. In a
 * test, several machines share one, so subsystems must use {@link #nodes()} and never all nodes of the deployment.
 * Thread-safe.
 */
public final class Machine implements AutoCloseable {
    private final MachineSettings settings;
    private final RedisDeployment handle;
    private final List<ClusterNode> nodeHandles;
    private final List<Server> nodes;
    private final Deque<AutoCloseable> subsystems = new ConcurrentLinkedDeque<>();
    private final Object closeLock = new Object();
    private final boolean ownsDeployment;
    private final Monitor monitor;
    private final AtomicLong lostEvents = new AtomicLong();
    private volatile boolean closed;
    private volatile @Nullable NodeSupervisor supervisor;
    private volatile @Nullable Thread shutdownHook;

    /** Creates a machine from running nodes of a shared deployment. {@link #close()} leaves the nodes running. */
    public Machine(MachineSettings settings, RedisDeployment handle, List<ClusterNode> nodeHandles) {
        this(settings, handle, nodeHandles, false);
    }

    private Machine(
            MachineSettings settings, RedisDeployment handle, List<ClusterNode> nodeHandles, boolean ownsDeployment) {
        this.ownsDeployment = ownsDeployment;
        this.settings = settings;
        this.handle = handle;
        this.nodeHandles = List.copyOf(nodeHandles);
        List<Server> servers = new ArrayList<>();
        for (ClusterNode node : nodeHandles) {
            servers.add(Handles.server(node));
        }
        nodes = List.copyOf(servers);
        monitor = closeLater(new Monitor(settings.name(), settings.listeners(), ownsDeployment));
    }

    /** Starts deriving events, health and meters from the nodes. */
    public void startMonitoring() {
        DamageReporter.start(this, monitor);
        for (Server node : nodes) {
            deployment()
                    .launcher()
                    .lifecycle()
                    .lostEventsOf(node.name())
                    .setListener((count, cause) -> reportLostEvents(node.name(), count, cause));
        }
        closeLater(monitor.watch(deployment(), nodes));
        if (ownsDeployment) {
            closeLater(
                    JmxBeans.register(monitor, nodes.stream().map(Server::name).toList()));
        }
    }

    /** Logs and counts a loss. The total includes the warnings that the rate limit suppresses. */
    public void reportLostEvents(String node, long count, String cause) {
        monitor.warn(
                EdgeEvent.Type.OUTBOX,
                node,
                cause + " has deleted " + count + " undelivered events. This machine has lost "
                        + lostEvents.addAndGet(count) + " since its start");
    }

    /** Returns the number of queued events that were deleted on this machine without a delivery. */
    public long lostEvents() {
        return lostEvents.get();
    }

    /**
     * Creates a machine from all nodes of a deployment that runs in real time. It restarts nodes that stop. {@link
     * #close()} closes the deployment last.
     */
    public static Machine owning(MachineSettings settings, RedisDeployment handle) {
        Machine machine = new Machine(settings, handle, handle.nodes(), true);
        machine.closeLater(handle);
        try {
            machine.supervisor = machine.closeLater(NodeSupervisor.start(machine));
        } catch (RuntimeException | Error e) {
            machine.closeAfter(e);
            throw e;
        }
        return machine;
    }

    /** Makes the machine close when the JVM exits. If it is exiting already, closes the machine and throws. */
    public void addShutdownHook() {
        try {
            Thread hook = new Thread(this::close, "clusterjar-" + name() + "-shutdown");
            Runtime.getRuntime().addShutdownHook(hook);
            shutdownHook = hook;
        } catch (RuntimeException | Error e) {
            closeAfter(e);
            throw e;
        }
    }

    /**
     * Removes the shutdown hook.
     *
     * @return false if there is none, or if the JVM is already exiting
     */
    public boolean removeShutdownHook() {
        Thread hook = shutdownHook;
        shutdownHook = null;
        try {
            return hook != null && Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException exiting) {
            return false;
        }
    }

    /** Returns the reason why a node is down and has not been restarted yet. Empty in a shared deployment. */
    public Optional<String> stopCause(Server node) {
        NodeSupervisor current = supervisor;
        return current == null ? Optional.empty() : current.stopCause(node);
    }

    @Nullable
    NodeSupervisor supervisor() {
        return supervisor;
    }

    public String name() {
        return settings.name();
    }

    public MachineSettings settings() {
        return settings;
    }

    /** Returns the events, health and meters. Only a machine that owns its deployment logs events and has MBeans. */
    public Monitor monitor() {
        return monitor;
    }

    public Deployment deployment() {
        return Handles.deployment(handle);
    }

    /** Returns the resolver, which closes after the nodes. */
    public NameResolver names() {
        return deployment().launcher().runtime().names();
    }

    /** Returns the public handle of {@link #deployment()}. */
    public RedisDeployment handle() {
        return handle;
    }

    /** Returns this machine's nodes, including those that are down. */
    public List<Server> nodes() {
        return nodes;
    }

    /** Returns the public handles of {@link #nodes()}, in the same order. */
    public List<ClusterNode> nodeHandles() {
        return nodeHandles;
    }

    /** Registers a subsystem. {@link #close()} closes the subsystems in reverse order, while the nodes still run. */
    public <T extends AutoCloseable> T closeLater(T subsystem) {
        subsystems.push(subsystem);
        if (closed) { // the JVM began to exit during the start; the caller's closeAfter(..) closes the subsystem
            throw new DeploymentClosedException(name() + " is closed");
        }
        return subsystem;
    }

    /** Returns true once {@link #close()} has begun. */
    public boolean isClosed() {
        return closed;
    }

    /** Closes every subsystem, even if one fails. A concurrent call waits for the first. */
    @Override
    public void close() {
        synchronized (closeLock) {
            closed = true;
            monitor.setCondition(
                    "closing", Impact.NOT_READY, ReasonCode.SETTLING.because(name() + " is shutting down"));
            ClusterjarException failure = null;
            for (AutoCloseable subsystem = subsystems.poll(); subsystem != null; subsystem = subsystems.poll()) {
                try {
                    subsystem.close();
                } catch (Exception | Error e) { // the nodes close last, and must flush in any case
                    if (failure == null) {
                        failure = new ClusterjarException(name() + " did not close cleanly: " + e.getMessage(), e);
                    } else {
                        failure.addSuppressed(e);
                    }
                }
            }
            removeShutdownHook(); // only now, so that a JVM that exits meanwhile waits for the flush
            if (failure != null) {
                throw failure;
            }
        }
    }

    /** Closes the machine after a failed start, and adds any further failure to the first. */
    public void closeAfter(Throwable failure) {
        try {
            close();
        } catch (ClusterjarException e) {
            failure.addSuppressed(e);
        }
    }

    @Override
    public String toString() {
        return settings.toString();
    }
}
