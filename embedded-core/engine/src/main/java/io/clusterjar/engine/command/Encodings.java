package io.clusterjar.engine.command;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.store.EncodingLimits;

/** Reads the current limits of the compact encodings from the configuration. */
public final class Encodings {
    private Encodings() {}

    public static EncodingLimits limits(ServerConfig config) {
        return new EncodingLimits(
                clamp(config, ConfigKey.HASH_MAX_LISTPACK_ENTRIES),
                clamp(config, ConfigKey.HASH_MAX_LISTPACK_VALUE),
                clamp(config, ConfigKey.SET_MAX_INTSET_ENTRIES),
                clamp(config, ConfigKey.SET_MAX_LISTPACK_ENTRIES),
                clamp(config, ConfigKey.SET_MAX_LISTPACK_VALUE),
                clamp(config, ConfigKey.ZSET_MAX_LISTPACK_ENTRIES),
                clamp(config, ConfigKey.ZSET_MAX_LISTPACK_VALUE),
                clamp(config, ConfigKey.LIST_MAX_LISTPACK_SIZE));
    }

    public static int listNodeLimit(ServerConfig config) {
        return clamp(config, ConfigKey.LIST_MAX_LISTPACK_SIZE);
    }

    private static int clamp(ServerConfig config, ConfigKey key) {
        return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, config.number(key)));
    }
}
