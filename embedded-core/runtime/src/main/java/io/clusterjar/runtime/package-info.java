/**
 * Runs nodes, and implements their ports with event loops, clocks, sockets and disks. A
 * {@link io.clusterjar.runtime.NodeRuntime} owns time and the network, and gives each node a
 * {@link io.clusterjar.runtime.NodeHost}. {@link io.clusterjar.runtime.RealTimeRuntime} uses threads and real sockets;
 * {@link io.clusterjar.runtime.VirtualTimeRuntime} runs on the caller's thread in virtual time. This package and node
 * code depend only on the ports, never on each other.
 */
@NullMarked
package io.clusterjar.runtime;

import org.jspecify.annotations.NullMarked;
