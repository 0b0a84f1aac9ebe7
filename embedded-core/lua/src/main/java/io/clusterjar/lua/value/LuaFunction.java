package io.clusterjar.lua.value;

/** A Lua closure or a Java function. Compared by identity. */
public interface LuaFunction {}
