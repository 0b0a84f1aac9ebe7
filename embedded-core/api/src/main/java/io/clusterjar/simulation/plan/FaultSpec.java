package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.BusMessageType;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.Fault;
import io.clusterjar.MessageFault;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.fault.FaultInjector;
import io.clusterjar.internal.fault.spec.FaultSyntax;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.LegacySyntax;
import io.clusterjar.internal.simulation.plan.TopologyCheck;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * An immutable description of a fault of any {@linkplain ActiveFault.Kind kind}, which can be injected into any
 * deployment or be a step of a {@link FaultPlan}. Equal faults have the same text form.
 *
 * <p>The text form is the kind in kebab case, its {@linkplain Selector targets}, and {@code name=value} options.
 * Durations have units. The manual's page on fault plans lists the parameters of each kind.
 *
 * <pre>{@code
 * FaultSpec slow = FaultSpec.parse("latency master(cart:42) rest latency=200ms planes=client");
 * try (Fault fault = cluster.inject(slow)) {
 *     ...
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
@SuppressWarnings("deprecation") // permits the deprecated records
public sealed interface FaultSpec
        permits GeneralSpec,
                FaultSpec.Partition,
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
    /**
     * Parses the text form, without the times of a step. The old spelling is also accepted.
     *
     * <p>In the old spelling, which replay lines use, a number without a unit is in milliseconds. The exceptions are
     * {@code latency} and {@code jitter} of {@code slow}, which are microseconds. The names differ as follows:
     *
     * <ul>
     *   <li>{@code cut A B} is {@code partition A B}, {@code cut A rest} is {@code isolate A}, and {@code way=one} is
     *       {@code oneWay=true}. {@code cut} is the link fault only with {@code share=}.
     *   <li>{@code slow} is {@code latency}, and {@code lossy} is {@code loss}.
     *   <li>{@code narrow bytes=} is {@code bandwidth bytesPerSecond=}.
     *   <li>{@code slice bytes=} is {@code slice maxBytes=}.
     *   <li>{@code close} is {@code close-after}, and {@code idle} is {@code drop-idle}.
     *   <li>{@code messages action=HOLD} is {@code hold-messages}.
     *   <li>{@code requests command=} is {@code request commands=}.
     *   <li>{@code crash mode=POWER_LOSS} is {@code crash powerLoss=true}.
     *   <li>{@code skew by=} is {@code skew offset=}.
     *   <li>{@code disk kind=SLOW by=} is {@code slow-disk duration=}.
     *   <li>{@code relocate A old=} is {@code address A oldAddress=}.
     *   <li>{@code reassign A B} is {@code address A successor=B}.
     *   <li>{@code config A hz=100} is {@code config A name=hz value=100}.
     * </ul>
     *
     * @throws IllegalArgumentException if the text is malformed
     * @since 0.1.0
     */
    static FaultSpec parse(String text) {
        return FaultSyntax.parse(Objects.requireNonNull(text, "text")).spec();
    }

    /**
     * Returns the fault with these arguments.
     *
     * @param arguments by parameter name; each has a type that {@link #arguments} lists, or is a string such as
     *     {@code "200ms"} or {@code "node-1,node-2"}
     * @throws IllegalArgumentException if an argument is invalid, unknown or missing
     * @since 0.1.0
     */
    static FaultSpec of(ActiveFault.Kind kind, Map<String, ?> arguments) {
        FaultValue value =
                FaultValue.of(Objects.requireNonNull(kind, "kind"), Objects.requireNonNull(arguments, "arguments"));
        return ReleasedRecords.recordOf(value).orElse(new GeneralSpec(value));
    }

    /**
     * Returns the kind.
     *
     * @since 0.1.0
     */
    default ActiveFault.Kind faultKind() {
        return ReleasedRecords.valueOf(this).kind();
    }

    /**
     * Returns the arguments by parameter name, including defaults. Each is a {@link Selector}, {@link Duration},
     * {@code Long}, {@code Double}, {@code Boolean}, {@code String} or enum constant, or a {@code List} of those.
     *
     * @since 0.1.0
     */
    default Map<String, Object> arguments() {
        return ReleasedRecords.valueOf(this).arguments();
    }

    /**
     * Injects the fault as a plan step does. Unlike {@link RedisDeployment#inject}, this skips nodes that are in the
     * wrong state, and returns an inactive fault if nothing matches. Closing the result heals the fault, and restarts
     * the nodes that it has stopped.
     */
    default Fault inject(RedisDeployment deployment) {
        Fault fault = FaultInjector.injectStep(Handles.deployment(deployment), FaultValue.of(this));
        return deployment
                .activeFault(fault)
                .<Fault>flatMap(active -> active.as(MessageFault.class))
                .orElse(fault);
    }

    /** Returns the names of the clients that the fault targets. */
    default List<String> clientNames() {
        return FaultValue.of(this).clientNames();
    }

    /**
     * Returns the first word of the old spelling, such as {@code slow}.
     *
     * @deprecated Use {@link #faultKind}.
     */
    @Deprecated(since = "0.1.0")
    default String verb() {
        return LegacySyntax.verb(FaultValue.of(this));
    }

    /**
     * Returns the reason why the fault can never have an effect in the topology, or empty if it can.
     *
     * @deprecated Use {@link FaultPlan#check(Topology)}.
     */
    @Deprecated(since = "0.1.0")
    default Optional<String> trouble(Topology topology) {
        return TopologyCheck.problem(FaultValue.of(this), topology);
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
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record Partition(Selector a, Selector b, Set<Plane> planes, boolean oneWay, CutMode mode) implements FaultSpec {
        /** Validates the sides and copies the planes. */
        public Partition {
            Objects.requireNonNull(a, "a");
            Objects.requireNonNull(b, "b");
            Objects.requireNonNull(mode, "mode");
            Objects.requireNonNull(planes, "planes");
            ReleasedRecords.check(ActiveFault.Kind.PARTITION, "a", a);
            planes = nonEmptyCopy("planes", planes);
        }

        /** Creates a two-way {@link CutMode#BLACKHOLE} partition on all planes. */
        public Partition(Selector a, Selector b) {
            this(a, b, EnumSet.allOf(Plane.class), false, CutMode.BLACKHOLE);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A ring partition: each node is cut off from the nodes opposite it, so each reaches a different majority.
     *
     * @param nodes the nodes on the ring; fewer than four have no effect
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record MajoritiesRing(Selector nodes) implements FaultSpec {
        /** Validates that the selector contains only nodes. */
        public MajoritiesRing {
            Objects.requireNonNull(nodes, "nodes");
            ReleasedRecords.check(ActiveFault.Kind.RING, "a", nodes);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A partition between two groups, both of which can still reach the remaining nodes.
     *
     * @param a the first group
     * @param b the second group
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record Bridge(Selector a, Selector b) implements FaultSpec {
        /** Validates the sides. */
        public Bridge {
            Objects.requireNonNull(a, "a");
            Objects.requireNonNull(b, "b");
            ReleasedRecords.check(ActiveFault.Kind.BRIDGE, "a", a);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * Degraded links between two sides.
     *
     * @param a the first side
     * @param b the second side; {@link Selector#rest()} for all other nodes and clients
     * @param planes the traffic types to degrade; not empty
     * @param weakness the kind of degradation
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record WeakLink(Selector a, Selector b, Set<Plane> planes, Weakness weakness) implements FaultSpec {
        /** Validates the sides and copies the planes. */
        public WeakLink {
            Objects.requireNonNull(a, "a");
            Objects.requireNonNull(b, "b");
            Objects.requireNonNull(planes, "planes");
            Objects.requireNonNull(weakness, "weakness");
            ReleasedRecords.check(ActiveFault.Kind.LATENCY, "a", a);
            planes = nonEmptyCopy("planes", planes);
        }

        /** Creates a fault that degrades all planes. */
        public WeakLink(Selector a, Selector b, Weakness weakness) {
            this(a, b, EnumSet.allOf(Plane.class), weakness);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A node crash. The node restarts when the fault is healed.
     *
     * @param nodes the nodes to crash
     * @param mode the kind of crash; after {@link CrashMode#POWER_LOSS}, peers get no response until the restart
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record Crash(Selector nodes, CrashMode mode) implements FaultSpec {
        /** Validates that the selector contains only nodes and application instances. */
        public Crash {
            Objects.requireNonNull(mode, "mode");
            Objects.requireNonNull(nodes, "nodes");
            ReleasedRecords.check(ActiveFault.Kind.CRASH, "node", nodes);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A process pause, like a long garbage collection.
     *
     * @param nodes the nodes to pause
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record Pause(Selector nodes) implements FaultSpec {
        /** Validates that the selector contains only nodes and application instances. */
        public Pause {
            Objects.requireNonNull(nodes, "nodes");
            ReleasedRecords.check(ActiveFault.Kind.PAUSE, "node", nodes);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * An offset of a node's wall clock.
     *
     * @param nodes the affected nodes
     * @param difference the offset; negative sets the clock back
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record Skew(Selector nodes, Duration difference) implements FaultSpec {
        /** Validates the arguments and truncates the offset to milliseconds. */
        public Skew {
            Objects.requireNonNull(difference, "difference");
            Objects.requireNonNull(nodes, "nodes");
            ReleasedRecords.check(ActiveFault.Kind.SKEW, "node", nodes);
            difference = Duration.ofMillis(
                    TimeLimits.checkMagnitude("difference", difference).toMillis());
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * Clock drift: a node's clocks run fast or slow.
     *
     * @param nodes the affected nodes
     * @param rate node seconds per second; greater than 0 and at most 100
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
    record Drift(Selector nodes, double rate) implements FaultSpec {
        /** Validates the selector and the rate. */
        public Drift {
            Objects.requireNonNull(nodes, "nodes");
            ReleasedRecords.check(ActiveFault.Kind.DRIFT, "node", nodes);
            ReleasedRecords.check(ActiveFault.Kind.DRIFT, "rate", rate);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A fault that holds, drops or duplicates cluster bus messages.
     *
     * @param types the message types; not empty
     * @param from the senders
     * @param to the receivers
     * @param action the action applied to matching messages
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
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
            ReleasedRecords.check(ActiveFault.Kind.HOLD_MESSAGES, "a", from);
            ReleasedRecords.check(ActiveFault.Kind.HOLD_MESSAGES, "b", to);
            types = nonEmptyCopy("types", types);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A disk fault. A node that cannot write {@code nodes.conf} exits, and restarts when the fault is healed.
     *
     * @param nodes the affected nodes
     * @param kind the kind of failure
     * @param delay the fsync latency: 1 ms or more for {@link Kind#SLOW}, otherwise zero
     * @deprecated Use {@link #parse} or {@link #of}.
     */
    @Deprecated(since = "0.1.0")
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
            ReleasedRecords.check(ActiveFault.Kind.FULL_DISK, "node", nodes);
            delay = Duration.ofMillis(TimeLimits.check("delay", delay).toMillis());
            if ((kind == Kind.SLOW) == delay.isZero()) {
                throw new IllegalArgumentException("delay=" + Durations.format(delay)
                        + " must be 1ms or more for kind=SLOW, and zero for other kinds");
            }
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }
}
