/**
 * The virtual network: in-memory streams with TCP semantics, and faults on the links between endpoints.
 * {@link io.clusterjar.runtime.virtualnet.VirtualNetwork} holds the link rules,
 * {@link io.clusterjar.runtime.virtualnet.VirtualStream} is one end of a connection, and
 * {@link io.clusterjar.runtime.virtualnet.Pipe} applies faults to one direction. Must not depend on threads or sockets;
 * a {@link io.clusterjar.runtime.virtualnet.NetworkLoop} runs all tasks.
 */
@NullMarked
package io.clusterjar.runtime.virtualnet;

import org.jspecify.annotations.NullMarked;
