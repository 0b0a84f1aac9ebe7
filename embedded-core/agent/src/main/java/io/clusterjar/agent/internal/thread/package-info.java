/**
 * The hooks that put the JDK's threads, locks, monitors and shared pools under the scheduler.
 * {@link io.clusterjar.agent.internal.thread.ThreadRules} lists them.
 */
@NullMarked
package io.clusterjar.agent.internal.thread;

import org.jspecify.annotations.NullMarked;
