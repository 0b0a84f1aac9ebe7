/**
 * {@code DUMP} and {@code RESTORE}, dispatched by {@link DumpCommands}. Uses the RDB codec; must not depend on
 * connections.
 */
@NullMarked
package io.clusterjar.engine.command.dump;

import org.jspecify.annotations.NullMarked;
