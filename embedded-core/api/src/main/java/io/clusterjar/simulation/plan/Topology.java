package io.clusterjar.simulation.plan;

/**
 * The shape of a deployment, used to generate and validate plans before it starts. Masters are the first nodes.
 *
 * @param masters the number of masters
 * @param replicasPerMaster the number of replicas per master
 * @param nodeTimeoutMs the time after which an unresponsive node is suspected
 * @param cluster true for a cluster, false for a standalone or Sentinel deployment
 * @param sentinels the number of sentinels
 * @since 0.1.0
 */
public record Topology(int masters, int replicasPerMaster, long nodeTimeoutMs, boolean cluster, int sentinels) {
    /** Creates the topology of a cluster. */
    public Topology(int masters, int replicasPerMaster, long nodeTimeoutMs) {
        this(masters, replicasPerMaster, nodeTimeoutMs, true, 0);
    }

    /** Returns the number of Redis nodes, excluding sentinels. */
    public int nodes() {
        return masters * (1 + replicasPerMaster);
    }

    /** Returns the number of Redis nodes plus sentinels. */
    public int servers() {
        return nodes() + sentinels;
    }
}
