package io.clusterjar.bloom.filter;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ModuleValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A set with false positives, stored as a header and one array for each sub-filter. Every change depends only on the
 * saved fields and the item, so a copy that receives the same commands stays identical.
 */
abstract sealed class Filter extends ModuleValue permits BloomFilter, CuckooFilter {
    /** The iterator of the header. The byte at offset n of the concatenated arrays has the iterator n + 1. */
    static final long HEADER_ITERATOR = 1;

    /** The heap use of a filter or a sub-filter, without the content of its array. */
    private static final int OVERHEAD_BYTES = 80;

    enum Outcome {
        ADDED,
        PRESENT,
        FULL
    }

    /** A place in the array of a sub-filter. */
    @SuppressWarnings("ArrayRecordComponent") // Positions are never compared.
    record Position(byte[] array, int offset) {
        int remainingBytes() {
            return array.length - offset;
        }
    }

    private final List<byte[]> arrays = new ArrayList<>(1);
    private long dataBytes;

    /** Returns true if the argument at {@code index} may have been added. */
    abstract boolean contains(Args args, int index, Budget budget);

    /** Adds the argument at {@code index}. If the budget refuses a new sub-filter, throws and changes nothing. */
    abstract Outcome add(Args args, int index, Budget budget);

    /** Returns the first chunk of {@code SCANDUMP}. */
    abstract byte[] header();

    final int subFilters() {
        return arrays.size();
    }

    final byte[] array(int subFilter) {
        return arrays.get(subFilter);
    }

    final long dataBytes() {
        return dataBytes;
    }

    final void append(byte[] array) {
        arrays.add(array);
        dataBytes += array.length;
    }

    final void removeNewest() {
        dataBytes -= arrays.removeLast().length;
    }

    /** Returns the place of an iterator, or null if it is outside the arrays. */
    final @Nullable Position locate(long iterator) {
        if (iterator < HEADER_ITERATOR) {
            return null;
        }
        long offset = iterator - HEADER_ITERATOR;
        for (byte[] array : arrays) {
            if (offset < array.length) {
                return new Position(array, (int) offset);
            }
            offset -= array.length;
        }
        return null;
    }

    @Override
    public final long memoryBytes() {
        return dataBytes + OVERHEAD_BYTES * (1L + arrays.size());
    }
}
