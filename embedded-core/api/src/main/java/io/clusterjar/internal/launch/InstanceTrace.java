package io.clusterjar.internal.launch;

import io.clusterjar.engine.cluster.ClusterTrace;
import io.clusterjar.engine.sentinel.monitor.SentinelTrace;

/** Receives the events of a cluster node or sentinel. */
public interface InstanceTrace extends ClusterTrace, SentinelTrace {}
