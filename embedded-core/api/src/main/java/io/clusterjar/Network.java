package io.clusterjar;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.FaultRegistry.Category;
import io.clusterjar.internal.fault.FaultScope;
import io.clusterjar.internal.fault.NetworkFault;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.runtime.virtualnet.Endpoints;
import io.clusterjar.runtime.virtualnet.LinkRule;
import io.clusterjar.runtime.virtualnet.LinkRules;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.runtime.virtualnet.StreamRules;
import io.clusterjar.runtime.virtualnet.TcpTimeouts;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Injects faults into a deployment's network, which carries client, cluster bus and replication traffic.
 *
 * <pre>{@code
 * Fault cut = cluster.network().partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION).oneWay());
 * Fault slow = cluster.network().linksOf(master).latency(Duration.ofMillis(50));
 * }</pre>
 *
 * <p>Faults stack, and closing one heals only that fault. When a call returns, its fault is active on all affected
 * links, including data in flight. Thread-safe.
 *
 * @since 0.1.0
 */
public final class Network {
    /** The upper limit of tcp_retries2 on Linux. */
    private static final int MAX_TCP_RETRIES = 255;

    private final RedisDeployment deployment;
    private final VirtualNetwork network;

    /** Tests replace this to emulate a machine on which only 127.0.0.1 is local. */
    Predicate<String> isLocalAddress = SourceAddresses::isLocal;

    Network(RedisDeployment deployment, VirtualNetwork network) {
        this.deployment = deployment;
        this.network = network;
    }

    /**
     * Isolates a group with {@link Cut#BLACKHOLE} from all other nodes and from all clients that are not
     * {@linkplain ClientView#placeWith placed with} a member. Traffic within the group is unaffected.
     *
     * @param group one or more nodes or client views
     */
    public Fault isolate(Endpoint... group) {
        Objects.requireNonNull(group, "group");
        return isolate(Arrays.asList(group));
    }

    /** Isolates a group, like {@link #isolate(Endpoint...)}. */
    public Fault isolate(Collection<? extends Endpoint> group) {
        Objects.requireNonNull(group, "group");
        return isolate(group, Cut.BLACKHOLE);
    }

    /** Isolates one endpoint with the given cut. See {@link #isolate(Endpoint...)}. */
    public Fault isolate(Endpoint one, Cut cut) {
        Objects.requireNonNull(cut, "cut");
        Objects.requireNonNull(one, "one");
        return isolate(List.of(one), cut);
    }

    /** Isolates a group with the given cut. See {@link #isolate(Endpoint...)}. */
    public Fault isolate(Collection<? extends Endpoint> group, Cut cut) {
        Objects.requireNonNull(cut, "cut");
        Objects.requireNonNull(group, "group");
        List<String> names = names("group", group);
        return cut(Kind.ISOLATE, "isolation of", Links.between(Endpoints.of(names), Endpoints.allBut(names)), cut);
    }

    /** Partitions two endpoints from each other with {@link Cut#BLACKHOLE}. */
    public Fault partition(Endpoint a, Endpoint b) {
        Objects.requireNonNull(a, "a");
        Objects.requireNonNull(b, "b");
        return partition(a, b, Cut.BLACKHOLE);
    }

    /** Partitions two endpoints from each other. A one-way cut blocks traffic from {@code a} to {@code b}. */
    public Fault partition(Endpoint a, Endpoint b, Cut cut) {
        Objects.requireNonNull(a, "a");
        Objects.requireNonNull(b, "b");
        Objects.requireNonNull(cut, "cut");
        return partition(List.of(a), List.of(b), cut);
    }

    /** Partitions two groups with {@link Cut#BLACKHOLE}. See {@link #partition(Collection, Collection, Cut)}. */
    public Fault partition(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b) {
        Objects.requireNonNull(b, "b");
        return partition(a, b, Cut.BLACKHOLE);
    }

    /**
     * Partitions two groups from each other. Traffic within a group, and with endpoints in neither group, is
     * unaffected. Clients without a view are in neither group.
     *
     * @throws IllegalArgumentException if a group is empty or the groups overlap
     */
    public Fault partition(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b, Cut cut) {
        Objects.requireNonNull(b, "b");
        Objects.requireNonNull(cut, "cut");
        return cut(Kind.PARTITION, "partition of", between(a, b), cut);
    }

    private Fault cut(Kind kind, String verb, Links between, Cut cut) {
        Links links = cut.of(between);
        return new Link(deployment, network, links)
                .inject(kind, cut.rule(), verb + " " + links + " (" + cut.modeName() + ")");
    }

    private Links between(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b) {
        List<String> left = names("a", a);
        List<String> right = names("b", b);
        for (String name : left) {
            if (right.contains(name)) {
                throw new IllegalArgumentException(name + " is on both sides; the two groups must not overlap");
            }
        }
        return Links.between(Endpoints.of(left), Endpoints.of(right));
    }

    /** Selects the link between two endpoints, in both directions and on all planes. */
    public Link link(Endpoint a, Endpoint b) {
        Objects.requireNonNull(a, "a");
        Objects.requireNonNull(b, "b");
        return links(List.of(a), List.of(b));
    }

    /** Selects the links between two groups, in both directions and on all planes. */
    public Link links(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b) {
        Objects.requireNonNull(b, "b");
        return new Link(deployment, network, between(a, b));
    }

    /** Selects the links between a group and all other endpoints. */
    public Link linksOf(Endpoint... group) {
        Objects.requireNonNull(group, "group");
        return linksOf(Arrays.asList(group));
    }

    /** Selects the links between a group and all other endpoints. */
    public Link linksOf(Collection<? extends Endpoint> group) {
        Objects.requireNonNull(group, "group");
        List<String> names = names("group", group);
        return new Link(deployment, network, Links.between(Endpoints.of(names), Endpoints.allBut(names)));
    }

    /** Selects all links. */
    public Link allLinks() {
        checkFaultsSupported();
        return new Link(deployment, network, Links.all());
    }

    /** Selects what all servers send to all clients, including servers and client views that are added later. */
    public Link repliesToClients() {
        checkFaultsSupported();
        return new Link(
                deployment,
                network,
                Links.between(Endpoints.all(), Endpoints.clients()).oneWay());
    }

    /** Selects what all clients send to all servers, including servers and client views that are added later. */
    public Link requestsFromClients() {
        checkFaultsSupported();
        return new Link(
                deployment,
                network,
                Links.between(Endpoints.clients(), Endpoints.all()).oneWay());
    }

    /**
     * Selects cluster bus messages to hold, drop or duplicate.
     *
     * @param types the message types; all types if empty
     */
    public Messages messages(BusMessageType... types) {
        Objects.requireNonNull(types, "types");
        checkFaultsSupported();
        return new Messages(this, deployment.faultRegistry(), network, types);
    }

    /**
     * Sets the number of TCP retransmissions before a connection times out, like {@code net.ipv4.tcp_retries2}. It
     * applies to new connections on all nodes and replaces any earlier value. Clients outside this JVM use their own
     * kernel's setting.
     *
     * @param retries 0 to 255; the default of 15 gives 924.6 seconds of cluster time, 8 gives 102.2, and 5 gives 12.6
     * @return a fault that restores the default when closed
     */
    public Fault tcpRetries(int retries) {
        checkFaultsSupported();
        if (retries < 0 || retries > MAX_TCP_RETRIES) {
            throw new IllegalArgumentException("retries=" + retries + " must be between 0 and " + MAX_TCP_RETRIES);
        }
        TcpTimeouts times = TcpTimeouts.LINUX.withRetries(retries);
        FaultRegistry faults = deployment.faultRegistry();
        String description = "TCP timeout after " + retries + " retries";
        Runnable heal = () -> network.setTimeouts(TcpTimeouts.LINUX);
        return times.equals(TcpTimeouts.LINUX)
                ? faults.clear(NodeFault.Kind.TCP_RETRIES, null, description, heal)
                : faults.inject(NodeFault.Kind.TCP_RETRIES, null, description, () -> network.setTimeouts(times), heal);
    }

    /** Heals all network and request faults. Paused and crashed nodes are not affected. */
    public void heal() {
        deployment.checkOpen();
        InternalCalls.atSafepoint(deployment.launcher(), deployment.faultRegistry()::healNetwork);
    }

    /** Returns the descriptions of the active network faults, oldest first. Empty once the deployment is closed. */
    public List<String> faults() {
        List<String> all = new ArrayList<>();
        deployment.launcher().ifOpen(() -> {
            for (FaultRegistry.Entry entry : deployment.faultRegistry().active()) {
                if (entry.category().isNetwork()) {
                    all.add(entry.fault().description());
                }
            }
        });
        return all;
    }

    /** Rejects external servers, whose traffic does not pass through this network. */
    private void checkFaultsSupported() {
        deployment.checkOpen();
        deployment.internal().requireManaged("a fault of the network");
        if (deployment.engine() == NodeEngine.PROCESS) {
            SourceAddresses.firstMissing(deployment.nodes().size(), isLocalAddress)
                    .ifPresent(address -> {
                        throw EngineLimits.missingLoopbackAddress(address);
                    });
        }
    }

    /** Returns the names of the endpoints, which must belong to this deployment. */
    List<String> names(String parameter, Collection<? extends Endpoint> endpoints) {
        checkFaultsSupported();
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException(parameter + "=[] must name at least one endpoint");
        }
        if (endpoints.stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException(parameter + "=" + endpoints + " must not contain null");
        }
        return endpoints.stream().map(deployment::endpointName).toList();
    }

    /**
     * An immutable selection of links to degrade. Restrict it with {@link #oneWay}, {@link #on} or {@link #share}, then inject a fault.
     */
    public static final class Link {
        private final RedisDeployment deployment;
        private final VirtualNetwork network;
        private final Links links;
        private final double share;

        private Link(RedisDeployment deployment, VirtualNetwork network, Links links) {
            this(deployment, network, links, 1);
        }

        private Link(RedisDeployment deployment, VirtualNetwork network, Links links, double share) {
            this.share = share;
            this.deployment = deployment;
            this.network = network;
            this.links = links;
        }

        /** Returns a copy that selects only the direction from the first side to the second. */
        public Link oneWay() {
            return new Link(deployment, network, links.oneWay(), share);
        }

        /** Returns a copy that selects only the given traffic types. */
        public Link on(Plane first, Plane... others) {
            Objects.requireNonNull(first, "first");
            Objects.requireNonNull(others, "others");
            Set<Plane> planes = EnumSet.of(first);
            planes.addAll(List.of(others));
            return new Link(deployment, network, links.on(Plane.internal(planes)), share);
        }

        /**
         * Returns a copy that selects only a share of the connections, open and future. Of {@code n} connections
         * between two endpoints, a fault affects {@code n * share}, rounded up or down. The deployment's seed decides which.
         *
         * @param share 0 to 1; replaces an earlier share
         */
        public Link share(double share) {
            if (!(share >= 0 && share <= 1)) {
                throw new IllegalArgumentException("share=" + share + " must be between 0 and 1");
            }
            return new Link(deployment, network, links, share);
        }

        /**
         * Restricts the links to these planes.
         *
         * @param planes one or more
         * @deprecated Use {@link #on}.
         * @since 0.1.0
         */
        @Deprecated(since = "0.1.0")
        public Link planes(Plane... planes) {
            Objects.requireNonNull(planes, "planes");
            if (planes.length == 0) {
                throw new IllegalArgumentException("planes=[] must name at least one plane");
            }
            return on(planes[0], planes);
        }

        /** Delays all traffic by {@code latency} of cluster time. */
        public Fault latency(Duration latency) {
            Objects.requireNonNull(latency, "latency");
            return latency(latency, Duration.ZERO);
        }

        /** Delays all traffic by {@code latency} plus a random time of up to {@code jitter}. Order is preserved. */
        public Fault latency(Duration latency, Duration jitter) {
            Objects.requireNonNull(jitter, "jitter");
            Objects.requireNonNull(latency, "latency");
            return apply(
                    Kind.LATENCY,
                    LinkRules.latency(latency, jitter),
                    "latency " + Durations.format(latency) + " +" + Durations.format(jitter));
        }

        /**
         * Drops TCP segments at random, each at most six times in a row. TCP retransmits them, so loss appears as
         * delay. To drop all traffic, use a partition.
         *
         * @param probability 0 to 1
         */
        public Fault loss(double probability) {
            return apply(Kind.LOSS, LinkRules.loss(probability), "loss " + probability);
        }

        /**
         * Limits the bandwidth.
         *
         * @param bytesPerSecond bytes per second of cluster time, at least 1
         */
        public Fault bandwidth(long bytesPerSecond) {
            return apply(Kind.BANDWIDTH, LinkRules.bandwidth(bytesPerSecond), "bandwidth " + bytesPerSecond + " B/s");
        }

        /** Alternates between passing traffic for {@code up} and dropping it for {@code down}, starting with up. */
        public Fault flaky(Duration up, Duration down) {
            Objects.requireNonNull(down, "down");
            Objects.requireNonNull(up, "up");
            return apply(
                    Kind.FLAKY,
                    LinkRules.flaky(up, down),
                    "flaky up " + Durations.format(up) + " down " + Durations.format(down));
        }

        /** Cuts the selected connections, like a partition. */
        public Fault cut(CutMode mode) {
            Cut cut = Cut.of(mode);
            return apply(Kind.CUT, cut.rule(), cut.modeName());
        }

        /**
         * Delivers the data of each connection in small pieces. With TLS, the encrypted bytes are sliced.
         *
         * @param maxBytes the size of a piece, at least 1
         * @param gap the cluster time between two pieces; positive
         */
        public Fault slice(int maxBytes, Duration gap) {
            Objects.requireNonNull(gap, "gap");
            return apply(
                    Kind.SLICE,
                    StreamRules.slice(maxBytes, gap),
                    "slices of " + maxBytes + " B every " + Durations.format(gap));
        }

        /**
         * Closes each connection once it has delivered {@code bytes} in a selected direction, counted from now or from
         * its start. With TLS, the handshake and the encrypted bytes count.
         *
         * @param bytes at least 0, which closes a connection instead of delivering its next byte
         */
        public Fault closeAfter(long bytes) {
            return apply(Kind.CLOSE_AFTER, StreamRules.closeAfter(bytes), "close after " + bytes + " B");
        }

        /**
         * Silently drops each connection that carries no data in either direction for {@code timeout}, as a load
         * balancer does. Neither end is notified, and later data is lost in both directions, even with {@link #oneWay}.
         * TCP keep-alive probes do not count as data. Healing resets the dropped connections.
         *
         * @param timeout positive cluster time, counted from now at the earliest
         */
        public Fault dropIdle(Duration timeout) {
            Objects.requireNonNull(timeout, "timeout");
            return new Link(deployment, network, new Links(links.from(), links.to(), links.planes(), true), share)
                    .apply(
                            Kind.DROP_IDLE,
                            StreamRules.dropIdle(timeout),
                            "drop after " + Durations.format(timeout) + " idle");
        }

        /** Resets the connections that are currently open. New connections are unaffected. */
        public void reset() {
            Launcher launcher = deployment.launcher();
            InternalCalls.atSafepoint(launcher, () -> {
                network.reset(links, share);
                launcher.recorder().record(EventKind.DEPLOYMENT, null, null, "connections reset on " + target());
            });
        }

        private Fault apply(Kind kind, LinkRule.Factory rule, String effect) {
            return inject(kind, rule, effect + " on " + target());
        }

        private String target() {
            return share < 1 ? links + ", share " + share : links.toString();
        }

        private Fault inject(Kind kind, LinkRule.Factory rule, String description) {
            FaultRegistry faults = deployment.faultRegistry();
            return faults.inject(
                    Category.LINK,
                    FaultScope.ofLinks(kind, links),
                    () -> new NetworkFault(faults, network.apply(links, share, rule, description)));
        }
    }
}
