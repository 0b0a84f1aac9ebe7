/**
 * Runs blocking code in virtual time. {@link io.clusterjar.runtime.strand.Strands} schedules simulated threads
 * ({@link io.clusterjar.runtime.strand.Strand}) one at a time, and {@link io.clusterjar.runtime.strand.VirtualClient}
 * gives them sockets on the virtual network. Depends on the runtime only through
 * {@link io.clusterjar.runtime.strand.StrandWorld}.
 */
@NullMarked
package io.clusterjar.runtime.strand;

import org.jspecify.annotations.NullMarked;
