/**
 * Command introspection. {@link CommandCommands} implements {@code COMMAND} from the command table and the texts in
 * {@link CommandDocs}. Must not depend on command handlers.
 */
@NullMarked
package io.clusterjar.engine.introspection;

import org.jspecify.annotations.NullMarked;
