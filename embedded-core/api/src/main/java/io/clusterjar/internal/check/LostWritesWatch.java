package io.clusterjar.internal.check;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.check.ClusterListener;
import io.clusterjar.check.History;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Kind;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.LossReport;
import io.clusterjar.check.Operation;
import io.clusterjar.check.Scene;
import io.clusterjar.check.Succession;
import io.clusterjar.check.Verdict;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.timeline.TimelineRecorder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Records promotions, restarts, pauses and clock faults. At the end, it reads every key of the scene's {@link History}
 * and runs a {@link io.clusterjar.check.LossChecker}.
 */
public final class LostWritesWatch implements Invariant.Watch, ClusterListener {
    public static final String NAME = "lost-writes-are-excused";

    static final long NANOS_PER_MS = 1_000_000;

    private final Scene scene;
    private final LossWindows windows;

    // Concurrent, because nodes report from their own event loops in real time. The maps are never iterated.
    private final List<Succession> successions = new CopyOnWriteArrayList<>();
    private final PauseTracker pauses = new PauseTracker();
    private final Map<String, Long> manualFailoverMs = new ConcurrentHashMap<>();

    private final MigratedSlots migrated;
    private final ManagedPromotions managed;
    private final SlotReclaimDetector reclaims;
    private final SlotHandoffTracker handoffs = new SlotHandoffTracker();

    /** Rejects Sentinel deployments, whose promotions this class does not observe. */
    public LostWritesWatch(Scene scene, LossContract contract) {
        if (scene.deployment() instanceof EmbeddedSentinel) {
            throw new IllegalArgumentException("deployment=EmbeddedSentinel: lost writes can be checked only for"
                    + " EmbeddedCluster and EmbeddedRedis");
        }
        this.migrated = MigratedSlots.of(scene);
        this.managed = new ManagedPromotions(scene);
        this.reclaims = new SlotReclaimDetector(scene);
        this.scene = scene;
        this.windows = new LossWindows(contract);
        scene.listen(this);
    }

    @Override
    public void onChange() {
        List<LiveNode> nodes = LiveNode.of(scene);
        migrated.update(nodes);
        handoffs.update(nodes, scene.nowMs() * NANOS_PER_MS);
        reclaims.update(nodes, successions);
    }

    @Override
    public void onSample() {
        long nowNs = scene.nowMs() * NANOS_PER_MS;
        for (ClusterNode clusterNode : scene.deployment().nodes()) {
            ManagedNode managedNode = Internals.managedNode(clusterNode);
            pauses.onClock(managedNode.name(), managedNode.clock().aheadNs(), nowNs);
        }
    }

    @Override
    public void onEvent(String node, String event) {
        long now = scene.nowMs();
        pauses.onEvent(node, event, now * NANOS_PER_MS);
        managed.onEvent(node, event, now * NANOS_PER_MS, successions);
        switch (event) {
            case "started" -> successions.add(Succession.emptyRestart(now * NANOS_PER_MS, node));
            case "manual-failover" -> manualFailoverMs.put(node, now);
            case "taken-over" -> recordPromotion(node, true);
            default -> {}
        }
    }

    @Override
    public void onElected(String node, long epoch, int votes) {
        Long manualMs = manualFailoverMs.get(node);
        recordPromotion(node, manualMs != null && scene.nowMs() - manualMs < ElectionInvariants.MANUAL_FAILOVER_MS);
    }

    /** Called while the node is still a replica. */
    private void recordPromotion(String node, boolean manual) {
        LiveNode replica = LiveNode.findByName(scene, node);
        if (replica == null) {
            return;
        }
        String master = nameOfMaster(replica.node());
        if (master != null) {
            Succession promotion = Succession.promotion(
                            scene.nowMs() * NANOS_PER_MS,
                            master,
                            node,
                            replica.node().offset())
                    .withHistory(replica.node().inspector().replicationId());
            successions.add(manual ? promotion.orderedByHand() : promotion);
        }
    }

    private @Nullable String nameOfMaster(RedisNode replica) {
        NodeStatus status = replica.status();
        Address address = status.masterAddress().orElse(null);
        if (scene.deployment().nodes().stream()
                .anyMatch(node -> Internals.managedNode(node).addresses().wasAt(address))) {
            TimelineRecorder recorder = Internals.launcher(scene.deployment()).recorder();
            KnownNode master = replica.inspector().config().flag(ConfigKey.CLUSTER_ENABLED)
                    ? replica.cluster().state().myself().master()
                    : null;
            // The master may have moved, and another node may have its address.
            return (master == null ? recorder.laneAt(String.valueOf(address)) : recorder.laneOfId(master.id())).name();
        }
        for (ClusterNode clusterNode : scene.deployment().nodes()) {
            ManagedNode managedNode = Internals.managedNode(clusterNode);
            if (status.masterAddress().filter(managedNode.address()::equals).isPresent()) {
                return managedNode.name();
            }
        }
        return null;
    }

    @Override
    public void atEnd() {
        LossReport report = report();
        Verdict verdict = report.verdict();
        if (!verdict.isPass()) {
            throw new InvariantViolation(NAME, verdict.explanation() + "\n  " + successions);
        }
    }

    /** Reads all keys and reports the lost writes. */
    public LossReport report() {
        onChange();
        History history = scene.history();
        readAll(history);
        List<Succession> withPauses = new ArrayList<>();
        for (Succession succession : successions) {
            withPauses.add(succession.withPause(Duration.ofNanos(pausedNs(succession))));
        }
        return new LossAnalysis(windows, withPauses, handoffs.handoffs(), migrated::involves, managed::endNs)
                .report(history);
    }

    /**
     * Returns the relevant pause time. A replaced master's failure detection starts before the succession; a restarted
     * master's starts at it.
     */
    private long pausedNs(Succession succession) {
        long beforeNs = succession.isEmptyRestart() ? 0 : windows.latestAfterRestartNs();
        return pauses.pausedNs(
                succession.master(), succession.atNs() - beforeNs, beforeNs + windows.latestAfterNs(succession));
    }

    /** Reads every written key from its master. */
    private void readAll(History history) {
        Map<String, Kind> reads = new LinkedHashMap<>();
        for (Operation operation : history.operations()) {
            switch (operation.kind()) {
                case WRITE -> reads.put(operation.key(), Kind.READ);
                case ADD -> reads.put(operation.key(), Kind.MEMBERS);
                case APPEND -> reads.put(operation.key(), Kind.ELEMENTS);
                default -> {}
            }
        }
        reads.forEach((key, kind) -> read(history, key, kind));
    }

    private void read(History history, String key, Kind kind) {
        History.Pending pending = history.invoke("at the end", kind, key, null);
        RedisDeployment deployment = scene.deployment();
        Optional<ClusterNode> master = deployment instanceof EmbeddedRedis
                        && deployment.stableEndpoints().isEmpty()
                ? deployment.masters().stream().findFirst() // clients use the first running master
                : deployment.findMasterOf(key);
        ClusterNode owner =
                master.orElseThrow(() -> new InvariantViolation(NAME, "no running master serves key " + key));
        try {
            Object reply =
                    switch (kind) {
                        case MEMBERS -> Internals.administer(owner, "SMEMBERS", key);
                        case ELEMENTS -> Internals.administer(owner, "LRANGE", key, "0", "-1");
                        default -> Internals.administer(owner, "GET", key);
                    };
            if (kind == Kind.READ) {
                pending.ok((String) reply);
            } else {
                List<String> elements = new ArrayList<>();
                if (reply instanceof Iterable<?> found) {
                    found.forEach(element -> elements.add(String.valueOf(element)));
                }
                pending.ok(elements);
            }
        } catch (RedisErrorException e) {
            throw new InvariantViolation(NAME, owner + " rejected the final read of " + key + ": " + e.getMessage(), e);
        }
    }
}
