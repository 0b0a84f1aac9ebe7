/**
 * Backs nodes with {@code redis-server}: {@link io.clusterjar.launch.process.ProcessServers} starts child processes,
 * and {@link io.clusterjar.launch.process.ExternalServers} attaches to external servers. Must not depend on the public
 * API.
 */
@NullMarked
package io.clusterjar.launch.process;

import org.jspecify.annotations.NullMarked;
