package io.clusterjar.internal.check;

import io.clusterjar.check.Operation;
import io.clusterjar.check.Scene;
import io.clusterjar.check.Succession;
import io.clusterjar.internal.managed.ManagedFailover;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Records the promotions of a managed failover. No timeout limits their losses: the replica's data may be of any age,
 * and the old master acknowledges writes until it is demoted or restarted. Thread-safe.
 */
final class ManagedPromotions {
    private record Candidate(String name, long offsetBytes, String replicationId) {}

    private final Scene scene;
    /** When each promotion's old master stopped acknowledging writes. Never iterated. */
    private final Map<Succession, Long> endsNs = new HashMap<>();
    /** The promotions whose old master may still acknowledge writes. */
    private final List<Succession> open = new ArrayList<>();

    private @Nullable Candidate candidate;

    ManagedPromotions(Scene scene) {
        this.scene = scene;
    }

    /** Handles a node event, and adds a completed promotion to {@code successions}. */
    synchronized void onEvent(String node, String event, long nowNs, List<Succession> successions) {
        if (event.equals(ManagedFailover.PROMOTING)) {
            LiveNode replica = LiveNode.findByName(scene, node);
            candidate = replica == null
                    ? null
                    : new Candidate(
                            node, replica.node().offset(), replica.node().replicationId());
        } else if (event.equals(ManagedFailover.REPLACED) && candidate != null) {
            Succession promotion = Succession.promotion(nowNs, node, candidate.name(), candidate.offsetBytes())
                    .withHistory(candidate.replicationId())
                    .orderedByHand();
            successions.add(promotion);
            open.add(promotion);
            endsNs.put(promotion, Operation.NEVER);
        } else if (event.equals(ManagedFailover.DEMOTED) || event.equals("started")) {
            for (Succession promotion : List.copyOf(open)) {
                if (promotion.master().equals(node)) {
                    open.remove(promotion);
                    endsNs.put(promotion, nowNs + LostWritesWatch.NANOS_PER_MS); // events have millisecond precision
                }
            }
        }
    }

    /** Returns the time until which the old master could acknowledge writes, or null for another succession. */
    synchronized @Nullable Long endNs(Succession succession) {
        return endsNs.get(succession.withPause(Duration.ZERO));
    }
}
