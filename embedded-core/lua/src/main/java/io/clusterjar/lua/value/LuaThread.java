package io.clusterjar.lua.value;

/** A coroutine. The VM provides the implementation. */
public abstract class LuaThread extends LuaObject {
    protected LuaThread() {}
}
