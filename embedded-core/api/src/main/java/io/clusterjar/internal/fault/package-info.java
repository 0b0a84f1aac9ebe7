/**
 * The active faults of a deployment. {@link io.clusterjar.internal.fault.FaultRegistry} identifies, lists and heals
 * them; the other classes implement {@link io.clusterjar.Fault}. The network, the nodes and their machines apply the
 * effects.
 */
@NullMarked
package io.clusterjar.internal.fault;

import org.jspecify.annotations.NullMarked;
