package io.clusterjar.internal.managed;

import io.clusterjar.OldConnections;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.FaultHistory;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the master of a replication group, on request or when it is unavailable, and makes all other nodes its
 * replicas. It does not fence an unreachable master, which accepts writes until it is demoted. Used only at safepoints.
 */
public final class ManagedFailover {
    /** The event of a replica just before its promotion is attempted. */
    private static final String PROMOTING = "managed-failover-started";

    /** The event of the old master after the promotion has succeeded. */
    private static final String REPLACED = "master-replaced";

    /** The event of a master that has become a replica. */
    private static final String DEMOTED = "master-demoted";

    /** The cluster time for which a planned failover pauses writes before it is aborted. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofSeconds(10);

    private static final long AVAILABLE = -1;

    private final Launcher launcher;
    private final HealthCheck health;
    private final ReplicationGroup group;
    private final Duration detectionTime;
    private final OldConnections oldConnections;
    private long unavailableSinceNs = AVAILABLE;
    private @Nullable Planned planned;

    /** A planned failover. */
    public static final class Planned {
        private final ManagedNode target;
        private final long deadlineNs;
        private boolean over;
        private @Nullable String failure;

        private Planned(ManagedNode target, long deadlineNs) {
            this.target = target;
            this.deadlineNs = deadlineNs;
        }

        public ManagedNode target() {
            return target;
        }

        public boolean isOver() {
            return over;
        }

        /** Returns why the failover was aborted, or null. */
        public @Nullable String failure() {
            return failure;
        }
    }

    ManagedFailover(
            Launcher launcher,
            HealthCheck health,
            ReplicationGroup group,
            Duration detectionTime,
            OldConnections oldConnections) {
        this.launcher = launcher;
        this.health = health;
        this.group = group;
        this.detectionTime = detectionTime;
        this.oldConnections = oldConnections;
        configureNodes();
    }

    /** Applies the policy to the current incarnation of each node. */
    private void configureNodes() {
        if (oldConnections == OldConnections.CLOSE_ON_WRITE) {
            launcher.nodes().stream()
                    .filter(node -> node.state() != ManagedNode.State.DOWN)
                    .forEach(node -> node.redisNode().data().env().closeOnReplicaWrite());
        }
    }

    /** A node that is paused now loses its clients when it is demoted. */
    private void closeOldConnections(ManagedNode formerMaster) {
        if (oldConnections == OldConnections.CLOSE_ON_FAILOVER) {
            disconnectClients(formerMaster);
        }
    }

    /** Performs the steps that are due. A step that a node rejects is retried by the next call. */
    void step() {
        if (planned != null) {
            continuePlanned(planned);
        }
        ManagedNode master = group.master();
        if (!health.passes(master)) {
            replaceIfDetected();
        } else if (!master.redisNode().view().isMaster()) {
            // A client has sent FAILOVER or REPLICAOF. Accept the result, or wait for it.
            group.availableMasters().stream()
                    .filter(node -> node.isAt(master.redisNode().view().master()))
                    .findFirst()
                    .ifPresentOrElse(this::adopt, this::replaceIfDetected);
        } else {
            unavailableSinceNs = AVAILABLE;
        }
        reconfigureReplicas();
    }

    /** Configures a restarted node, and starts the detection time when the master stops, between two polls. */
    void onProcessEvent() {
        configureNodes();
        if (unavailableSinceNs == AVAILABLE && !health.passes(group.master())) {
            unavailableSinceNs = nowNs();
        }
    }

    /** Returns true during a planned failover, and while the master fails its health check. */
    boolean isPending() {
        return planned != null || !health.passes(group.master());
    }

    /** Returns the time until {@link #step} acts by itself, as specified by {@link Skippable#idleForMs}. */
    long idleForMs() {
        if (planned != null) {
            return Skippable.NOT_NOW;
        }
        if (unavailableSinceNs == AVAILABLE) {
            return Skippable.NO_DEADLINE;
        }
        Duration left = detectionTime.minusNanos(nowNs() - unavailableSinceNs);
        return left.isNegative() && bestReplica() == null ? Skippable.NO_DEADLINE : left.toMillis();
    }

    private void replaceIfDetected() {
        if (unavailableSinceNs == AVAILABLE) {
            unavailableSinceNs = nowNs();
        }
        if (nowNs() - unavailableSinceNs >= detectionTime.toNanos()) {
            ManagedNode best = bestReplica();
            if (best != null) {
                promote(best, "unavailable for " + Durations.format(detectionTime));
            }
        }
    }

    /** Returns the first available replica with the highest offset, ignoring those with priority 0. */
    private @Nullable ManagedNode bestReplica() {
        ManagedNode best = null;
        for (ManagedNode node : group.availableReplicas()) {
            RedisNode replica = node.redisNode();
            if (replica.inspector().config().number(ConfigKey.REPLICA_PRIORITY) != 0
                    && (best == null
                            || replica.view().offset() > best.redisNode().view().offset())) {
                best = node;
            }
        }
        return best;
    }

    private boolean promote(ManagedNode replica, String reason) {
        ManagedNode old = group.master();
        launcher.lifecycle().publishEvent(replica, PROMOTING);
        if (!send(replica, "REPLICAOF", "NO", "ONE")) {
            return false;
        }
        record(replica, "is promoted by the managed failover to replace " + old.name() + " (" + reason + ")");
        addToReport("managed failover from " + old.name() + " to " + replica.name() + " (" + reason + ")");
        launcher.lifecycle().publishEvent(old, REPLACED);
        adopt(replica);
        return true;
    }

    private void adopt(ManagedNode master) {
        closeOldConnections(group.master());
        group.setMaster(master);
        unavailableSinceNs = AVAILABLE;
    }

    /** Points all other nodes to the master: now if they are available, and in any case when they restart. */
    private void reconfigureReplicas() {
        ManagedNode master = group.master();
        Address address = master.addresses().announced().connectable();
        boolean masterServes =
                health.passes(master) && master.redisNode().view().isMaster();
        for (ManagedNode node : launcher.nodes()) {
            node.startRole().setMaster(node == master ? null : address);
            if (node == master
                    || !masterServes
                    || !health.passes(node)
                    || master.isAt(node.redisNode().view().master())) {
                continue;
            }
            boolean wasMaster = node.redisNode().view().isMaster();
            if (send(node, "REPLICAOF", address.host(), Integer.toString(address.port())) && wasMaster) {
                closeOldConnections(node);
                record(node, "is demoted to a replica of " + master.name());
                launcher.lifecycle().publishEvent(node, DEMOTED);
            }
        }
    }

    // ---- planned failover

    /**
     * Pauses writes on the master. A later {@link #step} promotes the replica once it has caught up.
     *
     * @param requested the replica to promote, or null for the one with the most data
     * @throws IllegalStateException if the failover cannot start
     */
    Planned plan(@Nullable ManagedNode requested) {
        ManagedNode master = group.master();
        ManagedNode target = requested == null ? bestReplica() : requested;
        if (planned != null) {
            throw refusal("a failover to " + planned.target.name() + " is in progress");
        }
        if (!health.passes(master) || !master.redisNode().view().isMaster()) {
            throw refusal("the master " + master.name() + " is unavailable. Wait for the automatic failover");
        }
        if (target == null) {
            throw refusal("no replica is available, synchronised and has a replica-priority above 0");
        }
        if (!group.availableReplicas().contains(target)) {
            throw refusal(target.name() + " is not an available, synchronised replica of " + master.name());
        }
        // The pause outlasts the deadline, so that no write slips in before the abort.
        if (!send(master, "CLIENT", "PAUSE", Long.toString(2 * CATCH_UP_LIMIT.toMillis()), "WRITE")) {
            throw refusal("the master " + master.name() + " is busy");
        }
        planned = new Planned(target, nowNs() + CATCH_UP_LIMIT.toNanos());
        return planned;
    }

    private static IllegalStateException refusal(String reason) {
        return new IllegalStateException("Cannot start a failover: " + reason);
    }

    /** Returns true if the target of a planned failover has all of the master's data. */
    boolean hasCaughtUp(Planned failover) {
        ManagedNode master = group.master();
        return health.passes(master)
                && health.passes(failover.target)
                && master.host().isReady()
                && group.isLinkedToMaster(failover.target)
                && failover.target.redisNode().view().offset()
                        == master.redisNode().view().offset();
    }

    private void continuePlanned(Planned failover) {
        ManagedNode master = group.master();
        if (!health.passes(master) || !health.passes(failover.target)) {
            abort((health.passes(master) ? failover.target : master).name() + " became unavailable");
        } else if (hasCaughtUp(failover) && send(master, "PING") && promote(failover.target, "planned")) {
            reconfigureReplicas();
            end(failover, master);
        } else if (nowNs() >= failover.deadlineNs) {
            abort(failover.target.name() + " did not catch up within " + Durations.format(CATCH_UP_LIMIT));
        }
    }

    /** Aborts the planned failover, if there is one. */
    void abort(String reason) {
        Planned failover = planned;
        if (failover != null) {
            failover.failure = reason;
            record(group.master(), "planned failover aborted: " + reason);
            addToReport("managed failover to " + failover.target.name() + " (aborted: " + reason + ")");
            end(failover, group.master());
        }
    }

    private void end(Planned failover, ManagedNode paused) {
        planned = null;
        failover.over = true;
        send(paused, "CLIENT", "UNPAUSE"); // if the node is suspended, the pause expires instead
    }

    /**
     * Forgets all failures after a reset. A promoted replica that the reset has demoted loses its clients, so that the
     * next test does not write to a replica.
     */
    void onReset() {
        abort("the deployment was reset");
        configureNodes();
        unavailableSinceNs = AVAILABLE;
        if (!group.master().startRole().isMaster()) {
            disconnectClients(group.master());
        }
    }

    // ---- nodes

    static void disconnectClients(ManagedNode node) {
        send(node, "CLIENT", "KILL", "TYPE", "normal");
        send(node, "CLIENT", "KILL", "TYPE", "pubsub");
    }

    /** Runs a command as an event of the node. Returns false if the node cannot run it now or rejects it. */
    private static boolean send(ManagedNode node, String... words) {
        if (node.state() != ManagedNode.State.RUNNING || !node.host().isReady()) {
            return false;
        }
        Args args = Args.of(Arrays.stream(words).map(Bytes::latin1).toArray(byte[][]::new));
        boolean[] accepted = new boolean[1];
        node.host().deliver(() -> accepted[0] = node.redisNode().executeAsAdmin(args)[0] != '-');
        return accepted[0];
    }

    private void record(ManagedNode node, String text) {
        launcher.lifecycle().record(node, EventKind.DEPLOYMENT, text);
    }

    private void addToReport(String text) {
        launcher.recorder()
                .faultHistory()
                .onInjected(new FaultHistory.Failover(text), launcher.recorder().sinceStartNs());
    }

    private long nowNs() {
        return launcher.runtime().time().nowNs();
    }
}
