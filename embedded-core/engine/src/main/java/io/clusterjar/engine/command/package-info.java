/**
 * The command model. A handler receives a {@link Call} and writes a {@link Reply}; {@link CommandSpec} and
 * {@link KeySpec} hold the metadata. Each subpackage implements one {@link CommandGroup}. Must not depend on
 * connections or the engine core.
 */
@NullMarked
package io.clusterjar.engine.command;

import org.jspecify.annotations.NullMarked;
