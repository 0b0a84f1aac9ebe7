package io.clusterjar.engine.config;

/** The defaults in which an embedded node differs from {@code redis-server}. Users can override each of them. */
final class EmbeddedDefaults {
    private EmbeddedDefaults() {}

    static void apply(ServerConfig config) {
        // No save points unless the test requests persistence, for example by setting a directory.
        config.set(ConfigKey.SAVE, "");
        // Tests need DEBUG SLEEP and similar commands. Remote clients are rejected, as in Redis.
        config.set(ConfigKey.ENABLE_DEBUG_COMMAND, "local");
        config.set(ConfigKey.BIND, "127.0.0.1");
        // Start a full resync immediately. Waiting for more replicas gains nothing within one process.
        config.set(ConfigKey.REPL_DISKLESS_SYNC_DELAY, "0");
    }
}
