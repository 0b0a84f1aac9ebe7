package io.clusterjar.edge.internal.cluster;

import io.clusterjar.ClusterjarException;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.CertificateRenewal;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.OutboxCount;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.edge.internal.transfer.NodeCalls;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.deployment.VirtualResolver;
import io.clusterjar.runtime.SystemNameService;
import io.clusterjar.runtime.os.NameResolver;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The part of a machine that takes part in a cluster. It runs the driver on a thread of its own. Thread-safe. */
public final class ClusterMember implements AutoCloseable {
    private static final String CONDITION = ClusterReporter.CONDITION;
    private static final long RETRY_MS = 1000;

    private final Machine machine;
    private final ClusterSettings settings;
    private final Monitor monitor;
    private final Supplier<NodeAccess> accesses;
    private final NodeAccess access;
    private final ClusterDriver driver;
    private final EdgeThread thread;
    private final CountDownLatch stop = new CountDownLatch(1);
    private volatile boolean handsOver = true;
    private volatile BiFunction<NodeAccess, Address, OptionalLong> outboxCounts = LeftEvents::ask;

    /**
     * Creates a member.
     *
     * @param shared true if all machines are in one deployment
     */
    public ClusterMember(Machine machine, ClusterSettings settings, Monitor monitor, boolean shared) {
        this.machine = machine;
        this.settings = settings;
        this.monitor = monitor;
        if (shared) {
            Server origin = machine.nodes().getFirst();
            VirtualResolver names = new VirtualResolver(machine.deployment(), origin.name());
            monitor.addReasons(Impact.DEGRADED, ReasonCode.ADDRESS_UNAVAILABLE, names::problems);
            accesses = () -> new SiteAccess(origin, names);
        } else {
            accesses = () -> new SocketAccess(machine.names(), this::options);
        }
        access = accesses.get();
        driver = new ClusterDriver(settings, machine.nodes(), access, new ClusterReporter(monitor));
        thread = monitor.newThread("clusterjar-" + machine.name() + "-cluster", this::run);
    }

    public void start() {
        thread.start();
    }

    private ServerConfig config() {
        return machine.nodes().getFirst().managedNode().definition().config();
    }

    /** Returns the login with which the nodes replicate. */
    private List<String> credentials() {
        return Stream.of(ConfigKey.MASTERUSER, ConfigKey.MASTERAUTH)
                .map(config()::decodedText)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private SocketConnection.Options options() {
        SocketConnection.Tls tls = machine.deployment().usesTls() ? CertificateRenewal.forPeers(machine) : null;
        return new SocketConnection.Options(
                (int) NodeAccess.REPLY_TIMEOUT.toMillis(),
                SocketAccess.MAX_REPLY_BYTES,
                new SocketConnection.Login(credentials(), true),
                tls);
    }

    private void run() throws InterruptedException {
        try (access) { // closes the connections, which a failure may have left in the middle of a reply
            long pauseMs = 0;
            while (!stop.await(pauseMs, TimeUnit.MILLISECONDS)) {
                pauseMs = runRound();
            }
            if (handsOver && !machine.deployment().isClosed()) {
                handOver();
            }
        }
    }

    private long runRound() throws InterruptedException {
        try {
            return driver.runRound();
        } catch (RuntimeException e) { // the thread must outlive an invalid reply
            thread.onHandled(e);
            monitor.setStopAdvice(StopAdvice.unsafe("cannot read the state of the cluster"));
            monitor.setCondition(
                    CONDITION,
                    Impact.DEGRADED,
                    ReasonCode.PEER_FAILING.because("cannot read the state of the cluster: " + e));
            return RETRY_MS;
        }
    }

    private void handOver() throws InterruptedException {
        String problem;
        try {
            problem = driver.handOver();
        } catch (RuntimeException e) {
            problem = e.toString();
        }
        if (!problem.isEmpty()) {
            monitor.warn(EdgeEvent.Type.CLUSTER_CHANGED, null, "closes before its handover has finished: " + problem);
        }
    }

    /** Adds a machine, on the calling thread. */
    public void add(String peer) {
        try (NodeAccess own = accesses.get()) {
            new Resizer(settings, own).run(ClusterSettings.parse(peer), true);
        }
        monitor.info(EdgeEvent.Type.CLUSTER_CHANGED, null, "added the machine " + peer);
    }

    /** Removes a machine and waits briefly for its outbox, on the calling thread. */
    public void remove(String peer) {
        try (NodeAccess own = accesses.get()) {
            Resizer.Result removal = new Resizer(settings, own).run(ClusterSettings.parse(peer), false);
            String removed = "removed the machine " + peer;
            monitor.info(EdgeEvent.Type.CLUSTER_CHANGED, null, removed);
            long events = LeftEvents.await(own, removal, address -> outboxCounts.apply(own, address));
            String warning = OutboxCount.removalWarning(events);
            if (!warning.isEmpty()) { // the outbox's node has its own rate limit
                monitor.warn(EdgeEvent.Type.OUTBOX, "outbox", removed + ". " + warning);
            }
        }
    }

    /** Provides each machine's {@link OutboxCount} in a shared deployment, whose nodes do not report it. */
    public void useOutboxCounts(Function<Address, OptionalLong> counts) {
        outboxCounts = (_, address) -> counts.apply(address);
    }

    /** Makes the reachable machines serve every slot, on the calling thread. */
    public void acceptDataLoss() {
        try (NodeAccess own = accesses.get()) {
            LossAcceptance.run(settings, own);
        }
        monitor.warn(EdgeEvent.Type.CLUSTER_CHANGED, null, "has given up the data of the unreachable machines");
    }

    /** Runs a backup or a restore of the site, on the calling thread. It fails once this machine closes. */
    public <T> T transfer(Function<NodeCalls, T> transfer) {
        try (NodeAccess own = accesses.get()) {
            List<Address> seeds =
                    machine.nodes().stream().map(Server::clientAddress).toList();
            return transfer.apply(new TransferCalls(own, seeds, machine::isClosed));
        }
    }

    /** Adds a machine from outside the cluster, through the first node of any machine. */
    public static void add(UpstreamSettings member, String peer) {
        Address machine = ClusterSettings.parse(peer);
        fromOutside(member, (settings, access) -> new Resizer(settings, access).run(machine, true));
    }

    /** Removes a machine from outside, waits briefly for its outbox, and returns its {@link OutboxCount}. */
    public static long remove(UpstreamSettings member, String peer) {
        Address machine = ClusterSettings.parse(peer);
        return fromOutside(member, (settings, access) -> {
            Resizer.Result removal = new Resizer(settings, access).run(machine, false);
            return LeftEvents.await(access, removal, address -> LeftEvents.ask(access, address));
        });
    }

    /** Accepts the loss from outside the cluster, through the first node of any machine. */
    public static void acceptDataLoss(UpstreamSettings member) {
        fromOutside(member, (settings, access) -> {
            LossAcceptance.run(settings, access);
            return true;
        });
    }

    private static <T> T fromOutside(UpstreamSettings member, BiFunction<ClusterSettings, NodeAccess, T> operation) {
        Address seed = new Address(member.host(), member.port());
        SocketConnection.Options options =
                member.options((int) NodeAccess.REPLY_TIMEOUT.toMillis(), SocketAccess.MAX_REPLY_BYTES);
        try (NameResolver names = new NameResolver(new SystemNameService("clusterjar-edge-names"), System::nanoTime);
                NodeAccess access = new SocketAccess(names, () -> options)) {
            names.await(seed.host(), NameResolver.TIMEOUT_MS);
            Marker marker = Marker.readFromBusyNode(access, seed);
            if (marker == null) {
                throw new IOException("it is not a machine of an edge cluster");
            }
            return operation.apply(marker.settingsFrom(seed), access);
        } catch (IOException e) {
            throw new ClusterjarException("Cannot reach the cluster at " + member + ": " + e.getMessage(), e);
        }
    }

    /** Returns what keeps the cluster from its placement as this machine sees it now, or an empty string. */
    public String pending() throws InterruptedException {
        try (NodeAccess own = accesses.get()) {
            Observation seen = new Observer(settings, own).observe(null);
            return seen.isComplete()
                    ? Planner.plan(seen, settings.replicas()).describe().orElse("")
                    : MissingPeer.describe(seen.missing());
        }
    }

    /** Makes {@link #close()} leave the masters where they are, for a site that closes as a whole. */
    public void skipHandover() {
        handsOver = false;
    }

    /** Hands the masters over, and ends the thread. */
    @Override
    public void close() {
        stop.countDown();
        thread.join();
    }
}
