/**
 * Non-blocking sockets on an NIO selector: {@link io.clusterjar.runtime.tcp.Poller},
 * {@link io.clusterjar.runtime.tcp.TcpListener} and {@link io.clusterjar.runtime.tcp.TcpConnection}. Must not depend on
 * nodes or faults.
 */
@NullMarked
package io.clusterjar.runtime.tcp;

import org.jspecify.annotations.NullMarked;
