/**
 * Runs commands of modules on all shards, over ordinary client connections between the nodes. {@link ClusterShards}
 * implements the modules' port, {@link FanOut} is one request in progress, and {@link ShardCommands} is the receiver.
 */
@NullMarked
package io.clusterjar.engine.cluster.fanout;

import org.jspecify.annotations.NullMarked;
