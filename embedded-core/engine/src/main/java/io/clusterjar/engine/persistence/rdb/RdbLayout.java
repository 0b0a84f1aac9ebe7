package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.store.RdbType;

/**
 * The groups of RDB types whose values divide into elements in the same way.
 *
 * <p>{@link RdbValueReader}, {@link RdbValueScanner} and {@link ValueCommands} each select their code with a switch
 * expression over this enum, without a default. A new layout therefore compiles only if all three handle it.
 */
enum RdbLayout {
    STRING,
    // A packed collection is in one string, such as a listpack.
    PACKED_LIST,
    PACKED_SET,
    PACKED_SORTED_SET,
    PACKED_HASH,
    PACKED_HASH_WITH_TTLS,
    LIST,
    SET,
    SORTED_SET,
    HASH,
    HASH_WITH_TTLS,
    STREAM,
    ARRAY,
    MODULE;

    static RdbLayout of(RdbInput in, int type) {
        return switch (type) {
            case RdbType.STRING -> STRING;
            case RdbType.LIST_ZIPLIST -> PACKED_LIST;
            case RdbType.SET_INTSET, RdbType.SET_LISTPACK -> PACKED_SET;
            case RdbType.ZSET_ZIPLIST, RdbType.ZSET_LISTPACK -> PACKED_SORTED_SET;
            case RdbType.HASH_ZIPMAP, RdbType.HASH_ZIPLIST, RdbType.HASH_LISTPACK -> PACKED_HASH;
            case RdbType.HASH_LISTPACK_EX_PRE_GA, RdbType.HASH_LISTPACK_EX -> PACKED_HASH_WITH_TTLS;
            case RdbType.LIST, RdbType.LIST_QUICKLIST, RdbType.LIST_QUICKLIST_2 -> LIST;
            case RdbType.SET -> SET;
            case RdbType.ZSET, RdbType.ZSET_2 -> SORTED_SET;
            case RdbType.HASH -> HASH;
            case RdbType.HASH_METADATA_PRE_GA, RdbType.HASH_METADATA -> HASH_WITH_TTLS;
            case RdbType.STREAM_LISTPACKS, RdbType.STREAM_LISTPACKS_2, RdbType.STREAM_LISTPACKS_3 -> STREAM;
            case RdbType.STREAM_LISTPACKS_4, RdbType.STREAM_LISTPACKS_5 -> STREAM;
            case RdbType.ARRAY -> ARRAY;
            case RdbType.MODULE_2 -> MODULE;
            default -> throw in.corrupt("value of unknown type " + type);
        };
    }
}
