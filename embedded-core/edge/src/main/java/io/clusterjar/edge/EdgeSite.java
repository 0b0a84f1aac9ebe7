package io.clusterjar.edge;

import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.edge.internal.cluster.ClusterLauncher;
import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.util.IpLiterals;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * All machines of a cluster in one JVM, for tests. The nodes share one deployment and its virtual network, so a test can
 * partition, crash and wipe machines with the faults of that deployment. Thread-safe.
 *
 * <pre>{@code
 * try (EdgeSite site = EdgeSite.start(application.redisOptions())) {
 *     site.deployment().network().isolate(site.nodes(0));
 *     site.machine(1).client().set("greeting", "hello");
 * }
 * }</pre>
 *
 * <p>The peers determine only the number of machines, the default number of replicas, and whether the machines find
 * each other by name. If any peer is a host name, each machine has the name of its first node, such as {@code node-1}.
 * That name follows the fault {@code address}, and the fault {@code dns} applies to it.
 *
 * <p>The nodes keep their files in memory and listen on free loopback ports, so {@code bind}, {@code port}, {@code tls},
 * {@code http}, {@code backups} and {@code chronicle} do not apply. A node that crashes stays down until the test
 * restarts it. Only an outbox uses the directory, in a subdirectory for each machine.
 *
 * @since 0.1.0
 */
public final class EdgeSite implements AutoCloseable {
    private final EdgeRedisBuilder options;
    private final EmbeddedCluster deployment;
    private final ClusterSettings cluster;
    private final List<EdgeRedis> machines = new CopyOnWriteArrayList<>();

    private EdgeSite(EdgeRedisBuilder options, ClusterSettings declared) {
        this.options = options;
        deployment = ClusterLauncher.startSite(options.settings(), declared);
        boolean byName = declared.peers().stream().anyMatch(peer -> !IpLiterals.isScopedLiteral(peer.host()));
        List<Address> peers = IntStream.range(0, declared.machines())
                .mapToObj(index -> deployment.node(index * declared.nodeCount()))
                .map(first -> new Address(byName ? first.name() : first.host(), first.port()))
                .toList();
        cluster = new ClusterSettings(peers, peers.size(), declared.replicas(), declared.minReplicasToWrite());
    }

    /**
     * Starts one machine for each peer, and returns once they have formed the cluster.
     *
     * @param options the application's options. Do not change them afterwards.
     * @throws IllegalArgumentException if the options have no peers
     */
    public static EdgeSite start(EdgeRedisBuilder options) {
        ClusterSettings declared = Objects.requireNonNull(options, "options").newClusterSettings();
        if (declared == null) {
            throw new IllegalArgumentException("An EdgeSite needs peers(..), which give the number of machines");
        }
        EdgeSite site = new EdgeSite(options, declared);
        try {
            for (int index = 0; index < declared.machines(); index++) {
                site.machines.add(site.startMachine(index));
            }
            site.awaitPlacement();
            return site;
        } catch (RuntimeException | Error e) {
            site.close();
            throw e;
        }
    }

    private EdgeRedis startMachine(int index) {
        Machine machine = new Machine(options.siteSettings(index), deployment, nodes(index));
        machine.closeLater(() -> nodes(index).forEach(ClusterNode::stop));
        EdgeRedis started = new EdgeRedis(machine, options.outboxSettings()).join(cluster, true);
        started.member("start").useOutboxCounts(this::outboxCount);
        return started;
    }

    private OptionalLong outboxCount(Address peer) {
        return IntStream.range(0, machines.size())
                .filter(index -> cluster.peers().get(index).port() == peer.port()
                        && nodes(index).getFirst().isRunning())
                .mapToLong(index ->
                        machine(index).machine().monitor().outboxCount().get())
                .findFirst();
    }

    /** Returns a machine as the application sees it. Closing it hands its masters over and stops its nodes. */
    public EdgeRedis machine(int index) {
        return machines.get(checkIndex(index));
    }

    /** Returns the nodes of a machine, to pass to a fault or to crash. */
    public List<ClusterNode> nodes(int index) {
        int first = checkIndex(index) * cluster.nodeCount();
        return List.copyOf(deployment.nodes().subList(first, first + cluster.nodeCount()));
    }

    private int checkIndex(int index) {
        if (index < 0 || index >= cluster.machines()) {
            throw new IllegalArgumentException("index=" + index + " is not within 0 to " + (cluster.machines() - 1));
        }
        return index;
    }

    /**
     * Returns the deployment of all nodes, with its network, clock and waits.
     *
     * <p>After a write, the cost of advancing the clock grows with the duration. Prefer short TTLs to advancing by
     * days.
     */
    public EmbeddedCluster deployment() {
        return deployment;
    }

    /** Closes a machine if it is open, starts it again with its data, and returns the new instance. */
    public synchronized EdgeRedis restart(int index) {
        machine(index).close();
        nodes(index).forEach(ClusterNode::restart);
        machines.set(index, startMachine(index));
        return machine(index);
    }

    /**
     * Waits until every machine has one master, and all replicas are in sync on other machines. It advances the clock
     * of the deployment meanwhile.
     *
     * @throws AwaitTimeoutException after 60 seconds, with the reason
     */
    public void awaitPlacement() {
        deployment.await().fastForward().untilAsserted(() -> {
            String pending = machine(0).member("awaitPlacement").pending();
            if (!pending.isEmpty() || !deployment.isClusterOk()) {
                throw new AssertionError(pending.isEmpty() ? "a node reports cluster_state:fail" : pending);
            }
        });
    }

    /** Closes the machines without a handover, and the deployment. */
    @Override
    public synchronized void close() {
        try (deployment) {
            machines.forEach(machine -> machine.member("close").skipHandover());
            machines.forEach(EdgeRedis::close);
        }
    }
}
