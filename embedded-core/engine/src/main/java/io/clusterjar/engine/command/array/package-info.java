/** Array commands, dispatched by {@link ArrayCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.array;

import org.jspecify.annotations.NullMarked;
