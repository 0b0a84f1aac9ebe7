/**
 * Failover elections. {@link io.clusterjar.engine.cluster.election.Candidate} is the replica's side,
 * {@link io.clusterjar.engine.cluster.election.Voter} the master's, and
 * {@link io.clusterjar.engine.cluster.election.ManualFailover} implements {@code CLUSTER FAILOVER}. They read the
 * cluster through {@link io.clusterjar.engine.cluster.election.ElectionContext} and act through
 * {@link io.clusterjar.engine.cluster.election.ElectionActions}. The package does no I/O and must not depend on gossip.
 */
@NullMarked
package io.clusterjar.engine.cluster.election;

import org.jspecify.annotations.NullMarked;
