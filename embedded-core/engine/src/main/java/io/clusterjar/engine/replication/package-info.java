/**
 * Master-replica replication: the stream and its backlog, replication IDs and offsets, {@code PSYNC}, {@code WAIT} and
 * {@code FAILOVER}. {@link io.clusterjar.engine.replication.Replication} is the entry point, and
 * {@link io.clusterjar.engine.replication.ReplicationCommands} implements the commands. The package must not depend on
 * the cluster.
 */
@NullMarked
package io.clusterjar.engine.replication;

import org.jspecify.annotations.NullMarked;
