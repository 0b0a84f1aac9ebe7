/**
 * The Lua libraries: {@link StringLibrary}, {@link TableLibrary} and {@link MathLibrary} from Lua 5.1, and Redis'
 * additions {@code cjson}, {@code cmsgpack}, {@code struct} and {@code bit}. Each builds a table of functions and has
 * no static mutable state.
 *
 * <p>They do not depend on the VM. They use only {@link io.clusterjar.lua.value.LuaCall}, through which they account
 * for large allocations and long-running work.
 */
@NullMarked
package io.clusterjar.lua.library;

import org.jspecify.annotations.NullMarked;
