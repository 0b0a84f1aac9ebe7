package io.clusterjar.engine.node;

import io.clusterjar.engine.client.InProcessStream;
import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.ClusterPlan;
import io.clusterjar.engine.cluster.ClusterTrace;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.intercept.JournalRecord;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.recording.NodeRecorder;
import io.clusterjar.engine.site.election.Admission;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One Redis node, assembled from the engine, persistence, replication and, in cluster mode, the cluster agent. It is a
 * state machine without threads, and its host calls {@link #endIteration()} after each batch of callbacks. Use it only
 * on the node's thread or at a safepoint.
 */
public final class RedisNode implements RedisInstance {
    private final NodeParts parts;
    private final NodeView view;
    private @Nullable StartupLoader startupLoader;
    /** Null unless requests are recorded. */
    private @Nullable RecordingHost recording;

    private boolean started;

    /**
     * Creates a node that listens but does not replicate or gossip until {@link #start()}.
     *
     * @param config the configuration; its client port is set to the bound port
     * @param address the client address; port 0 selects a free port
     * @param trace receives cluster events and log lines
     * @throws java.io.UncheckedIOException if a port is in use
     */
    public RedisNode(
            NodePorts ports, ServerConfig config, Address address, ClusterTrace trace, ProcessControl process) {
        parts = new NodeParts(ports, config, address, trace, process);
        view = new NodeView(parts);
    }

    // ---- lifecycle

    /**
     * Continues loading the persisted data.
     *
     * @throws io.clusterjar.engine.persistence.rdb.CorruptRdbException if the RDB is corrupt; the file is left
     *     unchanged
     * @throws io.clusterjar.engine.persistence.aof.CorruptAofException if the AOF is corrupt; the files are left
     *     unchanged
     */
    @Override
    public boolean load() {
        return startupLoader().load();
    }

    @Override
    public long loadDelayMs() {
        return startupLoader == null ? 0 : startupLoader.delayMs();
    }

    private StartupLoader startupLoader() {
        StartupLoader loader = startupLoader;
        if (loader == null) {
            loader = new StartupLoader(
                    parts.engine.env(),
                    parts.loading,
                    parts.saving,
                    parts.aof,
                    parts.checkpoints,
                    !view.isMaster(),
                    new Consumer<String>() {
                        @Override
                        public void accept(String line) {
                            parts.trace.log(line);
                        }
                    });
            startupLoader = loader;
        }
        return loader;
    }

    /** Finishes loading, with the exceptions of {@link #load}, then starts replication and gossip. */
    @Override
    public void start() {
        StartupLoader loaded = startupLoader();
        loaded.finish();
        if (parts.admission == null) {
            completeStart(loaded);
        } else {
            parts.admission.whenAdmitted(() -> completeStart(loaded));
        }
    }

    /** Returns the admission of a node of an edge site. */
    public Admission admission() {
        return Objects.requireNonNull(parts.admission);
    }

    private void completeStart(StartupLoader loaded) {
        startupLoader = null;
        started = true;
        loaded.complete();
        if (parts.config.edge().protectsData() && parts.aof.isEnabled() && parts.aof.canShutDown()) {
            DamageCheck.markAof(parts.disk, parts.trace);
        }
        parts.saving.start();
        parts.replication.start();
        parts.replication.restore(loaded.replicationInfo(), loaded.expiredKeys(), !view.isMaster());
        if (recording != null) {
            recording.onStarted(loaded.origin(), loaded.replicationInfo(), view.isMaster());
        }
        if (parts.checkpoints != null) {
            parts.checkpoints.start();
        }
        if (parts.cluster != null) {
            parts.cluster.stateMachine().membership().refreshAnnouncement();
            parts.cluster.start();
        }
        parts.replication.finishReset();
    }

    /** Sends the replication stream, then the replies. */
    @Override
    public void endIteration() {
        if (parts.cluster != null && started) {
            parts.cluster.endIteration();
        }
        parts.engine.endIteration();
        if (recording != null) {
            recording.endIteration();
        }
    }

    @Override
    public void prepareShutdown() {
        if (parts.engine.execution().isSuspended()) {
            parts.scripts.finish();
            parts.engine.endIteration();
        }
        if (!parts.engine
                .execution()
                .isSuspended()) { // otherwise the last save is consistent and the current data is not
            parts.shutdown.saveAsOnSigterm();
            if (parts.checkpoints == null) { // a final checkpoint would already contain all data
                parts.aof.writeFirstBase();
            }
        }
        parts.aof.flushAndSync(parts.replication.rdbInfo());
    }

    /**
     * Handles SIGTERM or SIGINT like {@code SHUTDOWN}, with the flags in {@code shutdown-on-sigterm} or
     * {@code shutdown-on-sigint}.
     *
     * @return false if the data could not be saved and the node keeps running
     */
    public boolean onSignal(boolean interrupt) {
        return parts.shutdown.onSignal(interrupt ? ConfigKey.SHUTDOWN_ON_SIGINT : ConfigKey.SHUTDOWN_ON_SIGTERM);
    }

    @Override
    public void finishShutdown() {
        if (recording != null) {
            recording.onShutdown();
        }
        if (parts.checkpoints != null) {
            parts.checkpoints.shutdown();
        }
    }

    @Override
    public void close() {
        stopLoading();
        parts.close();
    }

    @Override
    public void onTerminated() {
        if (recording != null) {
            recording.onTerminated(parts.aof.isEnabled() && parts.aof.canShutDown());
        }
    }

    private void stopLoading() {
        StartupLoader ended = startupLoader;
        if (ended != null) {
            startupLoader = null;
            ended.close();
            parts.loading.setStartupLoad(null);
        }
    }

    // ---- external operations

    /**
     * Resets the data, replication state, role and cluster state, and restores the {@code initial} configuration. The
     * node ID and client connections are kept. {@link #applyPlan} and {@link #start()} may follow.
     */
    @Override
    public void reset(ServerConfig initial) {
        boolean paused = parts.engine.execution().pauses().isActive();
        if (parts.cluster != null) {
            parts.cluster.leave();
        }
        stopLoading();
        started = false;
        parts.shutdown.abortIfPending();
        if (paused) {
            parts.engine.execution().pauses().endAll();
            parts.engine.endIteration(); // run paused writes now, so that they do not survive the reset
        }
        parts.reset(initial);
    }

    @Override
    public void releaseMovedPorts() {
        parts.listeners.releaseMovedPorts();
    }

    /** Returns how often the node has disconnected or paused clients, or unblocked one by deleting its stream. */
    public long disruptedClients() {
        return parts.engine.connections().disconnectedClients()
                + parts.engine.execution().pauses().clientPauses()
                + parts.engine.blockedClients().readersOfDeletedKeys();
    }

    /** Becomes member {@code index} of a new cluster. Call this before {@link #start()}. */
    public void applyPlan(ClusterPlan plan, int index) {
        cluster().applyPlan(plan, index);
        if (plan.hasReplicas(index)) {
            parts.replication.simulatePing();
        }
    }

    /** Makes the offset non-zero, so that clients see the first replica without waiting ten seconds for a ping. */
    public void expectReplica() {
        parts.replication.ensureNonZeroOffset();
    }

    @Override
    public void replicateFrom(Address master) {
        parts.replication.replicateFrom(master);
    }

    @Override
    public InProcessStream connectLocally() {
        return new InProcessStream(address(), parts.listeners.acceptor());
    }

    /** Opens an in-JVM connection that is exempt from ACL rules and from {@code rename-command}. */
    public InProcessStream connectAsAdministrator() {
        return new InProcessStream(address(), parts.listeners.acceptor(), true);
    }

    @Override
    public List<CommandSpec> commands() {
        return parts.engine.commands().specs();
    }

    /** Enables request faults and the journal for client connections. */
    public void intercept(RequestRules rules) {
        parts.engine.dispatcher().setRequestRules(rules, new Function<Connection, String>() {
            @Override
            public String apply(Connection client) {
                return parts.commands.libraryOf(client);
            }
        });
    }

    /** Starts recording client requests and the history of the data. */
    public void record(NodeRecorder recorder) {
        recording = new RecordingHost(parts.engine, parts.replication, parts.cluster, recorder);
        if (started) {
            recording.join();
        }
    }

    /** Returns the intercepted requests that have no reply yet. */
    public List<JournalRecord> pendingRequests() {
        return parts.engine.dispatcher().blockedRequests();
    }

    @Override
    public byte[] execute(Args args) {
        parts.scripts.drain();
        return parts.engine.inProcessCalls().execute(0, args);
    }

    @Override
    public byte[] executeAsAdmin(Args args) {
        parts.scripts.drain();
        byte[] reply = parts.engine.inProcessCalls().executeAsAdmin(args);
        if (recording != null) {
            recording.noteOpenSlots();
        }
        return reply;
    }

    /** Records the slots that a batch of administrative commands has moved, if requests are recorded. */
    public void recordSlotChanges() {
        if (recording != null) {
            recording.recordSlotChanges();
        }
    }

    @Override
    public boolean canRecoverFrom(OutOfMemoryError error) {
        return parts.engine.inProcessCalls().tryRecover(error);
    }

    @Override
    public void whenReady(Runnable action) {
        if (parts.scripts.isDeferringClients()) {
            parts.engine
                    .nestedCalls()
                    .runOnRetry(() -> whenReady(action)); // check again: the retry may be due to the end of a pause
        } else {
            action.run();
        }
    }

    @Override
    public @Nullable BooleanSupplier durabilityCondition(boolean now) {
        if (now) {
            parts.aof.ensureDurable();
            return null;
        }
        return parts.aof.durabilityCondition();
    }

    /** Runs an internal command without permission or state checks. */
    public void executeInternal(Args args) {
        parts.engine.inProcessCalls().executeInternal(0, args);
    }

    // ---- status

    @Override
    public Address address() {
        return parts.listeners.address();
    }

    /** Returns the role, epochs and slots in this node's own view. */
    public NodeView view() {
        return view;
    }

    /**
     * Returns the cluster agent.
     *
     * @throws IllegalStateException if cluster mode is off
     */
    public ClusterAgent cluster() {
        ClusterAgent agent = parts.cluster;
        if (agent == null) {
            throw new IllegalStateException("cluster mode is off");
        }
        return agent;
    }

    public LoadControl loadControl() {
        return new LoadControl(parts.config, parts.loading, parts.replication, parts.checkpoints != null);
    }

    public NodeData data() {
        return new NodeData(parts.engine, parts.snapshotWriter, parts.scripts, parts.cluster);
    }

    /** Begins to replace the data. Call this before {@link #start()}. */
    public DataImport beginImport() {
        return new DataImport(parts.engine, startupLoader(), parts.replication, parts.saving, parts.aof);
    }

    public NodeInspector inspector() {
        return new NodeInspector(
                parts.engine.env(),
                parts.engine.dataset(),
                parts.engine.access(),
                parts.engine.commands(),
                parts.replication,
                parts.cluster);
    }

    @Override
    public void broadcastPong() {
        if (parts.cluster != null) {
            parts.cluster.broadcastPong();
        }
    }

    @Override
    public boolean listensAt(Address candidate) {
        return view.listensAt(candidate);
    }

    @Override
    public NodeStatus status() {
        return view.status();
    }

    @Override
    public GoodReplicas goodReplicas() {
        return parts.replication.goodReplicas();
    }

    @Override
    public String replicationId() {
        return view.replicationId();
    }

    @Override
    public boolean owns(int slot) {
        return view.owns(slot);
    }

    @Override
    public Optional<Address> ownerOf(int slot) {
        return view.ownerOf(slot);
    }

    @Override
    public boolean hasOpenSlots() {
        return view.hasOpenSlots();
    }

    @Override
    public boolean listsAllReplicas() {
        return view.listsAllReplicas();
    }

    @Override
    public long slotMapDigest() {
        return view.slotMapDigest();
    }
}
