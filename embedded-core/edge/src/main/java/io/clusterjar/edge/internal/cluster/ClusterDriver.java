package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.cluster.Step.Kind;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.StatusFlag;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Observes, plans and executes the steps for one machine's nodes. Used by one thread at a time. */
final class ClusterDriver {
    /** The longest time that closing a machine waits for its masters to fail over, and other copies to catch up. */
    static final Duration HANDOVER_LIMIT = Duration.ofSeconds(15);

    private static final long IDLE_PERIOD_MS = 1000;
    private static final long BUSY_PERIOD_MS = 100;
    private static final long HANDOVER_PERIOD_MS = 20;
    /** The time for which a state without progress is still polled often. */
    private static final long BUSY_LIMIT_MS = 5000;

    /** The time for which a site must be settled before a {@link SettledSite} replaces most observations. */
    static final long SETTLING_MS = 10_000;

    /** The time after which an unused connection leads to an address that no machine has any more. */
    private static final long IDLE_CONNECTION_MS = 2 * SettledSite.MAX_AGE_MS;

    private static final long RETRY_MS = 1000;
    /** Redis abandons a manual failover after five seconds. */
    private static final long FAILOVER_RETRY_MS = 6000;

    /** Leaves time for the ten round trips of a replica's handshake on a slow link. */
    private static final long RECONNECT_RETRY_MS = 15_000;
    /** The node timeouts that gossip and other drivers get before this driver sends FORGET to their nodes. */
    private static final int REMOTE_FORGET_PATIENCE = 3;

    private static final Reason OUTNUMBERED =
            ReasonCode.SITE_SPLIT.because("the other side has more machines, so clients should not use this one");

    private final ClusterSettings settings;
    private final List<Server> nodes;
    private final NodeAccess access;
    private final DriverListener listener;
    private final Observer observer;
    private final long nodeTimeoutMs;
    private final ResizeDriver resizes;
    private final TwinCheck twins;
    private final OwnAddress address;
    private final AddressProblems addressProblems;
    /** The time before which a step is not repeated. */
    private final Map<StepKey, Long> retryAtMs = new HashMap<>();
    /** The time from which every plan has contained a step. */
    private final Map<StepKey, Long> plannedSinceMs = new HashMap<>();
    /** The time from which each replica of this machine has been one and no master was demoted, by node ID. */
    private final Map<String, Long> replicaSinceMs = new HashMap<>();
    /** The nodes that have had slots since they were last seen as replicas. */
    private final Set<String> masters = new HashSet<>();
    /** The nodes whose start without the missing copies has been reported. */
    private final Set<String> uncompared = new HashSet<>();

    private @Nullable Address own;
    private @Nullable SettledSite settled;
    private @Nullable Reason pending = ReasonCode.SETTLING.because("starting");
    private long changedAtMs;
    private long servedAtMs;
    private long confirmedAtMs;
    private boolean closing;

    ClusterDriver(ClusterSettings settings, List<Server> nodes, NodeAccess access, DriverListener listener) {
        this.settings = settings;
        this.nodes = nodes;
        this.access = access;
        this.listener = listener;
        observer = new Observer(
                settings,
                access,
                () -> nodes.stream().filter(Server::isRunning).map(Server::id).toList());
        nodeTimeoutMs = Long.parseLong(nodes.getFirst().managedNode().initialParameter("cluster-node-timeout"));
        resizes = new ResizeDriver(settings, access, nodeTimeoutMs);
        twins = new TwinCheck(settings, nodes, access, nodeTimeoutMs);
        address = new OwnAddress(settings, nodes, access);
        addressProblems = new AddressProblems(address, nodes, access);
        servedAtMs = access.nowMs() - 2 * nodeTimeoutMs - 1; // a machine that starts has no failover to wait for
        confirmedAtMs = access.nowMs();
    }

    /** Runs one round, and returns the time until the next. */
    long runRound() throws InterruptedException {
        if (settled != null && settled.isUnchanged()) {
            servedAtMs = access.nowMs();
            confirmedAtMs = servedAtMs;
            return IDLE_PERIOD_MS;
        }
        settled = null;
        access.closeIdle(IDLE_CONNECTION_MS);
        address.update(own);
        listener.onRedirects(addressProblems.redirects()); // before an admission can make the machine ready
        if (address.mayJoin() && !mark(Peer.State.ACTIVE)) {
            listener.onRemoved("this machine was removed from the cluster");
            return IDLE_PERIOD_MS;
        }
        Reason refusal = twins.admit();
        if (refusal != null) {
            listener.onState(refusal);
            listener.onRedundancy(false, StopAdvice.unsafe(refusal.text()));
            return IDLE_PERIOD_MS;
        }
        Observation seen = observer.observe(own);
        if (nodes.stream().filter(Server::isRunning).map(Server::id).noneMatch(observer::hasSeenTwice)) {
            twins.recordHomes(seen);
        } else if (twins.withdraw(seen)) {
            return BUSY_PERIOD_MS;
        }
        listener.onMissing(seen.missing());
        Map<Address, Server> local = findOwnNodes(seen);
        Reason obstacle = addressProblems.check(seen, local);
        Reason redirects = addressProblems.redirects();
        listener.onRedirects(redirects);
        Plan plan = plan(seen, local, obstacle);
        Reason misaddressed = obstacle != null ? obstacle : address.warning();
        listener.onAddresses(Objects.equals(misaddressed, plan.pending()) ? null : misaddressed);
        Reason failure = execute(plan, seen, local);
        Reason delay = local.isEmpty() ? null : resizes.runRound(seen, plan, own);
        Reason state = plan.pending();
        Split split = observer.split();
        listener.onOutnumbered(split != null && split.outnumbered() ? OUTNUMBERED : null);
        if (split != null) { // the remedy for a missing machine would be wrong
            state = split.reason();
        } else if (failure != null) {
            state = failure;
        } else if (state != null && delay != null) {
            state = state.and(delay);
        }
        if (!Objects.equals(state, pending)) {
            pending = state;
            changedAtMs = access.nowMs();
        }
        boolean healthy = report(seen, local) && misaddressed == null && redirects == null;
        if (healthy && plan.steps().isEmpty() && access.nowMs() - changedAtMs >= SETTLING_MS) {
            settled = new SettledSite(seen, local, access);
        }
        return !plan.isSettled() && (resizes.isBusy() || access.nowMs() - changedAtMs < BUSY_LIMIT_MS)
                ? BUSY_PERIOD_MS
                : IDLE_PERIOD_MS;
    }

    /** A wrong address prevents the founding of a site, but not the repairs of one that exists. */
    private Plan plan(Observation seen, Map<Address, Server> local, @Nullable Reason obstacle) {
        if (obstacle != null && (local.isEmpty() || !seen.isFounded())) {
            return Plan.waiting(obstacle);
        }
        if (local.isEmpty()) {
            boolean isRunning = nodes.stream().anyMatch(Server::isRunning);
            return Plan.waiting(addressProblems.excuse(ServiceProblems.ownAbsence(seen, isRunning)));
        }
        return Planner.plan(seen, settings.replicas());
    }

    /** Passes the problems to the listener, and returns true if there are none and all nodes have answered. */
    private boolean report(Observation seen, Map<Address, Server> local) {
        Reason state = pending == null ? ServiceProblems.blockedMaster(seen, local.keySet()) : pending;
        state = state == null ? ServiceProblems.replyDifference(seen) : state;
        Reason clocks = ServiceProblems.clockDifference(seen);
        Reason unserved = local.isEmpty() ? null : ServiceProblems.unservedSlots(seen);
        listener.onState(state == null ? null : ServiceProblems.excusingLoads(state, seen));
        listener.onResize(state == null ? null : ServiceProblems.resizeBehind(state, seen));
        listener.onClocks(clocks);
        listener.onModules(ServiceProblems.moduleDifference(seen)); // only a restart changes it, so the site can idle
        reportUnserved(unserved);
        Reason unconfirmed = ServiceProblems.unconfirmedShard(seen, settings.nodeCount());
        reportUnconfirmed(unconfirmed, seen);
        reportRedundancy(seen, local);
        return state == null
                && clocks == null
                && unserved == null
                && unconfirmed == null
                && local.size() == nodes.size()
                && seen.members().stream().allMatch(member -> seen.report(member.id()) != null);
    }

    private StopAdvice reportRedundancy(Observation seen, Map<Address, Server> local) {
        Redundancy redundancy = local.isEmpty() ? null : new Redundancy(seen, Objects.requireNonNull(own));
        StopAdvice advice =
                redundancy == null ? StopAdvice.unsafe("no node of this machine answers") : redundancy.advice();
        listener.onRedundancy(redundancy != null && redundancy.isSynced(), advice);
        return advice;
    }

    /** Leaves time to replace the master. Without confirmed replies, the shard still serves its clients. */
    private void reportUnconfirmed(@Nullable Reason problem, Observation seen) {
        confirmedAtMs = problem == null ? access.nowMs() : confirmedAtMs;
        listener.onUnconfirmed(
                access.nowMs() - confirmedAtMs > 3 * nodeTimeoutMs ? problem : null,
                seen.reports().stream().anyMatch(NodeReport::confirmsReplies) ? Impact.NOT_READY : Impact.DEGRADED);
    }

    /** Reports only a gap that outlasts a failover, so that a crash does not take every machine out of service. */
    private void reportUnserved(@Nullable Reason problem) {
        servedAtMs = problem == null ? access.nowMs() : servedAtMs;
        listener.onUnserved(access.nowMs() - servedAtMs > 2 * nodeTimeoutMs ? problem : null);
    }

    /** Names the nodes, unless they have a name in a later state. Returns false if this machine was removed. */
    private boolean mark(Peer.State state) {
        Marker marker = new Marker(nodes.getFirst().clientAddress().port(), nodes.size(), state);
        boolean removed = false;
        for (Server node : nodes) {
            try {
                if (node.isRunning() && node.administer("CONFIG", "GET", Marker.PARAMETER) instanceof List<?> reply) {
                    Marker current = Marker.parse(String.valueOf(reply.get(1)));
                    if (current == null
                            || current.state().compareTo(state) < 0
                            || (current.state() == state && !current.equals(marker))) {
                        var _ = node.administer("CONFIG", "SET", Marker.PARAMETER, marker.toString());
                    }
                    removed |= current != null && current.state() == Peer.State.REMOVED;
                }
            } catch (IllegalStateException stoppedOrBusy) {
                continue; // the observation reports this node as missing
            }
        }
        return !removed;
    }

    /** Recognises this machine among the peers by its node IDs, which needs no knowledge of its interfaces. */
    private Map<Address, Server> findOwnNodes(Observation seen) {
        Map<Address, Server> local = new HashMap<>();
        Set<String> replicas = new HashSet<>();
        for (Server node : nodes) {
            NodeReport report = node.isRunning() ? seen.report(node.id()) : null;
            if (report != null) {
                local.put(report.address(), node);
                own = seen.machines().get(seen.machineOf(report.self())).address();
                if (!report.flags().contains(StatusFlag.UNCOMPARED)) {
                    uncompared.remove(node.name());
                } else if (uncompared.add(node.name())) {
                    listener.onStep(node, "continues without the missing copies of its shard", true);
                }
                if (!report.self().isMaster()) {
                    replicas.add(report.id());
                    replicaSinceMs.putIfAbsent(report.id(), access.nowMs());
                    if (masters.remove(node.name())) { // the cause may affect the whole machine
                        replicaSinceMs.replaceAll((_, _) -> access.nowMs());
                    }
                } else if (!report.self().slots().isEmpty()) {
                    masters.add(node.name());
                }
            }
        }
        replicaSinceMs.keySet().retainAll(replicas);
        return local;
    }

    /** Returns the first failure, or null. */
    private @Nullable Reason execute(Plan plan, Observation seen, Map<Address, Server> local) {
        Set<StepKey> planned = new HashSet<>();
        plan.steps().forEach(step -> planned.add(keyOf(step)));
        plannedSinceMs.keySet().retainAll(planned);
        Set<StepKey> repeated = Set.copyOf(plannedSinceMs.keySet());
        planned.forEach(key -> plannedSinceMs.putIfAbsent(key, access.nowMs()));
        Reason failure = null;
        for (Step step : plan.steps()) {
            Server node = local.get(step.node().address());
            try {
                if (node != null
                        // In one observation, a master that is read before its replica can look outdated.
                        && ((step.kind() != Kind.TAKEOVER && step.kind() != Kind.RELEASE)
                                || repeated.contains(keyOf(step)))
                        && !isTooEarly(step, plan)
                        && send(step)) {
                    if (!step.event().isEmpty()) {
                        listener.onStep(node, step.event(), step.followsLoss());
                    }
                    announce(step, node, seen);
                } else if (forgetsUnknownNode(step, seen, local.keySet())
                        && !isTooEarly(step.after(REMOTE_FORGET_PATIENCE), plan)) {
                    send(step);
                }
            } catch (IOException e) {
                failure = failure == null
                        ? ReasonCode.PEER_FAILING.because(step + " failed: " + e.getMessage())
                        : failure;
                local.remove(step.node().address()); // its later steps may depend on this one
            }
        }
        return failure;
    }

    /**
     * Returns true if the step forgets a node of a replaced machine, which this machine's nodes do not know. Normally
     * they forget it, and gossip spreads that. But gossip can omit a node that refuses connections, and machines whose
     * peers still list it do not plan the step.
     */
    private static boolean forgetsUnknownNode(Step step, Observation seen, Set<Address> local) {
        if (step.kind() != Kind.FORGET) {
            return false;
        }
        String id = step.arguments().getFirst();
        return seen.lostNodes().stream().anyMatch(lost -> lost.id().equals(id) && !seen.isAbsent(lost))
                && seen.reports().stream().noneMatch(node -> local.contains(node.address()) && node.entry(id) != null);
    }

    /** Informs the other nodes of a new role at once. They would otherwise need up to a node timeout to find out. */
    private void announce(Step step, Server node, Observation seen) {
        NodeReport before = step.node();
        try {
            if (step.kind() == Kind.REPLICATE) {
                ManagedNode managed = node.managedNode();
                node.deployment()
                        .launcher()
                        .lifecycle()
                        .runOnNode(managed, () -> managed.redisNode().broadcastPong());
            } else if (step.kind() == Kind.RESET && isSpareReplica(before, seen)) {
                resizes.forget(seen, List.of(before.self()));
            }
        } catch (IOException | IllegalStateException unreachable) {
            return; // gossip and later plans reach the same state
        }
    }

    /** Returns true for a replica that its master does not count as a member, in a site without a fault. */
    private static boolean isSpareReplica(NodeReport node, Observation seen) {
        NodeReport master = seen.report(node.self().masterId());
        Term term = master == null ? null : master.term();
        return term != null && !term.everyMember().contains(node.member()) && Ownership.isFullyKnown(seen);
    }

    /** The identity of a step across observations. */
    private record StepKey(Address node, String id, long epoch, List<String> command) {}

    private static StepKey keyOf(Step step) {
        NodeReport node = step.node();
        return new StepKey(node.address(), node.id(), node.self().epoch(), step.command());
    }

    /** A replica takes its slots back only after twice the node timeout, in case its machine fails again. */
    private boolean isTooEarly(Step step, Plan plan) {
        long nowMs = access.nowMs();
        if (nowMs - plannedSinceMs.getOrDefault(keyOf(step), nowMs) < step.patience() * nodeTimeoutMs) {
            return true;
        } else if (step.kind() == Kind.OUTBID_REPLICA) {
            return !Objects.equals(pending, plan.pending()) || nowMs - changedAtMs < 4 * nodeTimeoutMs;
        }
        return step.kind() == Kind.MANUAL_FAILOVER
                && nowMs - replicaSinceMs.getOrDefault(step.node().id(), nowMs) < 2 * nodeTimeoutMs;
    }

    private long retryDelayMs(Step step) {
        return switch (step.kind()) {
            // Each attempt pauses the master.
            case MANUAL_FAILOVER -> (closing ? 0 : 4 * nodeTimeoutMs) + FAILOVER_RETRY_MS;
            case TAKEOVER -> FAILOVER_RETRY_MS;
            case RECONNECT -> RECONNECT_RETRY_MS;
            default -> RETRY_MS;
        };
    }

    /** Sends a step and returns true, unless it was sent recently and may still take effect. */
    private boolean send(Step step) throws IOException {
        long nowMs = access.nowMs();
        retryAtMs.values().removeIf(atMs -> atMs <= nowMs);
        long delayMs = retryDelayMs(step);
        StepKey key = keyOf(step);
        if (retryAtMs.putIfAbsent(key, nowMs + delayMs) != null) {
            return false;
        }
        try {
            access.perform(step);
            if (step.needsFsync()) {
                access.require(step.node().address(), "CLUSTER", "SAVECONFIG");
            }
        } catch (IOException e) {
            retryAtMs.put(key, nowMs + RETRY_MS);
            throw e;
        }
        return true;
    }

    /**
     * Fails the masters of this machine over to replicas on other machines, and waits for the copies that must catch up
     * before the others can confirm without it.
     *
     * @return what did not finish within {@link #HANDOVER_LIMIT}, or an empty string
     */
    String handOver() throws InterruptedException {
        long deadlineMs = access.nowMs() + HANDOVER_LIMIT.toMillis();
        closing = true;
        if (!mark(Peer.State.CLOSING)) {
            return "";
        }
        for (boolean first = true; ; first = false) {
            Observation seen = observer.observe(own);
            if (first && !seen.isComplete()) { // the connection to a peer that has just restarted fails once
                seen = observer.observe(own);
            }
            Map<Address, Server> local = findOwnNodes(seen);
            Plan plan = local.isEmpty() ? Plan.SETTLED : Handover.plan(seen, Objects.requireNonNull(own));
            StopAdvice advice = reportRedundancy(seen, local);
            if (advice.kind() == StopAdvice.Kind.WAIT) {
                plan = plan.and(Plan.settling(List.of(), advice.text()));
            }
            Reason failure = execute(Vacancy.plan(seen).and(Members.plan(seen, settings.replicas())), seen, local);
            String unfinished =
                    plan.describe().orElse("") + (plan.isSettled() || failure == null ? "" : " (" + failure + ")");
            try {
                for (Step step : plan.steps()) {
                    send(step);
                }
            } catch (IOException e) {
                unfinished += " (" + e.getMessage() + ")";
            }
            if (plan.isSettled() || access.nowMs() >= deadlineMs) {
                return unfinished;
            }
            access.sleep(HANDOVER_PERIOD_MS);
        }
    }
}
