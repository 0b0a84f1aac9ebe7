/**
 * The virtual network: in-memory streams with TCP semantics, and faults on the links between endpoints.
 * {@link io.clusterjar.net.virtual.VirtualNetwork} holds the faults, {@link io.clusterjar.net.virtual.VirtualStream} is
 * one end of a connection, and {@link io.clusterjar.net.virtual.Pipe} applies faults to one direction. Must not depend
 * on threads or sockets; a {@link io.clusterjar.net.virtual.NetworkLoop} runs all tasks.
 */
@NullMarked
package io.clusterjar.net.virtual;

import org.jspecify.annotations.NullMarked;
