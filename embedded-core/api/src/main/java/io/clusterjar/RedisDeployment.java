package io.clusterjar;

import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.data.DataExport;
import io.clusterjar.internal.deployment.ClientViews;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.DeploymentHealer;
import io.clusterjar.internal.deployment.DeploymentReport;
import io.clusterjar.internal.deployment.ManagedService;
import io.clusterjar.internal.deployment.Resettable;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.FaultInjector;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.findings.Findings;
import io.clusterjar.internal.managed.EndpointRecord;
import io.clusterjar.internal.managed.ManagedOptions;
import io.clusterjar.simulation.plan.FaultSource;
import io.clusterjar.simulation.plan.FaultSpec;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A running set of Redis nodes with their network and clock. This is the base class of cluster, standalone and Sentinel
 * deployments.
 *
 * <p>In real time, any thread other than a node's own may call these methods. Concurrent calls are serialised, and each
 * runs while all nodes are suspended. A deployment in virtual time must be used by one thread.
 *
 * <p>After {@link #close()}, names, addresses and ports remain available. {@link #describe}, {@link #timeline} and the
 * nodes' accessors report the final state, with every node down. Operations that need a running node throw
 * {@link IllegalStateException}. Faults and clients can still be closed.
 *
 * @since 0.1.0
 */
public abstract sealed class RedisDeployment implements AutoCloseable
        permits EmbeddedCluster, EmbeddedRedis, EmbeddedSentinel {
    private static final int MAX_DESCRIBED_REQUESTS = 20;

    private final Deployment internal;
    // One handle per internal object, so that users can compare handles with ==.
    private final Map<Server, ServerNode> serverHandles = new ConcurrentHashMap<>();
    private final Map<ClientViews.View, ClientView> viewHandles = new ConcurrentHashMap<>();
    private final List<StableEndpoint> stableEndpoints = new CopyOnWriteArrayList<>();

    private final Network network;
    private final Timeline timeline;
    private final @Nullable Journal journal;
    private final @Nullable Tls tls;

    RedisDeployment(Deployment internal, @Nullable Tls tls) {
        this.internal = internal;
        this.tls = tls;

        network = new Network(this);
        timeline = new Timeline(internal);
        journal = internal.launcher().requests().keepsJournal() ? new Journal(this, true) : null;
        if (journal != null) {
            Journal kept = journal;
            internal.addResettable(new Resettable() {
                @Override
                public void finishReset() {
                    kept.clear();
                }
            });
        }
    }

    void start(@Nullable ManagedOptions managed) {
        internal.start(managed);
        for (EndpointRecord record : internal.stableEndpoints()) {
            stableEndpoints.add(new StableEndpoint(this, record));
        }
    }

    Deployment internal() {
        return internal;
    }

    ServerNode handle(Server server) {
        ServerNode known = serverHandles.get(server);
        return known != null
                ? known
                : serverHandles.computeIfAbsent(server, new Function<>() {
                    @Override
                    public ServerNode apply(Server added) {
                        return ServerNode.create(RedisDeployment.this, added);
                    }
                });
    }

    ClusterNode nodeHandle(Server node) {
        return (ClusterNode) handle(node);
    }

    private List<ClusterNode> nodeHandles(List<Server> nodes) {
        List<ClusterNode> handles = new ArrayList<>(nodes.size());
        for (Server node : nodes) {
            handles.add(nodeHandle(node));
        }
        return Collections.unmodifiableList(handles);
    }

    private ClientView viewHandle(ClientViews.View view) {
        return viewHandles.computeIfAbsent(view, added -> new ClientView(this, added));
    }

    StableEndpoint stableEndpoint(String name) {
        return stableEndpoints.stream()
                .filter(endpoint -> endpoint.name().equals(name))
                .findFirst()
                .orElseThrow(() -> ManagedService.missing(internal, name, "stableEndpoints(..)"));
    }

    /**
     * Returns the {@linkplain DeploymentBuilder#name name} used in thread names and messages.
     *
     * @since 0.1.0
     */
    public String name() {
        return internal.name();
    }

    /** Returns all servers in start order: the Redis nodes, then sentinels and proxies. */
    public List<ServerNode> servers() {
        return internal.servers().stream().map(this::handle).toList();
    }

    /** Returns all Redis nodes in start order, with the initial masters first. */
    public List<ClusterNode> nodes() {
        return nodeHandles(internal.nodes());
    }

    /**
     * Returns the node with the given name ({@code node-1}), node ID or address ({@code 127.0.0.1:7000}).
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public ClusterNode node(String nameIdOrAddress) {
        return nodeHandle(internal.serverRegistry().node(Objects.requireNonNull(nameIdOrAddress, "nameIdOrAddress")));
    }

    /**
     * Starts a proxy in front of the nodes, on the same network and clock. It runs until it or the deployment is
     * closed. Proxies are named {@code twemproxy-1}, {@code predixy-1} and so on.
     *
     * <pre>{@code
     * ProxyNode proxy = redis.proxy(Twemproxy.defaults());
     * redis.network().partition(proxy, redis.node(1));
     * }</pre>
     *
     * @throws StartFailedException if a requested port is in use
     * @throws IllegalArgumentException if the configuration does not match the deployment
     */
    public ProxyNode proxy(ProxySpec spec) {
        Objects.requireNonNull(spec, "spec");
        internal.checkOpen();
        return (ProxyNode) handle(internal.callAtSafepoint(() ->
                internal.serverRegistry().startProxy(spec.namePrefix(), name -> spec.definition(internal, name))));
    }

    /**
     * Returns the node at a zero-based index.
     *
     * @throws IllegalArgumentException if the index is out of range
     */
    public ClusterNode node(int index) {
        return nodeHandle(internal.node(index));
    }

    /** Returns the running nodes that report the master role. */
    public List<ClusterNode> masters() {
        return nodeHandles(internal.masters());
    }

    /** Returns the running nodes that report the replica role. */
    public List<ClusterNode> replicas() {
        return nodeHandles(internal.replicas());
    }

    /**
     * Returns the running nodes that report {@code master} as their master. As in Redis, a cluster replica that has
     * missed a failover can go on reporting the demoted master.
     */
    public List<ClusterNode> replicasOf(ClusterNode master) {
        return nodeHandles(internal.replicasOf(ClusterNode.requireIn(this, "master", master)));
    }

    /** Returns the addresses of all Redis nodes as {@code host:port}, for configuring a client. */
    public List<String> addresses() {
        internal.onAddressRead();
        return nodes().stream().map(ClusterNode::address).toList();
    }

    /**
     * Returns a connection URI, such as {@code redis://127.0.0.1:7000}. The scheme is {@code rediss} with TLS. If the
     * nodes have a password, the URI contains it and the user name, both percent-encoded.
     *
     * <ul>
     *   <li>A standalone deployment returns its primary endpoint, if it has one, or else its initial master.
     *   <li>A cluster returns its configuration endpoint, if it has one, or else its first running node.
     *   <li>A Sentinel deployment returns its sentinels and its first master name in Lettuce's syntax,
     *       {@code redis-sentinel://host:port,host:port#name}. That syntax has no place for the sentinels' password.
     * </ul>
     *
     * @since 0.1.0
     */
    public String uri() {
        internal.onAddressRead();
        return internal.topology().uri();
    }

    /**
     * Returns the stable endpoints: the primary and then the reader endpoint, or a cluster's configuration endpoint.
     * The list is empty unless the builder enabled them.
     *
     * @since 0.1.0
     */
    public List<StableEndpoint> stableEndpoints() {
        return List.copyOf(stableEndpoints);
    }

    /** Returns the ACL user to whom {@link #password()} belongs, or an empty string for the default user. */
    public String username() {
        return internal.imported().username();
    }

    /**
     * Returns each directive of a {@code configFile(..)} that was not applied, as {@code file:line: text (reason)}. A
     * skipped module or module argument has no location.
     *
     * <p>These directives are overridden, each with the replacement shown:
     *
     * <ul>
     *   <li><b>{@code port}, {@code tls-port}, {@code cluster-port}, {@code bind}, {@code unixsocket},
     *       {@code *-announce-*}, {@code cluster-preferred-endpoint-type}:</b> The deployment's ports on the loopback
     *       address.
     *   <li><b>{@code dir}, {@code dbfilename}, {@code appendfilename}, {@code appenddirname},
     *       {@code cluster-config-file}:</b> The deployment's storage.
     *   <li><b>{@code daemonize}, {@code supervised}, {@code pidfile}, {@code logfile}, {@code syslog-enabled}:</b> The
     *       deployment's process management and log.
     *   <li><b>{@code replicaof}, {@code cluster-enabled}:</b> The deployment's topology.
     *   <li><b>{@code repl-diskless-sync-delay}:</b> 0, because it would delay every start and {@code reset()};
     *       {@code config(..)} can set it.
     *   <li><b>{@code activedefrag}, {@code hash-seed}, {@code locale-collate} and other tuning that embedded nodes
     *       reject:</b> The default.
     * </ul>
     */
    public List<String> overriddenDirectives() {
        return internal.launcher().nodes().stream()
                .map(node -> node.definition().config())
                .flatMap(config -> Stream.concat(
                        config.imported().overridden().stream(), config.skippedModuleDirectives().stream()))
                .distinct()
                .toList();
    }

    /** Returns the nodes' initial password, or an empty string if there is none. */
    public String password() {
        return internal.launcher().password();
    }

    /** Returns true if clients must use TLS (see {@link DeploymentBuilder#tls()}). Always false in virtual time. */
    public boolean usesTls() {
        return internal.usesTls();
    }

    /**
     * Returns the certificates that clients need for TLS.
     *
     * @throws IllegalStateException if the deployment was built with neither {@link DeploymentBuilder#tls()} nor
     *     {@code tls-cert-file}, or runs in virtual time
     */
    public Tls tls() {
        Tls found = tls;
        if (found == null) {
            throw new ClusterjarException(
                    internal.name() + " has no certificates: call tls() on the builder, and start it in real time");
        }
        return found;
    }

    /**
     * Returns the running master of a key, or empty if there is none. In a cluster, this is the node with the highest
     * epoch that claims the key's slot. A standalone deployment ignores the key. In a Sentinel deployment, {@code key}
     * is a master name.
     *
     * @throws ClusterjarException if a standalone deployment has several masters
     */
    public Optional<ClusterNode> findMasterOf(String key) {
        Optional<Server> master = internal.findMasterOf(Objects.requireNonNull(key, "key"));
        return master.isPresent() ? Optional.of(nodeHandle(master.get())) : Optional.empty();
    }

    /**
     * Returns true if at least one node is running and all running nodes report {@code cluster_state:ok}.
     * {@link Await#clusterOk} waits for this condition.
     */
    public boolean isClusterOk() {
        return internal.query(internal.topology()::clusterOk);
    }

    /** Returns true if the condition of {@link Await#converged} holds now. */
    public boolean isConverged() {
        return internal.query(internal.topology()::converged);
    }

    /**
     * Returns whether at least one Redis node is running and every running replica of a running master has caught up
     * with it. {@link Await#replicated} waits for this condition.
     */
    public boolean isReplicated() {
        return internal.query(internal.topology()::runningAndReplicated);
    }

    /**
     * Evaluates a query atomically. All nodes are suspended until it returns.
     *
     * <pre>{@code
     * boolean two = cluster.queryAtomically(() -> a.isMaster() && b.isMaster());
     * }</pre>
     *
     * @param query a query that uses the methods of nodes and the deployment; it must not block or use a client,
     *     which would never receive a reply
     * @since 0.1.0
     */
    public <T extends @Nullable Object> T queryAtomically(Supplier<T> query) {
        Objects.requireNonNull(query, "query");
        return internal.query(query);
    }

    /** Returns the network, for injecting network faults. */
    public Network network() {
        return network;
    }

    /**
     * Returns the cumulative message counts of every link that has had traffic, sorted by sender and receiver. Compare
     * two results to find the traffic in between. Connections that closed before the first call are not counted, and
     * neither are in-process clients. A reset does not clear the counts.
     *
     * @since 0.1.0
     */
    public List<LinkTraffic> traffic() {
        return LinkTraffic.listOf(internal);
    }

    /** Returns the clock that the nodes share. */
    public ClusterClock clock() {
        return internal.clock();
    }

    /** Returns an {@link Await} with the default timeout, for waiting until a condition holds. */
    public Await await() {
        return new Await(this, internal.await());
    }

    /**
     * Prepares a fault for matching client requests: an error, a delay, a dropped connection or a node crash. It counts
     * as a network fault and is healed with the network.
     *
     * <pre>{@code
     * cluster.when(command("SET").key("cart:42")).dropConnection(BEFORE_REPLY);
     * }</pre>
     */
    public When when(RequestPattern requests) {
        Objects.requireNonNull(requests, "requests");
        internal.checkOpen();
        internal.requireEmbedded("when(..)");
        requests.requireIn(this);
        return new When(this, requests);
    }

    /**
     * Returns a journal of client requests. With {@link DeploymentBuilder#journal}, it covers the time since the start
     * or the last {@link #reset}. Otherwise it records from now until it is closed.
     */
    public Journal journal() {
        internal.checkOpen();
        internal.requireEmbedded("journal()");
        return journal != null ? journal : new Journal(this, false);
    }

    /**
     * Returns a network endpoint with its own address for every node, so that faults can target one client. The same
     * name returns the same view. Views are closed with the deployment.
     *
     * @param name letters, digits, {@code -} and {@code _}; node names, {@code clients} and {@code in-jvm} are reserved
     */
    public ClientView clientView(String name) {
        Objects.requireNonNull(name, "name");
        internal.checkOpen();
        internal.requireEmbedded("clientView(..)");
        return viewHandle(internal.views().getOrCreate(name));
    }

    /**
     * Returns the {@linkplain #clientView client views}, oldest first.
     *
     * @since 0.1.0
     */
    public List<ClientView> clientViews() {
        return internal.queryEvenIfClosed(internal.views()::all).stream()
                .map(this::viewHandle)
                .toList();
    }

    /**
     * Injects a fault of any kind. The effect and the type of the result are those of the kind's Java method, such as
     * {@link Network.Link#latency(Duration)}. A fault of several nodes is listed once for each of them.
     *
     * @throws IllegalArgumentException if a selector matches nothing, or the kind is {@code CHAOS} or {@code MIGRATION}
     * @throws ClusterjarException if the fault does not apply to this deployment or to the nodes' current state
     * @since 0.1.0
     */
    public Fault inject(FaultSpec fault) {
        FaultValue value = FaultValue.of(Objects.requireNonNull(fault, "fault"));
        return ActiveFault.handleOf(value.kind(), FaultInjector.inject(internal, value));
    }

    /** Starts a fault plan or mix in the background, with the defaults of {@link ChaosSpec}. */
    public Chaos chaos(FaultSource faults) {
        return chaos(ChaosSpec.of(faults));
    }

    /**
     * Starts a fault plan or mix in the background, while real clients run. Requires engine {@code EMBEDDED}.
     *
     * @throws IllegalArgumentException if a step can never have an effect
     * @throws ClusterjarException if another plan is still running
     */
    public Chaos chaos(ChaosSpec spec) {
        return internal.chaos().start(Objects.requireNonNull(spec, "spec"));
    }

    /**
     * Returns the latest plan, such as the one that a chaos annotation started.
     *
     * @throws ClusterjarException if none was started since the last {@link #reset}
     */
    public Chaos chaos() {
        return internal.chaos().latest();
    }

    /**
     * Heals all network, disk and clock faults at once, resumes paused nodes, and restarts stopped nodes from their
     * files. Afterwards {@link #faults} is empty, except for nodes in {@code DEBUG SLEEP}. Data and roles do not
     * change; use {@link #reset} to restore them.
     * Loading nodes are released, and moved nodes restart at their original addresses.
     *
     * @throws RuntimeException if a node cannot start, for example because of a corrupt file; all other faults are
     *     still healed
     */
    public void healAll() {
        DeploymentHealer.healAll(internal, false);
    }

    /**
     * Like {@link #healAll}, but keeps the {@linkplain ClusterClock#freeze freeze} and the
     * {@linkplain ClusterClock#speed(double) speed} of the cluster clock. The clock is advanced only if a held
     * migration has to wait for restarted nodes.
     *
     * @since 0.1.0
     */
    public void healAllKeepingClock() {
        DeploymentHealer.healAll(internal, true);
    }

    /**
     * Returns descriptions of the active faults, network faults first. Nodes that are not running for another reason
     * are listed as well.
     */
    public List<String> faults() {
        return DeploymentReport.faults(internal);
    }

    /**
     * Returns the active faults of every kind, oldest first. Empty once the deployment is closed.
     *
     * @since 0.1.0
     */
    public List<ActiveFault> activeFaults() {
        return ActiveFault.listOf(internal);
    }

    /**
     * Returns the entry of {@link #activeFaults} for the result of an injecting call, or empty if it is not active.
     *
     * @since 0.1.0
     */
    public Optional<ActiveFault> activeFault(Fault fault) {
        return ActiveFault.find(internal, Objects.requireNonNull(fault, "fault"));
    }

    /**
     * Returns recent events, oldest first, one line each: role changes, suspected failures, elections, starts and
     * stops.
     */
    public List<String> recentEvents() {
        return internal.launcher().recorder().lines();
    }

    /** Returns the timeline of events since the start or the last {@link #reset}. It remains available after close. */
    public Timeline timeline() {
        return timeline;
    }

    /**
     * Returns the acknowledged writes that a failover, crash, restart, resync or slot migration has discarded
     * since the start or the last {@link #reset}, whichever client sent them.
     *
     * @throws IllegalStateException if requests are not {@linkplain DeploymentBuilder#recordRequests recorded}
     * @throws EngineLimitException unless the nodes are embedded
     * @since 0.1.0
     */
    public LostWrites lostWrites() {
        return new LostWrites(Findings.ofWrites(internal()));
    }

    /**
     * Returns true if requests are {@linkplain DeploymentBuilder#recordRequests recorded}.
     *
     * @since 0.1.0
     */
    public boolean recordsRequests() {
        return !internal.usesRedisServer()
                && internal.launcher().requests().recordingSwitch().recording() != null;
    }

    /**
     * Returns the outcomes of the writes of each client that has sent one since the start or the last {@link #reset}.
     * Unlike {@link #lostWrites}, this is cheap enough to poll.
     *
     * @throws IllegalStateException unless {@link #recordsRequests} is true
     * @since 0.1.0
     */
    public List<WriteCounts> writeCounts() {
        return WriteCounts.listOf(internal);
    }

    /** Returns a multi-line report of roles, epochs, offsets, active faults and recent events. */
    public String describe() {
        return DeploymentReport.of(internal, journal == null ? null : lastRequests(journal));
    }

    /**
     * Writes the keys and functions of all masters as one RDB file. All nodes are suspended meanwhile, so each key
     * occurs once even during a slot migration. The file is replaced atomically. A real server of the same version
     * loads it, unless the data has a Search index or a compaction rule; see {@link #exportPortableData}.
     *
     * <p>If all nodes are standalone replicas of one master outside this deployment, the file has the data of the most
     * advanced replica, even while its link is down.
     *
     * @throws ClusterjarException if a part of the data has no available master or is held only outside this
     *     deployment, or if independent masters have different values for a key
     * @throws UncheckedIOException if the file cannot be written
     * @since 0.1.0
     */
    public void exportData(Path file) {
        DataExport.write(internal, file, false);
    }

    /**
     * Like {@link #exportData}, but moves the Search definitions and the compaction rules out of the RDB, so that a real
     * server loads it. They are written as commands to a file whose name ends in {@code .commands}, such as {@code
     * dump.rdb.commands}. Replay it after the load with {@code redis-cli < dump.rdb.commands}. It is empty if there are
     * none, and is replaced just before the RDB.
     *
     * @since 0.1.0
     */
    public void exportPortableData(Path file) {
        DataExport.write(internal, file, true);
    }

    /**
     * Restores the initial state, typically within milliseconds. All faults are healed and all nodes run with their
     * initial addresses, roles, slots and parameters. Recorded events are deleted, and the keys are replaced by the
     * {@linkplain DeploymentBuilder#initialData(Path) initial data}, if any. Added nodes are removed, and removed nodes
     * are restored. Clocks run at normal speed without skew or drift. In real time they show the JVM's time again,
     * unless {@link DeploymentBuilder#keepClockOnReset} is set. Client views are no longer placed with nodes.
     *
     * <p>Connections to nodes that kept running stay open. Clients of a replica that sentinels had promoted must
     * reconnect, as after a failover. A subscriber receives {@code sunsubscribe} if its shard channel moves to another
     * node. On an embedded node, a blocked {@code XREAD} from {@code $} continues from the new end of its stream.
     *
     * <p>Proxies keep running and reconnect to their servers; their pending requests fail. Close a proxy that was
     * started after a failover first (see {@link ProxyNode}).
     *
     * <p>External servers keep their roles and slots. {@link ExternalData} controls what happens to their keys.
     *
     * @throws EngineLimitException if external servers contain keys and the policy is {@link ExternalData#REFUSE}
     */
    public void reset() {
        internal.reset();
    }

    /**
     * Returns true once {@link #close} has begun.
     *
     * @since 0.1.0
     */
    public boolean isClosed() {
        return internal.isClosed();
    }

    /** Returns the engine that runs the nodes. */
    public NodeEngine engine() {
        return internal.engine();
    }

    String endpointName(Endpoint endpoint) {
        if (endpoint.deployment() != this) {
            throw new IllegalArgumentException("endpoint=" + endpoint.name() + " belongs to another deployment");
        }
        return endpoint instanceof ClientView view ? view.endpoint() : endpoint.name();
    }

    /**
     * Stops all nodes, releases their ports and threads, and discards in-memory files. Threads that are waiting for a
     * node get an {@link IllegalStateException}. This method is idempotent, and concurrent calls all return after the
     * shutdown is complete.
     *
     * @throws IllegalStateException if called from a condition or callback that runs while the nodes are suspended
     */
    @Override
    public void close() {
        try {
            internal.launcher().close();
        } catch (IllegalStateException e) {
            throw InternalCalls.translate(e);
        } finally {
            if (tls != null) {
                tls.delete();
            }
        }
        internal.chaos().throwUnreported();
    }

    /** Returns the last completed requests, followed by those that are still blocked. */
    private static List<String> lastRequests(Journal journal) {
        List<JournalEntry> all = journal.entries();
        return Stream.concat(
                        all.stream().skip(Math.max(0, all.size() - MAX_DESCRIBED_REQUESTS)), journal.waiting().stream())
                .map(JournalEntry::toString)
                .toList();
    }
}
