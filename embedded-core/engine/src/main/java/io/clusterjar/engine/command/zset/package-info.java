/** Sorted set commands, dispatched by {@link SortedSetCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.zset;

import org.jspecify.annotations.NullMarked;
