/**
 * Assembles one Redis node from its subsystems. {@link io.clusterjar.node.RedisNode} is the entry point, and
 * {@link io.clusterjar.node.ServerInstance} is the interface through which a runtime hosts any server. A node reaches
 * its environment only through {@link io.clusterjar.node.NodePorts} and must not depend on a runtime.
 */
@NullMarked
package io.clusterjar.node;

import org.jspecify.annotations.NullMarked;
