package io.clusterjar.engine.store;

import org.jspecify.annotations.Nullable;

/** The table of a large hash. Each field is followed by its value in the format of {@link InlineBytes}. */
final class HashFieldTable extends PackedTable {
    /** The memory that Redis would use for the value strings. */
    private long redisValueBytes;

    HashFieldTable() {
        this(PageAllocator.MAX_PAGES);
    }

    HashFieldTable(int maxPages) {
        super(0, maxPages);
    }

    @Nullable
    Slice get(byte[] buffer, int offset, int length) {
        int position = find(buffer, offset, length);
        return position == NONE ? null : value(position);
    }

    Slice name(int position) {
        return new Slice(page(position), keyOffset(position), keyLength(position));
    }

    Slice value(int position) {
        byte[] page = page(position);
        int at = valueOffset(position);
        return new Slice(page, InlineBytes.dataOffset(page, at), InlineBytes.length(page, at));
    }

    /** Sets the value of a field. Returns true if the field is new. */
    boolean set(byte[] fields, int offset, int length, byte[] values, int valueOffset, int valueLength) {
        int position = find(fields, offset, length);
        if (position == NONE) {
            add(fields, offset, length, values, valueOffset, valueLength);
            return true;
        }
        int lengthBefore = InlineBytes.length(page(position), valueOffset(position));
        if (valueLength != lengthBefore) {
            position = resize(position, InlineBytes.encodedSize(valueLength), false);
            redisValueBytes += RedisSizes.text(valueLength) - RedisSizes.text(lengthBefore);
        }
        InlineBytes.write(page(position), valueOffset(position), values, valueOffset, valueLength);
        compactIfDue();
        return false;
    }

    /** Adds a field that does not exist yet. */
    void add(byte[] fields, int offset, int length, byte[] values, int valueOffset, int valueLength) {
        int position = add(fields, offset, length, InlineBytes.encodedSize(valueLength));
        redisValueBytes += RedisSizes.text(valueLength);
        InlineBytes.write(page(position), valueOffset(position), values, valueOffset, valueLength);
    }

    /** Removes a field. Returns true if it existed. */
    boolean removeField(byte[] buffer, int offset, int length) {
        int position = find(buffer, offset, length);
        if (position == NONE) {
            return false;
        }
        long bytes = redisValueBytes(position);
        remove(position);
        redisValueBytes -= bytes;
        compactIfDue();
        return true;
    }

    /** Returns the memory that Redis would use for a hash with these fields. */
    long redisBytes() {
        return redisTableBytes() + (long) size() * RedisSizes.TABLE_ENTRY + redisKeyBytes() + redisValueBytes;
    }

    private long redisValueBytes(int position) {
        return RedisSizes.text(InlineBytes.length(page(position), valueOffset(position)));
    }
}
