package io.clusterjar.lua.value;

/**
 * A Lua function implemented in Java. It reads its arguments from the call and sets its results there; by default it
 * returns nothing. A stateful implementation must not be shared between VMs.
 */
@FunctionalInterface
public interface JavaFunction extends LuaFunction {
    /**
     * Runs the function.
     *
     * @throws LuaError to raise an error in the script
     */
    void call(LuaCall call);
}
