package io.clusterjar.lua.value;

/** A value that is compared by identity: a table, closure or coroutine. */
public abstract class LuaObject {
    private int hash;

    LuaObject() {}

    /**
     * Returns the hash, which the first table to use this key assigns from a counter. The order of {@code next} is
     * therefore deterministic.
     */
    final int hash(LuaTable table) {
        if (hash == 0) {
            hash = table.nextObjectHash();
        }
        return hash;
    }
}
