/**
 * Standalone server that runs nodes and sentinels outside tests. Like {@code redis-server}, it reads
 * {@code redis.conf}, writes a log and a PID file, and handles signals. The entry point is
 * {@link io.clusterjar.server.Main}.
 */
@NullMarked
package io.clusterjar.server;

import org.jspecify.annotations.NullMarked;
