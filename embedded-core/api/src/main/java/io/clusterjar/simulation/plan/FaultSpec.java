package io.clusterjar.simulation.plan;

import io.clusterjar.BusMessageType;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.CutMode;
import io.clusterjar.Endpoint;
import io.clusterjar.Fault;
import io.clusterjar.Network;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.simulation.plan.FaultCombinators;
import io.clusterjar.internal.simulation.plan.FaultSelectors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable description of a fault, which can be injected into any deployment. {@code toString} returns the text
 * form, and {@link FaultText#parse} parses it.
 *
 * @since 0.1.0
 */
public sealed interface FaultSpec
        permits FaultSpec.Partition,
                FaultSpec.MajoritiesRing,
                FaultSpec.Bridge,
                FaultSpec.WeakLink,
                FaultSpec.Crash,
                FaultSpec.Pause,
                FaultSpec.Skew,
                FaultSpec.Drift,
                FaultSpec.Messages,
                FaultSpec.DiskTrouble,
                RequestTrouble,
                Restart,
                Order {
    /** Injects the fault. Closing the result heals it. If a selector matches nothing, the result is inactive. */
    Fault inject(RedisDeployment deployment);

    /** Returns the first word of the text form, such as {@code cut}. */
    default String verb() {
        String text = toString();
        return text.substring(0, text.indexOf(' '));
    }

    /** Returns the names of the clients that the fault targets. */
    default List<String> clientNames() {
        return FaultSelectors.of(this).stream()
                .flatMap(side -> side.clientNames().stream())
                .toList();
    }

    /** Returns the reason why the fault can never have an effect in the topology, or empty if it can. */
    default Optional<String> trouble(Topology topology) {
        return FaultSelectors.validate(this, topology);
    }

    private static <E extends Enum<E>> Set<E> nonEmptyCopy(String name, Set<E> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException(name + "=[] must not be empty");
        }
        return Collections.unmodifiableSet(EnumSet.copyOf(values));
    }

    /**
     * A network partition between two sides.
     *
     * @param a the first side
     * @param b the second side; {@link Selector#rest()} for all other nodes and clients
     * @param planes the traffic types to cut; not empty
     * @param oneWay true to cut only traffic from {@code a} to {@code b}
     * @param mode the behaviour of the cut connections
     */
    record Partition(Selector a, Selector b, Set<Plane> planes, boolean oneWay, CutMode mode) implements FaultSpec {
        /** Validates the sides and copies the planes. */
        public Partition {
            Objects.requireNonNull(b, "b");
            Objects.requireNonNull(mode, "mode");
            Objects.requireNonNull(planes, "planes");
            a = FaultSelectors.requireFirstSide("cut", a);
            planes = nonEmptyCopy("planes", planes);
        }

        /** Creates a two-way {@link CutMode#BLACKHOLE} partition on all planes. */
        public Partition(Selector a, Selector b) {
            this(a, b, EnumSet.allOf(Plane.class), false, CutMode.BLACKHOLE);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            List<Endpoint> left = a.bind(deployment);
            if (b == Selector.rest()) {
                return left.isEmpty()
                        ? FaultCombinators.inactive(this)
                        : deployment.network().isolate(left, cut());
            }
            List<Endpoint> right = new ArrayList<>(b.bind(deployment));
            right.removeAll(left);
            return left.isEmpty() || right.isEmpty()
                    ? FaultCombinators.inactive(this)
                    : deployment.network().partition(left, right, cut());
        }

        private Cut cut() {
            Plane[] others = planes.stream().skip(1).toArray(Plane[]::new);
            Cut onPlanes = Cut.of(mode).on(planes.iterator().next(), others);
            return oneWay ? onPlanes.oneWay() : onPlanes;
        }

        @Override
        public String toString() {
            return FaultText.of(this);
        }
    }

    /**
     * A ring partition: each node is cut off from the nodes opposite it, so each reaches a different majority.
     *
     * @param nodes the nodes on the ring; fewer than four have no effect
     */
    record MajoritiesRing(Selector nodes) implements FaultSpec {
        /** Validates that the selector contains only nodes. */
        public MajoritiesRing {
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireNodes("ring", nodes);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            List<ServerNode> ring = FaultSelectors.resolveServers(nodes, deployment);
            int size = ring.size();
            int reach = (size / 2 + 1) / 2; // neighbours per side; a majority including the node itself
            List<Fault> cuts = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                for (int j = i + 1; j < size; j++) {
                    int distance = Math.min(j - i, size - (j - i));
                    if (distance > reach) {
                        cuts.add(deployment.network().partition(ring.get(i), ring.get(j)));
                    }
                }
            }
            return FaultCombinators.combine(this, cuts);
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            int maxServers =
                    nodes instanceof Selector.Nodes named ? named.indices().size() : topology.servers();
            return FaultSelectors.validate(this, topology)
                    .or(() -> maxServers < FaultSelectors.MIN_RING_SERVERS
                            ? Optional.of(this + " has no effect: a ring needs at least "
                                    + FaultSelectors.MIN_RING_SERVERS + " nodes")
                            : Optional.empty());
        }

        @Override
        public String toString() {
            return "ring " + nodes;
        }
    }

    /**
     * A partition between two groups, both of which can still reach the remaining nodes.
     *
     * @param a the first group
     * @param b the second group
     */
    record Bridge(Selector a, Selector b) implements FaultSpec {
        /** Validates the sides. */
        public Bridge {
            Objects.requireNonNull(b, "b");
            a = FaultSelectors.requireFirstSide("bridge", a);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return new Partition(a, b).inject(deployment);
        }

        @Override
        public String toString() {
            return "bridge " + a + " " + b;
        }
    }

    /**
     * Degraded links between two sides.
     *
     * @param a the first side
     * @param b the second side; {@link Selector#rest()} for all other nodes and clients
     * @param planes the traffic types to degrade; not empty
     * @param weakness the kind of degradation
     */
    record WeakLink(Selector a, Selector b, Set<Plane> planes, Weakness weakness) implements FaultSpec {
        /** Validates the sides and copies the planes. */
        public WeakLink {
            Objects.requireNonNull(b, "b");
            Objects.requireNonNull(planes, "planes");
            Objects.requireNonNull(weakness, "weakness");
            a = FaultSelectors.requireFirstSide(weakness.verb(), a);
            planes = nonEmptyCopy("planes", planes);
        }

        /** Creates a fault that degrades all planes. */
        public WeakLink(Selector a, Selector b, Weakness weakness) {
            this(a, b, EnumSet.allOf(Plane.class), weakness);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            Network network = deployment.network();
            boolean oneWay = weakness instanceof Weakness.Restricted restricted && restricted.oneWay();
            if (a == Selector.all() && b == Selector.rest() && !oneWay) {
                return weakness.apply(on(network.allLinks()));
            }
            List<Endpoint> left = a.bind(deployment);
            if (b == Selector.rest()) {
                return left.isEmpty() ? FaultCombinators.inactive(this) : weakness.apply(on(network.linksOf(left)));
            }
            List<Endpoint> right = b.bind(deployment);
            List<Fault> links = new ArrayList<>();
            for (int i = 0; i < left.size(); i++) {
                Endpoint from = left.get(i);
                for (Endpoint to : right) {
                    boolean done = !oneWay
                            && right.contains(from)
                            && left.subList(0, i).contains(to); // reverse pair
                    if (to != from && !done) {
                        links.add(weakness.apply(on(network.link(from, to))));
                    }
                }
            }
            return FaultCombinators.combine(this, links);
        }

        private Network.Link on(Network.Link links) {
            Plane[] others = planes.stream().skip(1).toArray(Plane[]::new);
            return links.on(planes.iterator().next(), others);
        }

        @Override
        public String toString() {
            return FaultText.of(this);
        }
    }

    /**
     * A node crash. The node restarts when the fault is healed.
     *
     * @param nodes the nodes to crash
     * @param mode the kind of crash; after {@link CrashMode#POWER_LOSS}, peers get no response until the restart
     */
    record Crash(Selector nodes, CrashMode mode) implements FaultSpec {
        /** Validates that the selector contains only nodes. */
        public Crash {
            Objects.requireNonNull(mode, "mode");
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireNodes("crash", nodes);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEach(this, nodes, deployment, FaultCombinators::isUp, node -> {
                Fault crash = node.crash(mode);
                return FaultCombinators.healedBy(crash.description(), () -> {
                    if (crash.isActive()) { // otherwise the node has already been restarted
                        FaultCombinators.restart(node);
                    }
                });
            });
        }

        @Override
        public String toString() {
            return FaultText.of(this);
        }
    }

    /**
     * A process pause, like a long garbage collection.
     *
     * @param nodes the nodes to pause
     */
    record Pause(Selector nodes) implements FaultSpec {
        /** Validates that the selector contains only nodes. */
        public Pause {
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireNodes("pause", nodes);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEach(this, nodes, deployment, ServerNode::isRunning, ServerNode::pause);
        }

        @Override
        public String toString() {
            return "pause " + nodes;
        }
    }

    /**
     * An offset of a node's wall clock.
     *
     * @param nodes the affected nodes
     * @param difference the offset; negative sets the clock back
     */
    record Skew(Selector nodes, Duration difference) implements FaultSpec {
        /** Validates the arguments and truncates the offset to milliseconds. */
        public Skew {
            Objects.requireNonNull(difference, "difference");
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireNodes("skew", nodes);
            difference = Duration.ofMillis(
                    TimeLimits.checkMagnitude("difference", difference).toMillis());
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEach(
                    this, nodes, deployment, node -> true, node -> node.clock().skew(difference));
        }

        @Override
        public String toString() {
            return "skew " + nodes + " by=" + difference.toMillis();
        }
    }

    /**
     * Clock drift: a node's clocks run fast or slow.
     *
     * @param nodes the affected nodes
     * @param rate node seconds per second; greater than 0 and at most 100
     */
    record Drift(Selector nodes, double rate) implements FaultSpec {
        /** Validates the selector and the rate. */
        public Drift {
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireNodes("drift", nodes);
            if (!(rate > 0 && rate <= 100)) {
                throw new IllegalArgumentException("rate=" + rate + " must be greater than 0 and at most 100");
            }
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEach(
                    this, nodes, deployment, node -> true, node -> node.clock().drift(rate));
        }

        @Override
        public String toString() {
            return "drift " + nodes + " rate=" + rate;
        }
    }

    /**
     * A fault that holds, drops or duplicates cluster bus messages.
     *
     * @param types the message types; not empty
     * @param from the senders
     * @param to the receivers
     * @param action the action applied to matching messages
     */
    record Messages(Set<BusMessageType> types, Selector from, Selector to, Action action) implements FaultSpec {
        /** The action applied to a matching message. */
        public enum Action {
            /** Holds the message until the fault is healed. */
            HOLD,
            /** Drops the message. */
            DROP,
            /** Delivers the message twice. */
            DUPLICATE
        }

        /** Validates the selectors and copies the types. */
        public Messages {
            Objects.requireNonNull(action, "action");
            Objects.requireNonNull(from, "from");
            Objects.requireNonNull(to, "to");
            Objects.requireNonNull(types, "types");
            from = FaultSelectors.requireNodes("messages", from);
            to = FaultSelectors.requireNodes("messages", to);
            types = nonEmptyCopy("types", types);
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            List<ClusterNode> senders = FaultSelectors.resolveNodes(from, deployment);
            List<ClusterNode> receivers = FaultSelectors.resolveNodes(to, deployment);
            if (senders.isEmpty() || receivers.isEmpty()) {
                return FaultCombinators.inactive(this);
            }
            io.clusterjar.Messages messages = deployment
                    .network()
                    .messages(types.toArray(BusMessageType[]::new))
                    .from(senders.toArray(ClusterNode[]::new))
                    .to(receivers.toArray(ClusterNode[]::new));
            return switch (action) {
                case HOLD -> messages.hold();
                case DROP -> messages.drop();
                case DUPLICATE -> messages.duplicate();
            };
        }

        @Override
        public Optional<String> trouble(Topology topology) {
            return FaultSelectors.validateCluster(this, topology).or(() -> FaultSelectors.validate(this, topology));
        }

        @Override
        public String toString() {
            return FaultText.of(this);
        }
    }

    /**
     * A disk fault. A node that cannot write {@code nodes.conf} exits, and restarts when the fault is healed.
     *
     * @param nodes the affected nodes
     * @param kind the kind of failure
     * @param delay the fsync latency: 1 ms or more for {@link Kind#SLOW}, otherwise zero
     */
    record DiskTrouble(Selector nodes, Kind kind, Duration delay) implements FaultSpec {
        /** The kind of disk failure. */
        public enum Kind {
            /** Every fsync fails. */
            FAIL_FSYNC,
            /** The disk is full. */
            FULL,
            /** Every fsync is delayed. */
            SLOW
        }

        /** Validates the arguments and truncates the delay to milliseconds. */
        public DiskTrouble {
            Objects.requireNonNull(delay, "delay");
            Objects.requireNonNull(kind, "kind");
            Objects.requireNonNull(nodes, "nodes");
            nodes = FaultSelectors.requireNodes("disk", nodes);
            delay = Duration.ofMillis(TimeLimits.check("delay", delay).toMillis());
            if ((kind == Kind.SLOW) == delay.isZero()) {
                throw new IllegalArgumentException("delay=" + Durations.format(delay)
                        + " must be 1ms or more for kind=SLOW, and zero for other kinds");
            }
        }

        @Override
        public Fault inject(RedisDeployment deployment) {
            return FaultCombinators.injectEach(this, nodes, deployment, node -> true, node -> {
                Fault fault =
                        switch (kind) {
                            case FAIL_FSYNC -> node.disk().failFsync();
                            case FULL -> node.disk().full();
                            case SLOW -> node.disk().slow(delay);
                        };
                return FaultCombinators.healedBy(fault.description(), () -> {
                    fault.close();
                    if (Internals.isDownWithoutFault(node)) {
                        FaultCombinators.restart(node);
                    }
                });
            });
        }

        @Override
        public String toString() {
            return "disk " + nodes + " kind=" + kind + (kind == Kind.SLOW ? " by=" + delay.toMillis() : "");
        }
    }
}
