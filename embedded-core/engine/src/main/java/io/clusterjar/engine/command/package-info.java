/**
 * The command model. A handler receives a {@link Call} and writes a {@link Reply}; the {@link CommandCatalogue}
 * holds the metadata. Each subpackage implements one {@link CommandGroup}. Must not depend on
 * connections or the engine core.
 */
@NullMarked
package io.clusterjar.engine.command;

import org.jspecify.annotations.NullMarked;
