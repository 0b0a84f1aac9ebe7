/**
 * Cluster membership, failure detection and slot ownership. {@link io.clusterjar.gossip.Membership} is the state
 * machine, {@link io.clusterjar.gossip.ClusterState} holds the nodes and slots, {@link io.clusterjar.gossip.BusCodec}
 * encodes bus packets and {@link io.clusterjar.gossip.NodesFile} encodes {@code nodes.conf}. The package does no I/O
 * and must not depend on sockets, commands or elections.
 */
@NullMarked
package io.clusterjar.gossip;

import org.jspecify.annotations.NullMarked;
