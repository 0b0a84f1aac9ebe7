/**
 * Connection commands and client-side caching: {@link ConnectionCommands}, {@link ClientCommands} and {@link Tracking}.
 *
 * <p>Must not depend on replication, cluster or persistence code.
 */
@NullMarked
package io.clusterjar.engine.connection;

import org.jspecify.annotations.NullMarked;
