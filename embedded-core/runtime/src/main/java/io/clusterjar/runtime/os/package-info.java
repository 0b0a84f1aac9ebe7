/**
 * Operating system resources for the real-time runtime: sockets ({@link io.clusterjar.runtime.os.SocketListener},
 * {@link io.clusterjar.runtime.os.SocketStream}), ports ({@link io.clusterjar.runtime.os.PortAllocator}) and files
 * ({@link io.clusterjar.runtime.os.FileDisk}). Sees a node only as a {@link io.clusterjar.runtime.os.SocketOwner},
 * and must not depend on event loops or runtimes.
 */
@NullMarked
package io.clusterjar.runtime.os;

import org.jspecify.annotations.NullMarked;
