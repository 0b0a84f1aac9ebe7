package io.clusterjar.engine.store;

/**
 * The two layouts of a {@link PackedTable} entry. The length field belongs to the {@link PageAllocator}.
 *
 * <pre>
 *              0              2            3       4                              end
 *   KEYS       | length       | key length | flags | prefix | key | value ... | tail |
 *
 *              0              1            2                          end
 *   ELEMENTS   | length       | key length | prefix | key | value ... |
 * </pre>
 *
 * <p>An entry does not store the hash of its key, because reading the entry from memory takes longer than hashing a
 * short key. For a key of 255 bytes or more, the key length is 255, and the real length and the hash are in the eight
 * bytes before the key.
 */
enum EntryFormat {
    /**
     * The keys of a database: aligned to 8 bytes, in up to 32 GB of pages. Checkpoints contain these entries, so a
     * change needs a new format version. A value is never among the bytes that freeing its entry overwrites, because a
     * command may still have a view of it.
     */
    KEYS(2, true, PageAllocator.FREE_HEADER_BYTES, 12),

    /**
     * The elements of a hash, set or sorted set: aligned to 4 bytes until the page numbers run out and then to 8, in up
     * to 32 GB of pages. Buckets are a large share of their memory, and therefore smaller.
     */
    ELEMENTS(1, false, 0, 10);

    /** The key length that marks a long key. */
    static final int LONG_KEY = 255;
    /** The real length and the hash of a long key. */
    static final int LONG_KEY_HEADER_BYTES = 2 * Integer.BYTES;

    static final int FLAGS_AT = 3;

    /** The offset of the key length, and thus the size of the length field. */
    final int keyLengthAt;

    final boolean hasFlags;
    final int prefixAt;
    /** The value after a very short key starts at this offset. */
    final int minValueAt;
    /** The cells per bucket of the {@link BucketTable}. */
    final int bucketCells;

    EntryFormat(int keyLengthAt, boolean hasFlags, int minValueAt, int bucketCells) {
        this.keyLengthAt = keyLengthAt;
        this.hasFlags = hasFlags;
        this.prefixAt = keyLengthAt + (hasFlags ? 2 : 1);
        this.minValueAt = minValueAt;
        this.bucketCells = bucketCells;
    }
}
