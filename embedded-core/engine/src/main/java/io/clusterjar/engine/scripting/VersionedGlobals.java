package io.clusterjar.engine.scripting;

import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.profile.ScriptFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.lua.value.JavaFunction;
import io.clusterjar.lua.value.LuaString;
import io.clusterjar.lua.value.LuaTable;

/** The Lua globals and constants that depend on the server version. */
final class VersionedGlobals {
    /** The Redis version that Valkey reports to scripts. */
    private static final String VALKEY_REDIS_VERSION = "7.2.4";

    private VersionedGlobals() {}

    /** Adds {@code os} if the version has it. {@code os.clock} reads the node's monotonic clock. */
    static void apply(NodeEnvironment env, LuaTable globals) {
        ServerProfile profile = env.config().profile();
        if (profile.has(ScriptFeature.OS_CLOCK)) {
            long startNs = env.clock().monotonicNs();
            LuaTable os = new LuaTable(0, 1);
            os.set("clock", (JavaFunction) call -> call.returns((env.clock().monotonicNs() - startNs) / 1e9));
            globals.set("os", os);
        }
    }

    /** Adds the version constants to the API table, and the table to the globals. */
    static void setApi(ServerProfile profile, LuaTable globals, LuaTable api) {
        globals.set("redis", api);
        if (profile.has(ScriptFeature.SERVER_API)) {
            globals.set("server", api);
            api.set("SERVER_NAME", LuaString.of(profile.serverName()));
            setVersion(api, "VALKEY_VERSION", profile.version());
            setVersion(api, "REDIS_VERSION", VALKEY_REDIS_VERSION);
        } else {
            setVersion(api, "REDIS_VERSION", profile.version());
        }
    }

    /** Returns the name of the API table in error messages. */
    static String apiName(ServerProfile profile) {
        return profile.has(ScriptFeature.SERVER_API) ? "server" : "redis";
    }

    private static void setVersion(LuaTable api, String name, String version) {
        api.set(name, LuaString.of(version));
        int number = 0;
        for (String part : version.split("\\.", -1)) {
            number = number << 8 | Integer.parseInt(part);
        }
        api.set(name + "_NUM", (double) number);
    }
}
