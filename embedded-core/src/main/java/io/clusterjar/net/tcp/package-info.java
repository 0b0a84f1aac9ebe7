/**
 * Non-blocking sockets on an NIO selector: {@link io.clusterjar.net.tcp.Poller},
 * {@link io.clusterjar.net.tcp.TcpListener} and {@link io.clusterjar.net.tcp.TcpConnection}. Must not depend on nodes
 * or faults.
 */
@NullMarked
package io.clusterjar.net.tcp;

import org.jspecify.annotations.NullMarked;
