/**
 * Administrative commands: {@code ACL}, {@code CONFIG}, {@code INFO}, {@code DEBUG}, {@code LATENCY}, {@code SLOWLOG}
 * and {@code MEMORY}. {@link EngineCommands} registers them.
 *
 * <p>Must not depend on replication, cluster or node code. Those extend {@link InfoSections} and implement
 * {@link ServerHost}.
 */
@NullMarked
package io.clusterjar.engine.admin;

import org.jspecify.annotations.NullMarked;
