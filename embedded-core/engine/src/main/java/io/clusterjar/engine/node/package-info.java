/**
 * Assembles one Redis node from its subsystems. {@link io.clusterjar.engine.node.RedisNode} is the entry point, and
 * {@link io.clusterjar.engine.node.ServerInstance} is the interface through which a runtime hosts any server. A node
 * reaches its environment only through {@link io.clusterjar.engine.node.NodePorts} and must not depend on a runtime.
 */
@NullMarked
package io.clusterjar.engine.node;

import org.jspecify.annotations.NullMarked;
