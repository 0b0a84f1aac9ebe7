/** List commands, dispatched by {@link ListCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.list;

import org.jspecify.annotations.NullMarked;
