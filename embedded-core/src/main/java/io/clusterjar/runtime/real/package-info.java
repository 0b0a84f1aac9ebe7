/**
 * Operating system resources for the real-time runtime: sockets ({@link io.clusterjar.runtime.real.SocketListener},
 * {@link io.clusterjar.runtime.real.SocketStream}), ports ({@link io.clusterjar.runtime.real.PortAllocator}) and files
 * ({@link io.clusterjar.runtime.real.FileDisk}). Sees a node only as a {@link io.clusterjar.runtime.real.SocketOwner},
 * and must not depend on event loops or runtimes.
 */
@NullMarked
package io.clusterjar.runtime.real;

import org.jspecify.annotations.NullMarked;
