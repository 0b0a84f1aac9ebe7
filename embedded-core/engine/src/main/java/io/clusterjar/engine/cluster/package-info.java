/**
 * Cluster mode of a node. {@link io.clusterjar.engine.cluster.ClusterAgent} is the entry point. It connects
 * {@link io.clusterjar.engine.cluster.ClusterStateMachine}, which combines gossip and elections, to the network, disk,
 * engine and replication. The package also implements redirects, {@code CLUSTER} and {@code MIGRATE}. It must not
 * depend on node assembly or a runtime.
 */
@NullMarked
package io.clusterjar.engine.cluster;

import org.jspecify.annotations.NullMarked;
