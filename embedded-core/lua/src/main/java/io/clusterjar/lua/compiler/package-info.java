/**
 * Compiles Lua source to Lua 5.1 bytecode. {@link LuaParser} produces a {@link Prototype} of {@link Opcode}
 * instructions. Does not depend on the interpreter.
 *
 * <p>Registers, constants and lines are assigned as in the reference implementation, because scripts can observe them
 * in error messages, evaluation order and function size limits.
 */
@NullMarked
package io.clusterjar.lua.compiler;

import org.jspecify.annotations.NullMarked;
