/**
 * Simulated processes and the scheduling of their threads. A {@link io.clusterjar.agent.internal.process.Scheduler}
 * belongs to one run, a {@link io.clusterjar.agent.internal.process.SimProcess} is one incarnation of an instance, and a
 * {@link io.clusterjar.agent.internal.process.Task} is one of its threads. Unless a method says otherwise, only the
 * thread that has control may call it.
 */
@NullMarked
package io.clusterjar.agent.internal.process;

import org.jspecify.annotations.NullMarked;
