/**
 * A Lua 5.1 virtual machine. {@link LuaVm} compiles and calls functions, {@link LuaExecution} runs one in slices, and
 * {@link ScriptSupervisor} limits its time and memory.
 *
 * <p>Call frames are on the heap, so a script can pause between instructions and Lua recursion does not use the Java
 * stack. Does not depend on the Redis engine.
 */
@NullMarked
package io.clusterjar.lua;

import org.jspecify.annotations.NullMarked;
