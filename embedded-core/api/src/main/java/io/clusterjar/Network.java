package io.clusterjar;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.NetworkFaults;
import io.clusterjar.internal.fault.Targets;
import io.clusterjar.internal.fault.spec.FaultTable;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.simulation.plan.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final RedisDeployment deployment;

    /** Tests replace this to emulate a machine on which only 127.0.0.1 is local. */
    Predicate<String> isLocalAddress = new Predicate<>() {
        @Override
        public boolean test(String host) {
            return SourceAddresses.isLocal(host);
        }
    };

    Network(RedisDeployment deployment) {
        this.deployment = deployment;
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
        return isolate(group, Cut.BLACKHOLE);
    }

    /** Isolates one endpoint with the given cut. See {@link #isolate(Endpoint...)}. */
    public Fault isolate(Endpoint one, Cut cut) {
        Objects.requireNonNull(one, "one");
        return isolate(List.of(one), cut);
    }

    /** Isolates a group with the given cut. See {@link #isolate(Endpoint...)}. */
    public Fault isolate(Collection<? extends Endpoint> group, Cut cut) {
        Objects.requireNonNull(cut, "cut");
        Objects.requireNonNull(group, "group");
        return injector().link(cut.applyTo(FaultValue.of(Kind.ISOLATE, "a", selectorOf("group", group))));
    }

    /** Partitions two endpoints from each other with {@link Cut#BLACKHOLE}. */
    public Fault partition(Endpoint a, Endpoint b) {
        return partition(a, b, Cut.BLACKHOLE);
    }

    /** Partitions two endpoints from each other. A one-way cut blocks traffic from {@code a} to {@code b}. */
    public Fault partition(Endpoint a, Endpoint b, Cut cut) {
        Objects.requireNonNull(a, "a");
        Objects.requireNonNull(b, "b");
        return partition(List.of(a), List.of(b), cut);
    }

    /** Partitions two groups with {@link Cut#BLACKHOLE}. See {@link #partition(Collection, Collection, Cut)}. */
    public Fault partition(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b) {
        return partition(a, b, Cut.BLACKHOLE);
    }

    /**
     * Partitions two groups from each other. Traffic within a group, and with endpoints in neither group, is
     * unaffected. Clients without a view are in neither group.
     *
     * @throws IllegalArgumentException if a group is empty or the groups overlap
     */
    public Fault partition(Collection<? extends Endpoint> a, Collection<? extends Endpoint> b, Cut cut) {
        Objects.requireNonNull(cut, "cut");
        Link sides = links(a, b);
        return injector().link(cut.applyTo(FaultValue.of(Kind.PARTITION, sides.selection)));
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
        Selector first = selectorOf("a", a);
        Selector second = selectorOf("b", b);
        for (Endpoint endpoint : a) {
            if (b.contains(endpoint)) {
                throw new IllegalArgumentException(
                        endpoint.name() + " is on both sides; the two groups must not overlap");
            }
        }
        return between(first, second);
    }

    private Link between(Selector a, Selector b) {
        checkFaultsSupported();
        return new Link(injector(), Map.of("a", a, "b", b));
    }

    /** Selects the links between a group and all other endpoints. */
    public Link linksOf(Endpoint... group) {
        Objects.requireNonNull(group, "group");
        return linksOf(Arrays.asList(group));
    }

    /** Selects the links between a group and all other endpoints. */
    public Link linksOf(Collection<? extends Endpoint> group) {
        Objects.requireNonNull(group, "group");
        return between(selectorOf("group", group), Selector.rest());
    }

    /** Selects all links. */
    public Link allLinks() {
        return between(Selector.all(), Selector.rest());
    }

    /** Selects what all servers send to all clients, including servers and client views that are added later. */
    public Link repliesToClients() {
        return between(Selector.all(), Selectors.Group.CLIENTS).oneWay();
    }

    /** Selects what all clients send to all servers, including servers and client views that are added later. */
    public Link requestsFromClients() {
        return between(Selectors.Group.CLIENTS, Selector.all()).oneWay();
    }

    /**
     * Selects cluster bus messages to hold, drop or duplicate.
     *
     * @param types the message types; all types if empty
     */
    public Messages messages(BusMessageType... types) {
        Objects.requireNonNull(types, "types");
        checkFaultsSupported();
        return new Messages(
                this, FaultValue.of(Kind.HOLD_MESSAGES, "types", types.length == 0 ? null : List.of(types)));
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
        return injector().tcpRetries(FaultValue.of(Kind.TCP_RETRIES, "retries", retries));
    }

    /** Heals all network and request faults. Paused and crashed nodes are not affected. */
    public void heal() {
        deployment.internal().checkOpen();
        deployment.internal().atSafepoint(deployment.internal().faultRegistry()::healNetwork);
    }

    /** Returns the descriptions of the active network faults, oldest first. Empty once the deployment is closed. */
    public List<String> faults() {
        List<String> all = new ArrayList<>();
        Deployment internal = deployment.internal();
        internal.launcher().ifOpen(() -> all.addAll(internal.faultRegistry().describeNetwork()));
        return all;
    }

    NetworkFaults injector() {
        return new NetworkFaults(deployment.internal());
    }

    private void checkFaultsSupported() {
        injector().checkSupported(isLocalAddress);
    }

    /** Returns the selector that names the endpoints, which must belong to this deployment. */
    Selector selectorOf(String parameter, Collection<? extends Endpoint> endpoints) {
        checkFaultsSupported();
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException(parameter + "=[] must name at least one endpoint");
        }
        if (endpoints.stream().anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException(parameter + "=" + endpoints + " must not contain null");
        }
        return Targets.selectorOf(
                endpoints.stream().map(deployment::endpointName).toList());
    }

    /**
     * An immutable selection of links to degrade. Restrict it with {@link #oneWay}, {@link #on} or {@link #share}, then inject a fault.
     */
    public static final class Link {
        private final NetworkFaults injector;
        /** The arguments that every link fault has. */
        private final Map<String, Object> selection;

        private Link(NetworkFaults injector, Map<String, Object> selection) {
            this.injector = injector;
            this.selection = selection;
        }

        private Link with(String name, Object value) {
            Map<String, Object> changed = new HashMap<>(selection);
            changed.put(name, FaultTable.of(Kind.CUT).parameter(name).convert(value));
            return new Link(injector, changed);
        }

        /** Returns a copy that selects only the direction from the first side to the second. */
        public Link oneWay() {
            // All links include both directions of each.
            return selection.get("a") == Selector.all() && selection.get("b") == Selector.rest()
                    ? this
                    : with("oneWay", true);
        }

        /** Returns a copy that selects only the given traffic types. */
        public Link on(Plane first, Plane... others) {
            Objects.requireNonNull(first, "first");
            Objects.requireNonNull(others, "others");
            Set<Plane> planes = EnumSet.of(first);
            planes.addAll(List.of(others));
            return with("planes", planes);
        }

        /**
         * Returns a copy that selects only a share of the connections, open and future. Of {@code n} connections
         * between two endpoints, a fault affects {@code n * share}, rounded up or down. The deployment's seed decides which.
         *
         * @param share 0 to 1; replaces an earlier share
         */
        public Link share(double share) {
            return with("share", share);
        }

        /** Delays all traffic by {@code latency} of cluster time. */
        public Fault latency(Duration latency) {
            return latency(latency, Duration.ZERO);
        }

        /** Delays all traffic by {@code latency} plus a random time of up to {@code jitter}. Order is preserved. */
        public Fault latency(Duration latency, Duration jitter) {
            Objects.requireNonNull(jitter, "jitter");
            Objects.requireNonNull(latency, "latency");
            return inject(Kind.LATENCY, latency, jitter);
        }

        /**
         * Drops TCP segments at random, each at most six times in a row. TCP retransmits them, so loss appears as
         * delay. To drop all traffic, use a partition.
         *
         * @param probability 0 to 1
         */
        public Fault loss(double probability) {
            return inject(Kind.LOSS, probability);
        }

        /**
         * Limits the bandwidth. To stop all traffic, use {@link #cut}.
         *
         * @param bytesPerSecond bytes per second of cluster time, at least 1
         */
        public Fault bandwidth(long bytesPerSecond) {
            return inject(Kind.BANDWIDTH, bytesPerSecond);
        }

        /** Alternates between passing traffic for {@code up} and dropping it for {@code down}, starting with up. */
        public Fault flaky(Duration up, Duration down) {
            Objects.requireNonNull(down, "down");
            Objects.requireNonNull(up, "up");
            return inject(Kind.FLAKY, up, down);
        }

        /** Cuts the selected connections, like a partition. */
        public Fault cut(CutMode mode) {
            return inject(Kind.CUT, Objects.requireNonNull(mode, "mode"));
        }

        /**
         * Delivers the data of each connection in small pieces. With TLS, the encrypted bytes are sliced.
         *
         * <p>A frozen clock stalls the stream. A client that reads late receives several pieces at once.
         *
         * @param maxBytes the size of a piece, at least 1
         * @param gap the cluster time between two pieces; positive
         */
        public Fault slice(int maxBytes, Duration gap) {
            Objects.requireNonNull(gap, "gap");
            return inject(Kind.SLICE, maxBytes, gap);
        }

        /**
         * Closes each connection once it has delivered {@code bytes} in a selected direction, counted from now or from
         * its start. With TLS, the handshake and the encrypted bytes count.
         *
         * @param bytes at least 0, which closes a connection instead of delivering its next byte
         */
        public Fault closeAfter(long bytes) {
            return inject(Kind.CLOSE_AFTER, bytes);
        }

        /**
         * Silently drops each connection that carries no data in either direction for {@code timeout}, as a load
         * balancer does. Neither end is notified, and later data is lost in both directions, even with {@link #oneWay}.
         * Healing resets the dropped connections.
         *
         * <p>TCP keepalive with a shorter idle time prevents the drop: that of a node ({@code tcp-keepalive}, 300
         * seconds by default), and in a simulation also that of a client.
         *
         * @param timeout positive cluster time, counted from now at the earliest
         */
        public Fault dropIdle(Duration timeout) {
            Objects.requireNonNull(timeout, "timeout");
            return inject(Kind.DROP_IDLE, timeout);
        }

        /** Resets the connections that are currently open. New connections are unaffected. */
        public void reset() {
            injector.reset(FaultValue.of(Kind.CUT, selection));
        }

        /** Injects a fault with the arguments of its own parameters, in the order of its row. */
        private Fault inject(Kind kind, Object... own) {
            Map<String, Object> arguments = new HashMap<>(selection);
            for (int i = 0; i < own.length; i++) {
                arguments.put(FaultTable.of(kind).ownParameters().get(i).name(), own[i]);
            }
            return injector.link(FaultValue.of(kind, arguments));
        }
    }
}
