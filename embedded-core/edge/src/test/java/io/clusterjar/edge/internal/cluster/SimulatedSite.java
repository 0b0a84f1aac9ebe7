package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.ServerVersion;
import io.clusterjar.access.Handles;
import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.request.SiteRequest;
import io.clusterjar.internal.client.Reply;
import io.clusterjar.internal.deployment.OperationalState;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.simthread.SimThread;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Machines and their drivers in virtual time. Each command of a driver takes a random time, so that rounds overlap. */
final class SimulatedSite implements AutoCloseable {
    /** Runs on the thread of a driver before each of its commands. */
    interface CallHook {
        void accept(Address node, byte[][] command) throws IOException;
    }

    private static final long MAX_BACKOFF_MS = 1000;

    final EmbeddedCluster cluster;
    final VirtualTimeRuntime runtime;
    final Random random;
    /** True if the peers are host names. */
    final boolean usesNames;

    final List<String> log = new ArrayList<>();
    /** The drivers call the nodes in process, so they apply these themselves. */
    final List<Firewall> firewalls = new ArrayList<>();
    /** The machines whose driver and application are suspended. */
    final BitSet frozen = new BitSet();

    /** True if the drivers poll less often the longer no fault, step or new state has occurred. */
    boolean driversBackOff;

    CallHook beforeCall = (node, command) -> {};

    private final ClusterSettings all;
    private final List<ClusterSettings> settings = new ArrayList<>();
    /** Incremented at each stop, which ends the machine's driver. */
    private final int[] incarnations;

    private final Monitor[] monitors;
    private final AutoCloseable[] watchers;
    private long notedAtMs;

    /** Creates machines that are switched off. The first {@code listed} have each other as peers, the rest all. */
    SimulatedSite(long seed, int machines, int listed, int replicas, ServerVersion version) {
        this(
                seed,
                machines,
                listed,
                replicas,
                false,
                builder -> builder.version(version).config("appendfsync", "always"));
    }

    SimulatedSite(
            long seed,
            int machines,
            int listed,
            int replicas,
            boolean usesNames,
            Consumer<EmbeddedClusterBuilder> options) {
        this.usesNames = usesNames;
        List<Address> peers = IntStream.range(0, machines)
                .map(machine -> machine * (1 + replicas))
                .mapToObj(node -> new Address(usesNames ? "node-" + (node + 1) : "127.0.0.1", 7000 + node))
                .toList();
        all = new ClusterSettings(peers, machines, replicas, 0);
        for (int index = 0; index < machines; index++) {
            settings.add(index < listed ? new ClusterSettings(peers.subList(0, listed), listed, replicas, 0) : all);
        }
        EmbeddedClusterBuilder builder = ClusterLauncher.siteBuilder(all).port(7000);
        options.accept(confirmReplies(builder, true));
        cluster = builder.startStepped(seed);
        runtime = VirtualTimeRuntime.of(Handles.deployment(cluster).launcher().runtime());
        random = new Random(seed);
        incarnations = new int[machines];
        monitors = new Monitor[machines];
        watchers = new AutoCloseable[machines];
        cluster.nodes().forEach(ClusterNode::stop);
    }

    /** Sets the option of that name, which is true by default. */
    static EmbeddedClusterBuilder confirmReplies(EmbeddedClusterBuilder builder, boolean enabled) {
        Handles.settings(builder).addCompletion(resolved -> SiteSettings.confirmReplies(resolved.config(), enabled));
        return builder;
    }

    static SimulatedSite formed(int machines, int replicas) {
        return formed(machines, replicas, ServerVersion.REDIS_7_2, true);
    }

    /** Forms a site whose masters reply without a majority, unless a write asks for one. */
    static SimulatedSite formedUnconfirmed(int machines, int replicas) {
        return formed(machines, replicas, ServerVersion.REDIS_7_2, false);
    }

    static SimulatedSite formed(int machines, int replicas, ServerVersion version, boolean confirmsReplies) {
        SimulatedSite site = new SimulatedSite(
                1,
                machines,
                machines,
                replicas,
                false,
                builder -> confirmReplies(builder, confirmsReplies)
                        .version(version)
                        .config("appendfsync", "always"));
        IntStream.range(0, machines).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(machines);
        return site;
    }

    List<ClusterNode> nodes(int machine) {
        return cluster.nodes().subList(machine * all.nodeCount(), (machine + 1) * all.nodeCount());
    }

    List<Server> servers(int machine) {
        return nodes(machine).stream().map(Handles::server).toList();
    }

    int machines() {
        return all.machines();
    }

    int replicas() {
        return all.replicas();
    }

    int machineOf(ClusterNode node) {
        return node.index() / all.nodeCount();
    }

    int incarnation(int machine) {
        return incarnations[machine];
    }

    boolean isUp(int machine) {
        return monitors[machine] != null;
    }

    boolean isAwake(int machine) {
        return isUp(machine) && !frozen.get(machine);
    }

    /** Returns the health of a machine that is up. */
    EdgeHealth health(int machine) {
        return monitors[machine].health();
    }

    /** Returns true if {@code /synced} passes. */
    boolean isSynced(int machine) {
        return health(machine).isReady() && monitors[machine].hasSynced();
    }

    StopAdvice.Kind stopAdvice(int machine) {
        return monitors[machine].stopAdvice().kind();
    }

    boolean isClean(int machine) {
        return isAwake(machine) && health(machine).reasons().isEmpty();
    }

    long nowMs() {
        return runtime.time().nowNs() / 1_000_000;
    }

    void startThread(String name, SimThread.Body body) {
        runtime.threads().start(name, body);
    }

    String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    void note(String text) {
        notedAtMs = nowMs();
        log.add(nowMs() + "ms " + text);
    }

    /** Sets the peers that a machine uses for its calls, and for its driver from the next start. */
    void setPeers(int machine, int... peers) {
        List<Address> addresses = IntStream.of(peers).mapToObj(all.peers()::get).toList();
        settings.set(machine, new ClusterSettings(addresses, peers.length, replicas(), 0));
    }

    void start(int machine, boolean empty) {
        note("start " + machine + (empty ? " empty" : ""));
        nodes(machine).forEach(empty ? ClusterNode::restartWithoutData : ClusterNode::restart);
        monitors[machine] = new Monitor("machine-" + machine, List.of(), false);
        watchers[machine] = monitors[machine].watch(Handles.deployment(cluster), servers(machine));
        NodeAccess access = access(machine);
        ClusterDriver driver = driver(machine, access);
        startThread("driver-" + machine, () -> {
            try (access) {
                while (true) {
                    long pauseMs = driver.runRound();
                    long backoffMs = driversBackOff ? Math.min(MAX_BACKOFF_MS, 2 * (nowMs() - notedAtMs)) : 0;
                    access.sleep(Math.max(pauseMs, backoffMs));
                }
            } catch (InterruptedException stopped) {
                note("the driver of " + machine + " has ended");
            }
        });
    }

    void crash(int machine, CrashMode mode) {
        note("crash " + machine + " " + mode);
        incarnations[machine]++;
        frozen.clear(machine);
        nodes(machine).forEach(node -> node.crash(mode));
        stopMonitoring(machine);
    }

    private void stopMonitoring(int machine) {
        if (isUp(machine)) {
            assertThatCode(watchers[machine]::close).doesNotThrowAnyException();
            monitors[machine] = null;
        }
    }

    /** Closes a machine, and returns what its handover left unfinished. */
    String close(int machine) throws InterruptedException {
        note("close " + machine);
        incarnations[machine]++;
        try (NodeAccess access = access(machine)) {
            String unfinished = driver(machine, access).handOver();
            stopMonitoring(machine);
            nodes(machine).forEach(ClusterNode::stop);
            return unfinished;
        }
    }

    void resize(int caller, int machine, boolean add) {
        try (NodeAccess access = new SiteAccess(Handles.server(nodes(caller).get(0)))) {
            new Resizer(settings.get(caller), access)
                    .run(servers(machine).get(0).clientAddress(), add);
        }
    }

    void acceptDataLoss(int caller) {
        note("accept the loss on " + caller);
        try (NodeAccess access = new SiteAccess(Handles.server(nodes(caller).get(0)))) {
            LossAcceptance.run(settings.get(caller), access);
        }
    }

    /** Calls the nodes as a driver does: with random delays, and through {@link #beforeCall}. */
    void acceptDataLossWithDelays(int caller) {
        try (NodeAccess access = access(caller)) {
            LossAcceptance.run(settings.get(caller), access);
        }
    }

    void run(long durationMs) {
        runtime.threads().sleep(Duration.ofMillis(durationMs));
    }

    /** Waits until the running machines have one master each, whose replicas are in sync on other machines. */
    void awaitPlacement(int masters) {
        for (int seconds = 0; seconds < 300 && !misplacement(masters).isEmpty(); seconds++) {
            run(1000);
        }
        assertThat(misplacement(masters)).as(this::describe).isEmpty();
    }

    /** Checks the nodes themselves, independently of the planner. */
    String misplacement(int count) {
        List<ClusterNode> masters = cluster.masters().stream()
                .filter(node -> !node.slots().isEmpty())
                .toList();
        if (masters.size() != count
                || masters.stream().map(this::machineOf).distinct().count() != count) {
            return "masters are " + masters;
        }
        for (ClusterNode master : masters) {
            List<ClusterNode> copies = new ArrayList<>(cluster.replicasOf(master));
            if (copies.size() != all.replicas() || !copies.stream().allMatch(node -> node.isLinkedTo(master))) {
                return "the replicas of " + master + " are " + copies;
            }
            copies.add(master);
            if (copies.stream().map(this::machineOf).distinct().count() != copies.size()) {
                return copies + " share a machine";
            }
            for (ClusterNode node : copies) {
                if (OperationalState.of(Handles.server(node)).loading()) {
                    return node + " is loading";
                } else if (!node.isClusterOk() || view(node).lines().count() != (long) count * all.nodeCount()) {
                    return node + " has the view\n" + view(node);
                }
            }
        }
        return "";
    }

    static String view(ClusterNode node) {
        return String.valueOf(node.execute("CLUSTER", "NODES"));
    }

    String status(ClusterNode node) {
        try (NodeAccess access = new SiteAccess(Handles.server(node))) {
            return access.call(
                            Handles.server(node).clientAddress(),
                            NodeAccess.REPLY_TIMEOUT,
                            NodeAccess.utf8(SiteRequest.STATUS.command()))
                    .text();
        } catch (IOException e) {
            return e.toString();
        }
    }

    String describe() {
        StringBuilder text = new StringBuilder(String.join("\n", log));
        for (ClusterNode node : cluster.nodes()) {
            text.append('\n').append(node).append(node.isRunning() ? describe(node) : "");
        }
        IntStream.range(0, machines())
                .filter(this::isUp)
                .forEach(machine -> text.append("\nmachine " + machine + " is " + health(machine)));
        return text + "\n" + String.join("\n", cluster.recentEvents());
    }

    private String describe(ClusterNode node) {
        try {
            return " keys=" + node.keyCount() + " " + status(node) + "\n" + view(node);
        } catch (IllegalStateException silent) {
            return " " + silent.getMessage();
        }
    }

    private ClusterDriver driver(int machine, NodeAccess access) {
        ClusterReporter reporter = new ClusterReporter(monitors[machine]);
        return new ClusterDriver(
                settings.get(machine), servers(machine), access, new NotingListener(machine, reporter, this::note));
    }

    private void waitWhileFrozen(int machine) {
        while (frozen.get(machine)) {
            run(500);
        }
    }

    private NodeAccess access(int machine) {
        int incarnation = incarnations[machine];
        NodeAccess inner = new SiteAccess(Handles.server(nodes(machine).get(0)));
        return new NodeAccess() {
            @Override
            public Reply call(Address node, Duration timeout, byte[]... command) throws IOException {
                if (random.nextInt(30) == 0) {
                    run(random.nextInt(30) == 0 ? random.nextInt(2000) : random.nextInt(30));
                }
                waitWhileFrozen(machine);
                beforeCall.accept(node, command);
                if (incarnation != incarnations[machine]) {
                    throw new IOException("the machine has stopped");
                }
                for (Firewall firewall : firewalls) {
                    if (firewall.machine() != machine && firewall.covers(node)) {
                        run(REPLY_TIMEOUT.toMillis());
                        throw new SocketTimeoutException("Connect timed out");
                    }
                }
                return inner.call(node, timeout, command);
            }

            @Override
            public NameResolver.Answer resolve(String host) {
                return inner.resolve(host);
            }

            @Override
            public long nowMs() {
                return inner.nowMs();
            }

            @Override
            public void sleep(long durationMs) throws InterruptedException {
                inner.sleep(durationMs);
                waitWhileFrozen(machine);
                if (incarnation != incarnations[machine]) {
                    throw new InterruptedException();
                }
            }

            @Override
            public void close() {
                inner.close();
            }
        };
    }

    @Override
    public void close() {
        cluster.close();
    }
}
