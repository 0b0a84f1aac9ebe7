package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.slot.SlotSet;

/**
 * An atomic import whose slots this node has claimed.
 *
 * @param slots must not be modified
 * @param offsetBytes the replication offset from which a replica has both the keys and the claim
 */
public record CompletedImport(String taskId, String sourceId, SlotSet slots, String replicationId, long offsetBytes) {}
