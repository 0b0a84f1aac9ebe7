package io.clusterjar.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Detects replaced masters that regain their slots. {@code CLUSTER SETSLOT .. NODE} and {@code CLUSTER BUMPEPOCH} give
 * a master a new epoch without an election. If it has not yet learnt of its replacement, its epoch can match or exceed
 * its successor's. The successor then steps down, and the writes that only the successor had are lost.
 */
final class Returns {
    private final Scene scene;
    /** Master name to its last observed configuration epoch. */
    private final Map<String, Long> reigning = new LinkedHashMap<>();
    /** Node name to the last epoch that it took without an election. */
    private final Map<String, Long> taken = new LinkedHashMap<>();

    Returns(Scene scene) {
        this.scene = scene;
    }

    /** Adds newly detected successions to the list. Called after each change. */
    void look(List<Living> nodes, List<Succession> known) {
        for (Living living : nodes) {
            taken.merge(living.name(), living.node().inside().takenEpoch(), Math::max);
        }
        for (Living living : nodes) {
            if (living.node().isMaster()) {
                reigning.put(living.name(), living.node().configEpoch());
                continue;
            }
            Long epoch = reigning.get(living.name());
            Living master =
                    epoch == null ? null : Living.at(nodes, living.node().master());
            if (epoch == null || master == null) {
                continue; // its master is down; check again later
            }
            reigning.remove(living.name());
            if (taken.getOrDefault(master.name(), 0L) >= epoch
                    && !master.name().equals(successorOf(living.name(), known))) {
                known.add(Succession.promotion(
                                scene.nowMs() * LostWrites.NANOS_PER_MS,
                                living.name(),
                                master.name(),
                                master.node().offset())
                        .withHistory(master.node().inside().historyId())
                        .orderedByHand());
            }
        }
    }

    /** Returns the replica that replaced {@code master} since that node's own promotion, or null. */
    private static @Nullable String successorOf(String master, List<Succession> known) {
        String successor = null;
        for (Succession succession : known) {
            if (succession.isEmptyRestart()) {
                continue;
            }
            if (succession.master().equals(master)) {
                successor = succession.successor();
            } else if (succession.successor().equals(master)) {
                successor = null;
            }
        }
        return successor;
    }
}
