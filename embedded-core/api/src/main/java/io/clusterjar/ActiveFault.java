package io.clusterjar;

import io.clusterjar.internal.chaos.ChaosController;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NetworkFault;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.runtime.virtualnet.Links;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A fault that was active when it was {@linkplain RedisDeployment#activeFaults listed}, with its ID and targets.
 * Closing it heals the fault. Two instances are equal if they represent the same fault. Thread-safe.
 *
 * @since 0.1.0
 */
public final class ActiveFault implements Fault {
    /** The name that stands for every client, with or without a view, in {@link #sideA} and {@link #sideB}. */
    public static final String ALL_CLIENTS = "*";

    /** The kind of a fault. Later versions can add constants. */
    public enum Kind {
        /** {@link Network#partition(Endpoint, Endpoint)}. */
        PARTITION,
        /** {@link Network#isolate(Endpoint...)}. */
        ISOLATE,
        /** {@link Network.Link#cut}. */
        CUT,
        /** {@link Network.Link#latency(Duration)}. */
        LATENCY,
        /** {@link Network.Link#loss}. */
        LOSS,
        /** {@link Network.Link#bandwidth}. */
        BANDWIDTH,
        /** {@link Network.Link#flaky}. */
        FLAKY,
        /** {@link Network.Link#slice}. */
        SLICE,
        /** {@link Network.Link#closeAfter}. */
        CLOSE_AFTER,
        /** {@link Network.Link#dropIdle}. */
        DROP_IDLE,
        /** {@link Messages#hold}. */
        HOLD_MESSAGES,
        /** {@link Messages#drop}. */
        DROP_MESSAGES,
        /** {@link Messages#duplicate}. */
        DUPLICATE_MESSAGES,
        /** Any fault of {@link RedisDeployment#when}. */
        REQUEST,
        /** {@link Network#tcpRetries}. */
        TCP_RETRIES,
        /**
         * A paused process.
         *
         * <p>A plan step skips an application instance that is not running.
         */
        PAUSE,
        /**
         * A process crash or a power loss.
         *
         * <p>The crash of an application instance ends its pause, and healing restarts it. A plan step skips an
         * instance that is down.
         */
        CRASH,
        /** A disk on which fsync fails. */
        FAIL_FSYNC,
        /** A full disk. */
        FULL_DISK,
        /** A slow disk. */
        SLOW_DISK,
        /**
         * A node clock that is ahead or behind.
         *
         * <p>On an application instance, a new skew replaces the old one.
         */
        SKEW,
        /** A node clock that runs fast or slow. */
        DRIFT,
        /** A cluster clock that does not run at normal speed. */
        SPEED,
        /**
         * A frozen cluster clock.
         *
         * <p>A plan step ends when the test or {@link Chaos#await()} advances the clock past its end.
         */
        FREEZE,
        /** A running {@link Chaos} plan. The faults that it injects are listed separately. */
        CHAOS,
        /**
         * Nodes that run at other addresses than their original ones.
         *
         * <ul>
         *   <li>With {@code permanent=true}, a node keeps its new address when the fault is healed. Only
         *       {@code reset()} returns it.
         *   <li>{@code host=127.0.0.2} moves nodes to another loopback address, and keeps their ports. In real time,
         *       the machine must have that address, which macOS does not by default.
         *   <li>{@code swapWith} exchanges addresses pair by pair. A node that is down stays down. It cannot be
         *       combined with the other options.
         * </ul>
         */
        ADDRESS,
        /** A node that is held while it loads its data. */
        LOADING,
        /** A held {@link Resharding} or {@link AtomicResharding}. Closing it completes the migration. */
        MIGRATION,
        /**
         * A ring of nodes that each reach a different majority. Its partitions are listed separately.
         *
         * @since 0.1.0
         */
        RING,
        /**
         * Two groups that reach the other nodes, but not each other. It is listed as a {@link #PARTITION}.
         *
         * @since 0.1.0
         */
        BRIDGE,
        /**
         * A {@code CLUSTER FAILOVER}, which healing does not undo.
         *
         * @since 0.1.0
         */
        FAILOVER,
        /**
         * A temporary {@code CONFIG SET}.
         *
         * <p>It cannot change {@code port}, {@code tls-port} or {@code bind}.
         *
         * @since 0.1.0
         */
        CONFIG,
        /**
         * A slot migration that runs in the background, and completes after it is healed.
         *
         * <p>If a master still refuses writes 20 s after that, the keys move regardless.
         *
         * @since 0.1.0
         */
        MOVE,
        /**
         * The loss of a replica and its disk. Its crash is listed separately.
         *
         * <p>The replicas of that node are reattached.
         *
         * @since 0.1.0
         */
        WIPE,
        /**
         * A damaged or missing file of a node that is down. It ends when the node starts.
         *
         * <p>If the glob {@code file} has several matches, it selects the one with the highest number. A plan step is
         * skipped if nothing matches. {@code bytes} is at most 16 MiB. With {@code changed-byte}, a distance beyond the
         * start of the file wraps around.
         *
         * <p>Healing restarts the node only if this fault has killed it.
         *
         * @since 0.1.0
         */
        DAMAGE_FILE,
        /**
         * The loss of all files of a node that is down. It ends when the node starts.
         *
         * <p>Healing restarts the node only if this fault has killed it.
         *
         * @since 0.1.0
         */
        LOSE_DISK,
        /**
         * A disk that returns to an earlier state whenever its node stops.
         *
         * @since 0.1.0
         */
        ROLLBACK_DISK,
        /**
         * The silent loss of the connections that were open when it was injected.
         *
         * <p>No FIN or RST is sent, so each end notices the loss only through a timeout. Healing resets the dropped
         * connections.
         *
         * @since 0.1.0
         */
        DROP_OPEN,
        /**
         * A node whose heap has no room for more data.
         *
         * <p>The fault lasts across restarts. Reads, deletions, replication and {@code execute(..)} still work.
         *
         * @since 0.1.0
         */
        FULL_HEAP,
        /**
         * Host names that resolve late or not at all on a machine of an edge site.
         *
         * <p>It needs {@code delay}, {@code fail=true} or both. A machine has the name of its first node, and resolves
         * as that node. It keeps using the last good answer. With a target such as {@code client(app-1)}, the fault
         * affects a simulated application's look-ups of endpoint names.
         *
         * @since 0.1.0
         */
        DNS,
        /**
         * A fault that waits for a Redis, SQL or HTTP call of a simulated application.
         *
         * <ul>
         *   <li>It ignores the calls of the test and of an instance's start-up, and administrative commands such as
         *       {@code PING}, {@code AUTH}, {@code ACL} and {@code CLUSTER}. It does not see HTTP/2, or a Redis
         *       connection after its first subscription.
         *   <li>The text that {@code pattern} matches ends after 500 characters or 16 Redis arguments.
         *   <li>{@code drop-request} also loses the commands of a pipeline that are in the same write.
         *   <li>{@code failover} waits while any server is down or paused.
         * </ul>
         *
         * @since 0.1.0
         */
        CALL
    }

    private final FaultRegistry.Entry entry;
    private final Duration startTime;

    private ActiveFault(FaultRegistry.Entry entry, Duration startTime) {
        this.entry = entry;
        this.startTime = startTime;
    }

    static List<ActiveFault> listOf(Deployment deployment) {
        TimelineRecorder recorder = deployment.launcher().recorder();
        return deployment.queryEvenIfClosed(() -> deployment.faultRegistry().active().stream()
                .map(entry -> new ActiveFault(entry, Duration.ofNanos(recorder.sinceStartNs(entry.injectedAtNs()))))
                .toList());
    }

    static Optional<ActiveFault> find(Deployment deployment, Fault fault) {
        Fault registered = registered(fault);
        return listOf(deployment).stream()
                .filter(active -> active.entry.fault() == registered)
                .findFirst();
    }

    /** Returns the object that the registry holds for a handle. */
    private static Fault registered(Fault fault) {
        if (fault instanceof ActiveFault active) {
            return active.entry.fault();
        } else if (fault instanceof DefaultMessageFault messages) {
            return messages.registered();
        }
        return fault instanceof HeldMessages held ? held.registered() : ChaosController.registered(fault);
    }

    /** Returns the handle for an object that the registry holds. */
    static Fault handleOf(Kind kind, Fault registered) {
        return switch (kind) {
            case HOLD_MESSAGES -> new HeldMessages((NetworkFault) registered);
            case DROP_MESSAGES, DUPLICATE_MESSAGES -> new DefaultMessageFault((NetworkFault) registered);
            default -> registered;
        };
    }

    /** Returns the ID. IDs start at 1, increase with each fault of the deployment, and are not reused after a reset. */
    public long id() {
        return entry.id();
    }

    /** Returns the kind. */
    public Kind kind() {
        return entry.value().kind();
    }

    /**
     * Returns the description of the fault, in which its targets have their names. Injecting it repeats the fault,
     * except for {@link Kind#CHAOS}, {@link Kind#MIGRATION}, and a request fault that runs Java code or replies with an
     * object that has no text form.
     *
     * @since 0.1.0
     */
    public FaultSpec spec() {
        return entry.value().spec();
    }

    /**
     * Returns the names of the endpoints on the first side: the first group of a link fault, the senders of a message
     * fault, the client of a request fault, the node of a node fault, or the target of a migration. The list is empty
     * if the fault is not restricted to certain endpoints.
     */
    public List<String> sideA() {
        return entry.sideA();
    }

    /**
     * Returns the names of the endpoints on the second side of a link, message or request fault. The list is empty if
     * that side consists of all other endpoints, as for an isolation, and for other kinds of fault.
     */
    public List<String> sideB() {
        return entry.sideB();
    }

    /** Returns true if the fault affects only the traffic from {@link #sideA} to {@link #sideB}. */
    public boolean isOneWay() {
        Links links = entry.links();
        return links != null && !links.bothWays();
    }

    /** Returns the traffic types that a link, message or request fault affects. Empty for other kinds of fault. */
    public Set<Plane> planes() {
        Links links = entry.links();
        Set<Plane> planes = EnumSet.noneOf(Plane.class);
        if (links != null) {
            links.planes().forEach(plane -> planes.add(Plane.of(plane)));
        }
        return Collections.unmodifiableSet(planes);
    }

    /** Returns the time of the injection on the {@link Timeline}; zero if the timeline has been cleared since. */
    public Duration startTime() {
        return startTime;
    }

    /**
     * Returns the fault as a more specific type, or empty if it is not of that type.
     *
     * @param type {@link RequestFault}, {@link MessageFault}, {@link HeldMessages}, {@link Resharding} or
     *     {@link AtomicResharding}
     */
    public <T extends Fault> Optional<T> as(Class<T> type) {
        Objects.requireNonNull(type, "type");
        Fault fault = handleOf(kind(), entry.fault());
        return type.isInstance(fault) ? Optional.of(type.cast(fault)) : Optional.empty();
    }

    @Override
    public void close() {
        entry.fault().close();
    }

    @Override
    public boolean isActive() {
        return entry.fault().isActive();
    }

    @Override
    public String description() {
        return entry.fault().description();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ActiveFault that && entry.fault() == that.entry.fault();
    }

    @Override
    public int hashCode() {
        return Long.hashCode(id());
    }

    @Override
    public String toString() {
        return "#" + id() + " " + description();
    }
}
