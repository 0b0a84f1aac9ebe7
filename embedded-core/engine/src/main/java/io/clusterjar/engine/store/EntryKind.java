package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;

/**
 * How a {@link KeyTable} entry stores its value. The kind occupies the low four bits of the entry's flags:
 *
 * <pre>
 *     7      6      5      4      3      2      1      0
 *   |      | tail | snapshot mark | kind                    |
 * </pre>
 *
 * <p>Checkpoints contain raw entries, so these numbers must never change. Kinds 8 to 15 are unassigned. Older releases
 * ignore bit 3 and would misread them, so a checkpoint that contains one needs a new format version.
 */
final class EntryKind {
    static final int MASK = 0x0F;
    static final int NO_RDB_TYPE = -1;

    /** An 8-byte off-heap handle with the ordinal of the {@link ValueType} in its highest four bits. */
    static final int OFF_HEAP = 0;
    /** An 8-byte integer. */
    static final int INTEGER = 1;
    /** A string, as {@link InlineBytes}. */
    static final int TEXT = 2;
    /** The 4-byte ID of an object in the {@link ValueRegistry}. */
    static final int OBJECT = 3;

    // Inline collections: a listpack or intset, as InlineBytes.
    static final int HASH = 4;
    static final int SORTED_SET = 5;
    static final int SET = 6;
    static final int INTEGER_SET = 7;

    private EntryKind() {}

    /** Returns a view of the inline collection at {@code offset}. */
    static Value view(int kind, byte[] page, int offset) {
        return switch (kind) {
            case INTEGER_SET -> new SetValue(Intset.view(page, offset));
            case SET -> new SetValue(Listpack.view(page, offset));
            case HASH -> new HashValue(Listpack.view(page, offset));
            case SORTED_SET -> new SortedSetValue(Listpack.view(page, offset));
            default -> throw notInline(kind);
        };
    }

    /** Returns the type of a value that is stored in its entry. */
    static ValueType type(int kind) {
        return switch (kind) {
            case INTEGER, TEXT -> ValueType.STRING;
            case INTEGER_SET, SET -> ValueType.SET;
            case HASH -> ValueType.HASH;
            case SORTED_SET -> ValueType.ZSET;
            default -> throw notInline(kind);
        };
    }

    /** Returns the {@link RdbType} whose value is the entry's inline collection as one string, or {@link #NO_RDB_TYPE}. */
    static int rdbType(int kind, RdbDialect dialect) {
        return switch (kind) {
            case INTEGER_SET -> RdbType.SET_INTSET;
            case SET -> dialect.hasListpackSets() ? RdbType.SET_LISTPACK : NO_RDB_TYPE;
            case HASH -> RdbType.HASH_LISTPACK;
            case SORTED_SET -> RdbType.ZSET_LISTPACK;
            default -> NO_RDB_TYPE;
        };
    }

    private static IllegalStateException notInline(int kind) {
        return new IllegalStateException("expected an inline value, found entry kind " + kind);
    }
}
