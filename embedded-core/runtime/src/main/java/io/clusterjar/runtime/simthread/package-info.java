/**
 * Runs blocking code in virtual time. {@link io.clusterjar.runtime.simthread.SimThreads} schedules simulated threads
 * ({@link io.clusterjar.runtime.simthread.SimThread}) one at a time, and
 * {@link io.clusterjar.runtime.simthread.VirtualClient} gives them sockets on the virtual network. Depends on the
 * runtime only through {@link io.clusterjar.runtime.simthread.SimThreadRuntime}.
 */
@NullMarked
package io.clusterjar.runtime.simthread;

import org.jspecify.annotations.NullMarked;
