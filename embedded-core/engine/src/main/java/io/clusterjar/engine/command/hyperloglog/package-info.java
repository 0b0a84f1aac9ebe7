/**
 * HyperLogLog commands, dispatched by {@link HyperLogLogCommands}. {@link HyperLogLog} implements Redis' string format.
 * Must not depend on connections.
 */
@NullMarked
package io.clusterjar.engine.command.hyperloglog;

import org.jspecify.annotations.NullMarked;
