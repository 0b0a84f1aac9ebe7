/**
 * Runs blocking code in virtual time. {@link io.clusterjar.runtime.strand.SimThreads} schedules simulated threads
 * ({@link io.clusterjar.runtime.strand.SimThread}) one at a time, and
 * {@link io.clusterjar.runtime.strand.VirtualClient} gives them sockets on the virtual network. Depends on the runtime
 * only through {@link io.clusterjar.runtime.strand.SimThreadRuntime}.
 */
@NullMarked
package io.clusterjar.runtime.strand;

import org.jspecify.annotations.NullMarked;
