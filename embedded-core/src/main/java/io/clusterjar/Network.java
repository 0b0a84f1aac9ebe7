package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.process.SourceAddresses;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.virtual.Endpoints;
import io.clusterjar.net.virtual.LinkId;
import io.clusterjar.net.virtual.Links;
import io.clusterjar.net.virtual.Rule;
import io.clusterjar.net.virtual.Rules;
import io.clusterjar.net.virtual.TcpTimes;
import io.clusterjar.net.virtual.VirtualNetwork;
import io.clusterjar.timeline.EventKind;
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
 * The network of a deployment, and what a test does to it. It carries everything: the clients' connections, the cluster
 * bus, replication.
 *
 * <p>Faults stack; each heals when it is closed. A fault is in force on every link, also for what is on its way, when
 * the call returns. Any thread may call that is not a node's own.
 *
 * @since 0.1.0
 */
public final class Network {
    /** Linux' own. */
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
     * Cuts a group off from all other nodes and from all clients that do not stand with one of the group ({@link
     * ClientView#placeWith}): {@link Cut#BLACKHOLE}. Within the group everything works.
     *
     * @param group one node or view, or several
     */
    public Fault isolate(Endpoint... group) {
        Objects.requireNonNull(group, "group");
        return isolate(Arrays.asList(group));
    }

    /** As {@link #isolate(Endpoint...)}. */
    public Fault isolate(Collection<? extends Endpoint> group) {
        Objects.requireNonNull(group, "group");
        return isolate(group, Cut.BLACKHOLE);
    }

    /** As {@link #isolate(Endpoint...)}, with the cut of your choice. */
    public Fault isolate(Endpoint one, Cut cut) {
        Objects.requireNonNull(cut, "cut");
        Objects.requireNonNull(one, "one");
        return isolate(List.of(one), cut);
    }

    /** As {@link #isolate(Endpoint...)}, with the cut of your choice. */
    public Fault isolate(Collection<? extends Endpoint> group, Cut cut) {
        Objects.requireNonNull(cut, "cut");
        Objects.requireNonNull(group, "group");
        List<String> names = names("group", group);
        return cut("isolation of", Links.between(Endpoints.of(names), Endpoints.allBut(names)), cut);
    }

    /** Cuts the link between two: {@link Cut#BLACKHOLE}. */
    public Fault partition(Endpoint a, Endpoint b) {
        Objects.requireNonNull(a, "a");
        Objects.requireNonNull(b, "b");
        return partition(a, b, Cut.BLACKHOLE);
    }

    /** Cuts the link between two. */
    public Fault partition(Endpoint a, Endpoint b, Cut cut) {
        Objects.requireNonNull(a, "a");
        Objects.requireNonNull(b, "b");
        Objects.requireNonNull(cut, "cut");
        return partition(List.of(a), List.of(b), cut);
    }

    /** As {@link #partition(Collection, Collection, Cut)}: {@link Cut#BLACKHOLE}. */
    public Fault partition(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b) {
        Objects.requireNonNull(b, "b");
        return partition(a, b, Cut.BLACKHOLE);
    }

    /**
     * Cuts the links between two sides; within each side, and to whoever is on neither, everything works. Clients
     * without a view of their own are on neither side.
     */
    public Fault partition(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b, Cut cut) {
        Objects.requireNonNull(b, "b");
        Objects.requireNonNull(cut, "cut");
        return cut("partition of", between(a, b), cut);
    }

    private Fault cut(String verb, Links between, Cut cut) {
        Links links = cut.of(between);
        String description = verb + " " + links + " (" + cut.word() + ")";
        return Behind.ask(() ->
                new NamedFault(deployment.launcher(), network.apply(links, cut.rule(), description), description));
    }

    private Links between(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b) {
        List<String> left = names("a", a);
        List<String> right = names("b", b);
        for (String name : left) {
            if (right.contains(name)) {
                throw new IllegalArgumentException(name + " is on both sides");
            }
        }
        return Links.between(Endpoints.of(left), Endpoints.of(right));
    }

    /** The link between two, both ways and all planes, to be made slow, lossy or flaky. */
    public Link link(Endpoint a, Endpoint b) {
        Objects.requireNonNull(a, "a");
        Objects.requireNonNull(b, "b");
        return links(List.of(a), List.of(b));
    }

    /** The links between two sides, both ways and all planes. */
    public Link links(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b) {
        Objects.requireNonNull(b, "b");
        return new Link(deployment.launcher(), network, between(a, b));
    }

    /** All links between these and everybody else. */
    public Link linksOf(Endpoint... group) {
        Objects.requireNonNull(group, "group");
        return linksOf(Arrays.asList(group));
    }

    /** All links between these and everybody else. */
    public Link linksOf(Collection<? extends Endpoint> group) {
        Objects.requireNonNull(group, "group");
        List<String> names = names("group", group);
        return new Link(deployment.launcher(), network, Links.between(Endpoints.of(names), Endpoints.allBut(names)));
    }

    /** Every link that there is. */
    public Link allLinks() {
        checkOurs();
        return new Link(deployment.launcher(), network, Links.all());
    }

    /** Whole messages of the cluster bus, to be held, dropped or doubled. */
    public Messages messages(BusMessageType... types) {
        Objects.requireNonNull(types, "types");
        checkOurs();
        return new Messages(this, deployment.launcher(), network, types);
    }

    /**
     * How often TCP sends bytes again that nobody acknowledges, before the connection has timed out:
     * {@code net.ipv4.tcp_retries2} of every machine. For connections that are made from now on; a client outside this
     * JVM follows its own kernel.
     *
     * @param retries 0 to 255; Linux' 15, which is so without this call, gives 924.6 s of cluster time, 8 give 102.2
     *     s, 5 give 12.6 s
     * @return closing it gives Linux' number again; another call takes its place
     */
    public Fault tcpRetries(int retries) {
        checkOurs();
        if (retries < 0 || retries > MAX_TCP_RETRIES) {
            throw new IllegalArgumentException("retries=" + retries + " is not within 0 to " + MAX_TCP_RETRIES);
        }
        TcpTimes times = TcpTimes.LINUX.withRetries(retries);
        NodeFaults faults = deployment.nodeFaults();
        String description = "TCP gives up after " + retries + " retries";
        Runnable heal = () -> network.times(TcpTimes.LINUX);
        return times.equals(TcpTimes.LINUX)
                ? faults.end(NodeFault.Kind.TCP_RETRIES, null, description, heal)
                : faults.begin(NodeFault.Kind.TCP_RETRIES, null, description, () -> network.times(times), heal);
    }

    /** Heals every fault of the network; paused and crashed nodes stay as they are. */
    public void heal() {
        deployment.checkOpen();
        Behind.run(() -> network.together(() -> {
            network.heal();
            deployment.nodeFaults().heal(NodeFault.Kind.TCP_RETRIES);
        }));
    }

    /** What is broken now, oldest first, each in one line; nothing after the end. */
    public List<String> faults() {
        List<String> all = new ArrayList<>();
        deployment.launcher().ifOpen(() -> {
            network.faults().forEach(fault -> all.add(fault.description()));
            NodeFault retries = deployment.nodeFaults().find(NodeFault.Kind.TCP_RETRIES, null);
            if (retries != null) {
                all.add(retries.description());
            }
        });
        return all;
    }

    /** Returns true if client traffic between two endpoints is cut in either direction. */
    boolean separates(String client, String node) {
        return network.isCutForGood(new LinkId(client, node, StreamPlane.CLIENT))
                || network.isCutForGood(new LinkId(node, client, StreamPlane.CLIENT));
    }

    /** Clients of servers that are not the deployment's do not come through it. */
    private void checkOurs() {
        deployment.checkOpen();
        deployment.requireOwn("a fault of the network");
        if (deployment.engine() == NodeEngine.PROCESS) {
            SourceAddresses.firstMissing(deployment.nodes().size(), isLocalAddress)
                    .ifPresent(address -> {
                        throw EngineLimitException.missingLoopbackAddress(address);
                    });
        }
    }

    /** The names of endpoints, all of this deployment. */
    List<String> names(String parameter, Collection<? extends Endpoint> endpoints) {
        checkOurs();
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException(parameter + "=[] names nobody");
        }
        if (endpoints.stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException(parameter + "=" + endpoints + " names null");
        }
        return endpoints.stream().map(deployment::endpointName).toList();
    }

    /**
     * Links that can be made worse than they are; which of them is said first, as they become so at once. Immutable.
     */
    public static final class Link {
        private final Launcher launcher;
        private final VirtualNetwork network;
        private final Links links;

        private Link(Launcher launcher, VirtualNetwork network, Links links) {
            this.launcher = launcher;
            this.network = network;
            this.links = links;
        }

        /** Only in the direction from the first to the second. */
        public Link oneWay() {
            return new Link(launcher, network, links.oneWay());
        }

        /** Only on these planes. */
        public Link on(Plane first, Plane... others) {
            Objects.requireNonNull(first, "first");
            Objects.requireNonNull(others, "others");
            Set<Plane> planes = EnumSet.of(first);
            planes.addAll(List.of(others));
            return new Link(launcher, network, links.on(Plane.inner(planes)));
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

        /** Everything takes {@code latency} of cluster time longer. */
        public Fault latency(Duration latency) {
            Objects.requireNonNull(latency, "latency");
            return latency(latency, Duration.ZERO);
        }

        /** Everything takes {@code latency} longer, and by chance up to {@code jitter} more; order is kept. */
        public Fault latency(Duration latency, Duration jitter) {
            Objects.requireNonNull(jitter, "jitter");
            Objects.requireNonNull(latency, "latency");
            return apply(Rules.latency(latency, jitter), "latency " + latency + " +" + jitter);
        }

        /**
         * Each segment is lost with this probability, at most six times in a row; as TCP sends it again, it and what
         * follows come later. To lose everything, cut the link.
         *
         * @param probability 0 to 1
         */
        public Fault loss(double probability) {
            return apply(Rules.loss(probability), "loss " + probability);
        }

        /**
         * At most so many bytes a second of cluster time pass.
         *
         * @param bytesPerSecond 1 or more
         */
        public Fault bandwidth(long bytesPerSecond) {
            return apply(Rules.bandwidth(bytesPerSecond), "bandwidth " + bytesPerSecond + " B/s");
        }

        /** Works for {@code up}, is a black hole for {@code down}, and so on; begins up. */
        public Fault flaky(Duration up, Duration down) {
            Objects.requireNonNull(down, "down");
            Objects.requireNonNull(up, "up");
            return apply(Rules.flaky(up, down), "flaky up " + up + " down " + down);
        }

        /** Resets all streams that are open on it now; new ones can be opened. */
        public void reset() {
            Behind.atSafepoint(launcher, () -> {
                network.reset(links);
                launcher.recorder().record(EventKind.DEPLOYMENT, null, null, "connections reset on " + links);
            });
        }

        private Fault apply(Rule.Factory rule, String what) {
            String description = what + " on " + links;
            return Behind.ask(() -> new NamedFault(launcher, network.apply(links, rule, description), description));
        }
    }
}
