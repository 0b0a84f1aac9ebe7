/** Set commands, dispatched by {@link SetCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.set;

import org.jspecify.annotations.NullMarked;
