package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;

/** The name, version and modules that a node reports. Valkey reports Redis under {@code extended-redis-compatibility}. */
public final class ServerIdentity {
    /** The Redis version that Valkey claims to be. */
    private static final String VALKEY_REDIS_VERSION = "7.2.4";

    private ServerIdentity() {}

    /** Returns true if the node is Redis or reports itself as Redis. */
    public static boolean claimsRedis(ServerConfig config) {
        return !config.profile().isValkey() || config.flag(ConfigKey.EXTENDED_REDIS_COMPATIBILITY);
    }

    /** Returns the {@code server} field of {@code HELLO}. */
    static String name(ServerConfig config) {
        return claimsRedis(config) ? "redis" : config.profile().serverName();
    }

    /** Returns the {@code version} field of {@code HELLO}. */
    public static String version(ServerConfig config) {
        return claimsRedis(config)
                ? redisVersion(config.profile())
                : config.profile().version();
    }

    /** Returns the {@code redis_version} field of {@code INFO}. */
    public static String redisVersion(ServerProfile profile) {
        return profile.isValkey() ? VALKEY_REDIS_VERSION : profile.version();
    }

    /** Writes the list of modules. Only those whose function a node provides are listed. */
    public static CallOutcome writeModules(Reply reply, ServerProfile profile) {
        if (!profile.has(AdminFeature.LUA_MODULE)) {
            return reply.array(0);
        }
        reply.array(1);
        reply.map(4);
        reply.field("name", "lua");
        reply.field("ver", 1);
        reply.field("path", "lua");
        reply.bulk("args");
        return reply.array(0);
    }
}
