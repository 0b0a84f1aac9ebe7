/**
 * Backs nodes with {@code redis-server}: {@link io.clusterjar.internal.process.ProcessServers} starts child processes,
 * and {@link io.clusterjar.internal.process.ExternalServers} attaches to external servers. Must not depend on the
 * public API.
 */
@NullMarked
package io.clusterjar.internal.process;

import org.jspecify.annotations.NullMarked;
