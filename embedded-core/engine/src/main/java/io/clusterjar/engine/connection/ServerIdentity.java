package io.clusterjar.engine.connection;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ModuleDescriptor;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.Bytes;
import java.util.List;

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
    public static CallOutcome writeModules(Reply reply, ServerConfig config) {
        boolean lua = config.profile().has(AdminFeature.LUA_MODULE);
        int loaded = config.hasModules() ? config.modules().resolved().size() : 0;
        reply.array(loaded + (lua ? 1 : 0));
        if (lua) {
            writeModule(reply, "lua", 1, "lua", List.of());
        }
        for (int i = 0; i < loaded; i++) {
            ModuleDescriptor module = config.modules().resolved().get(i);
            writeModule(
                    reply,
                    module.name(),
                    module.version(config.profile()),
                    config.modules().path(module),
                    config.modules().arguments(module));
        }
        return reply.done();
    }

    private static void writeModule(Reply reply, String name, int version, String path, List<String> arguments) {
        reply.map(4);
        reply.field("name", name);
        reply.field("ver", version);
        reply.field("path", Bytes.toByteString(path));
        reply.bulk("args");
        reply.texts(arguments.stream().map(Bytes::toByteString).toList());
    }
}
