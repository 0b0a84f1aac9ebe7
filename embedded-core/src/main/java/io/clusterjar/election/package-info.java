/**
 * Failover elections. {@link io.clusterjar.election.Candidate} is the replica's side,
 * {@link io.clusterjar.election.Voter} the master's, and {@link io.clusterjar.election.ManualFailover} implements
 * {@code CLUSTER FAILOVER}. They read the cluster through {@link io.clusterjar.election.ElectionContext} and act
 * through {@link io.clusterjar.election.ElectionActions}. The package does no I/O and must not depend on gossip.
 */
@NullMarked
package io.clusterjar.election;

import org.jspecify.annotations.NullMarked;
