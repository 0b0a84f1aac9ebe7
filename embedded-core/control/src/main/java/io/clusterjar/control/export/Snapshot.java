package io.clusterjar.control.export;

import io.clusterjar.ActiveFault;
import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SlotRange;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state that an exported test must reach before it continues.
 *
 * @param masters the running master of each name that sentinels monitor
 * @param faults the IDs of the active faults, except those of the shared clock
 * @param networkHealthy whether no network fault is active
 */
record Snapshot(
        long timeMs,
        List<Node> nodes,
        Map<String, ClusterNode> masters,
        List<Long> faults,
        boolean networkHealthy,
        boolean clusterOk,
        boolean converged,
        boolean frozen) {
    /**
     * One Redis node.
     *
     * @param follows the node that it replicates, or null
     * @param slot the first slot that it claims, or -1
     */
    record Node(
            ClusterNode node,
            boolean running,
            boolean master,
            @Nullable ClusterNode follows,
            int slot) {}

    static Snapshot of(Session session) {
        RedisDeployment deployment = session.deployment();
        return deployment.queryAtomically(() -> new Snapshot(
                session.timeMs(),
                deployment.nodes().stream().map(Snapshot::describe).toList(),
                masters(session.topology()),
                deployment.activeFaults().stream()
                        .filter(fault ->
                                fault.kind() != ActiveFault.Kind.FREEZE && fault.kind() != ActiveFault.Kind.SPEED)
                        .map(ActiveFault::id)
                        .toList(),
                deployment.network().faults().isEmpty(),
                deployment.isClusterOk(),
                deployment.isConverged(),
                deployment.clock().isFrozen()));
    }

    private static Node describe(ClusterNode node) {
        boolean running = node.isRunning();
        List<SlotRange> slots = running ? node.slots() : List.of();
        return new Node(
                node,
                running,
                running && node.isMaster(),
                running ? node.master().orElse(null) : null,
                slots.isEmpty() ? -1 : slots.getFirst().first());
    }

    private static Map<String, ClusterNode> masters(TopologyStrategy topology) {
        Map<String, ClusterNode> masters = new LinkedHashMap<>();
        for (String name : topology.masterNames()) {
            topology.deployment().findMasterOf(name).ifPresent(master -> masters.put(name, master));
        }
        return masters;
    }
}
