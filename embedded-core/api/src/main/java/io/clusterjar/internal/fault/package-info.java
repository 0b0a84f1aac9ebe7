/**
 * The injection of faults. {@link io.clusterjar.internal.fault.FaultInjector} injects a described fault, and
 * {@link io.clusterjar.internal.fault.FaultRegistry} identifies, lists and heals the active ones. The network, the
 * nodes and their machines apply the effects.
 */
@NullMarked
package io.clusterjar.internal.fault;

import org.jspecify.annotations.NullMarked;
