/** Tests of the Lua libraries, mostly against the reference Lua and redis-server. */
@org.jspecify.annotations.NullMarked
package io.clusterjar.lua.library;
