/** Stream and consumer group commands, dispatched by {@link StreamCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.command.stream;

import org.jspecify.annotations.NullMarked;
