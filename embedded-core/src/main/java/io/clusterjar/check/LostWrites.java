package io.clusterjar.check;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.launch.Member;
import io.clusterjar.node.NodeFacts;
import io.clusterjar.node.RedisNode;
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
 * and runs a {@link LossChecker}.
 */
final class LostWrites implements Invariant.Watch, ClusterListener {
    static final String NAME = "lost-writes-are-excused";

    static final long NANOS_PER_MS = 1_000_000;

    private final Scene scene;
    private final LossContract contract;

    // Concurrent, because nodes report from their own event loops in real time. The maps are never iterated.
    private final List<Succession> successions = new CopyOnWriteArrayList<>();
    private final Pauses pauses = new Pauses();
    private final Map<String, Long> orderedMs = new ConcurrentHashMap<>();

    private final MovedSlots moved;
    private final Returns returns;

    /** Rejects Sentinel deployments, whose promotions this class does not observe. */
    LostWrites(Scene scene, LossContract contract) {
        if (scene.deployment() instanceof EmbeddedSentinel) {
            throw new IllegalArgumentException("deployment=EmbeddedSentinel: lost writes can be checked only for"
                    + " EmbeddedCluster and EmbeddedRedis");
        }
        this.moved = MovedSlots.of(scene);
        this.returns = new Returns(scene);
        this.scene = scene;
        this.contract = contract;
        scene.listen(this);
    }

    @Override
    public void onChange() {
        List<Living> nodes = Living.of(scene);
        moved.look(nodes);
        returns.look(nodes, successions);
    }

    @Override
    public void onSample() {
        long nowNs = scene.nowMs() * NANOS_PER_MS;
        for (ClusterNode place : scene.deployment().nodes()) {
            Member member = Backstage.of(place, Member.class);
            pauses.onClock(member.name(), member.clock().aheadNs(), nowNs);
        }
    }

    @Override
    public void onEvent(String node, String event) {
        long now = scene.nowMs();
        pauses.onEvent(node, event, now * NANOS_PER_MS);
        switch (event) {
            case "started" -> successions.add(Succession.emptyRestart(now * NANOS_PER_MS, node));
            case "manual-failover" -> orderedMs.put(node, now);
            case "taken-over" -> promoted(node, true);
            default -> {}
        }
    }

    @Override
    public void onElected(String node, long epoch, int votes) {
        Long ordered = orderedMs.get(node);
        promoted(node, ordered != null && scene.nowMs() - ordered < Elections.MANUAL_FAILOVER_MS);
    }

    /** Called while the node is still a replica. */
    private void promoted(String node, boolean byHand) {
        Living replica = Living.named(scene, node);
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
                    .withHistory(replica.node().inside().historyId());
            successions.add(byHand ? promotion.orderedByHand() : promotion);
        }
    }

    private @Nullable String nameOfMaster(RedisNode replica) {
        NodeFacts facts = replica.facts();
        for (ClusterNode place : scene.deployment().nodes()) {
            Member member = Backstage.of(place, Member.class);
            if (facts.masterAddress().filter(member.address()::equals).isPresent()) {
                return member.name();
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
    LossReport report() {
        onChange();
        History history = scene.history();
        readAll(history);
        List<Succession> known = new ArrayList<>();
        for (Succession succession : successions) {
            known.add(succession.withPause(Duration.ofNanos(stoodStillNs(succession))));
        }
        return new LossChecker(contract, known, moved::concerned).report(history);
    }

    /**
     * Returns the relevant pause time. A replaced master's failure detection starts before the succession; a restarted
     * master's starts at it.
     */
    private long stoodStillNs(Succession succession) {
        long beforeNs = succession.isEmptyRestart() ? 0 : contract.latestAfterRestartNs();
        return pauses.during(
                succession.master(), succession.atNs() - beforeNs, beforeNs + contract.latestAfterNs(succession));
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
        Optional<ClusterNode> master = deployment instanceof EmbeddedRedis // clients use the first running master
                ? deployment.masters().stream().findFirst()
                : deployment.findMasterOf(key);
        ClusterNode owner =
                master.orElseThrow(() -> new InvariantViolation(NAME, "no running master serves key " + key));
        try {
            Object reply =
                    switch (kind) {
                        case MEMBERS -> Backstage.administer(owner, "SMEMBERS", key);
                        case ELEMENTS -> Backstage.administer(owner, "LRANGE", key, "0", "-1");
                        default -> Backstage.administer(owner, "GET", key);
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
        } catch (RedisErrorException refused) {
            throw new InvariantViolation(
                    NAME, owner + " rejected the final read of " + key + ": " + refused.getMessage(), refused);
        }
    }
}
