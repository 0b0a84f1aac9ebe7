/** A Lua 5.1 interpreter that can pause and abort scripts. It has no public API and does not depend on Redis. */
@SuppressWarnings("module") // qualified exports name modules that are built later
module io.clusterjar.lua {
    requires static org.jspecify;

    exports io.clusterjar.lua to
            io.clusterjar.engine;
    exports io.clusterjar.lua.library to
            io.clusterjar.engine;
    exports io.clusterjar.lua.math to
            io.clusterjar.engine;
    exports io.clusterjar.lua.value to
            io.clusterjar.engine;
}
