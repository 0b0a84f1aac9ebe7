/**
 * Cluster membership, failure detection and slot ownership. {@link io.clusterjar.engine.cluster.gossip.Membership} is
 * the state machine, {@link io.clusterjar.engine.cluster.gossip.ClusterState} holds the nodes and slots,
 * {@link io.clusterjar.engine.cluster.gossip.BusCodec} encodes bus packets and
 * {@link io.clusterjar.engine.cluster.gossip.NodesFile} encodes {@code nodes.conf}. The package does no I/O and must
 * not depend on sockets, commands or elections.
 */
@NullMarked
package io.clusterjar.engine.cluster.gossip;

import org.jspecify.annotations.NullMarked;
