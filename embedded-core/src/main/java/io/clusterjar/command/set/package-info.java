/** Set commands, dispatched by {@link SetCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.command.set;

import org.jspecify.annotations.NullMarked;
