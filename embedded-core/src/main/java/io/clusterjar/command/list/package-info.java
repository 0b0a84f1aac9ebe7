/** List commands, dispatched by {@link ListCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.command.list;

import org.jspecify.annotations.NullMarked;
