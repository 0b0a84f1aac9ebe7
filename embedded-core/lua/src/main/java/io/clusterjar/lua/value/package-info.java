/**
 * Lua 5.1 values, such as {@link LuaTable} and {@link LuaString}, and the calling convention for Java functions,
 * {@link LuaCall}. Nil is {@code null}, booleans are {@link Boolean} and numbers are {@link Double}. Does not depend on
 * the compiler, the VM or the Redis engine.
 */
@NullMarked
package io.clusterjar.lua.value;

import org.jspecify.annotations.NullMarked;
