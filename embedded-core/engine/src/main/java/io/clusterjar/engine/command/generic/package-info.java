/**
 * Commands on keys of any type and on databases, dispatched by {@link GenericCommands}. Must not depend on connections.
 */
@NullMarked
package io.clusterjar.engine.command.generic;

import org.jspecify.annotations.NullMarked;
