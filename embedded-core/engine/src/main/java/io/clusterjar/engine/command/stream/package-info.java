/** Stream and consumer group commands, dispatched by {@link StreamCommands}. Must not depend on connections. */
@NullMarked
package io.clusterjar.engine.command.stream;

import org.jspecify.annotations.NullMarked;
