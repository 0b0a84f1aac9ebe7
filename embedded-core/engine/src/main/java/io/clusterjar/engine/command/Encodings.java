package io.clusterjar.engine.command;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.KeyFeature;
import io.clusterjar.engine.store.EncodingLimits;

/** The current limits of the compact encodings, and the part of a request that they apply to. */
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
        return Math.clamp(config.number(key), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /**
     * Returns the member length that selects the encoding of a sorted set before a request adds its members.
     *
     * @param firstMember the argument index of the first member
     * @param stride the distance between members in the arguments
     */
    public static int decisiveMemberLength(Call call, boolean created, int firstMember, int stride) {
        if (!call.has(KeyFeature.SORTED_SET_SIZED_BY_LONGEST_MEMBER)) {
            return created ? call.args().length(firstMember) : 0;
        }
        int longest = 0;
        for (int i = firstMember; i < call.args().count(); i += stride) {
            longest = Math.max(longest, call.args().length(i));
        }
        return longest;
    }
}
