/**
 * Pub/sub. {@link PubSub} holds the subscriptions of one node, and {@link PubSubCommands} implements the commands.
 *
 * <p>Must not depend on the cluster, which plugs in through {@link ClusterPublisher}.
 */
@NullMarked
package io.clusterjar.engine.pubsub;

import org.jspecify.annotations.NullMarked;
