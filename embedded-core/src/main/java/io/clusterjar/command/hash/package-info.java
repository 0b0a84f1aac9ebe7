/** Hash commands, dispatched by {@link HashCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.command.hash;

import org.jspecify.annotations.NullMarked;
