/** String commands, dispatched by {@link StringCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.string;

import org.jspecify.annotations.NullMarked;
