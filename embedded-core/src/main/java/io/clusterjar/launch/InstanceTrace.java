package io.clusterjar.launch;

import io.clusterjar.cluster.ClusterTrace;
import io.clusterjar.sentinel.brain.SentinelTrace;

/** Receives the events of a cluster node or sentinel. */
public interface InstanceTrace extends ClusterTrace, SentinelTrace {}
