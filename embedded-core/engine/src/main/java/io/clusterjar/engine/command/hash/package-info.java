/** Hash commands, dispatched by {@link HashCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.hash;

import org.jspecify.annotations.NullMarked;
