package io.clusterjar.engine.command.array;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.ArrayValue;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/**
 * {@code ARINFO}. Arrays are not stored in slices here, so the layout fields describe the slices that Redis would build
 * for the current elements and the current {@code array-*} parameters.
 */
final class ArrayInfo {
    /** Beyond this many slices, the directory has a second level with one entry per block of this size. */
    private static final int DIRECTORY_BLOCK = 2048;

    private static final int MIN_CAPACITY = 4;
    private static final int MIN_DENSE_CAPACITY = 8;

    private ArrayInfo() {}

    static CallOutcome arinfo(Call call) {
        Args args = call.args();
        boolean full = args.count() == 3 && args.is(2, "full");
        if (args.count() > 2 && !full) {
            throw CommandError.syntax();
        }
        ArrayValue array = call.read(1, ArrayValue.class);
        if (array == null) {
            throw new CommandError("ERR no such key");
        }
        long sliceSize = call.config().number(ConfigKey.ARRAY_SLICE_SIZE);
        long lastSlice = Long.divideUnsigned(array.length() - 1, sliceSize);
        int blocks = lastSlice < DIRECTORY_BLOCK
                ? 0
                : slices(array, sliceSize * DIRECTORY_BLOCK).size();
        List<NavigableMap<Long, byte[]>> slices = slices(array, sliceSize);
        Reply reply = call.reply();
        reply.map(full ? 12 : 7);
        field(reply, "count", array.count());
        field(reply, "len", array.length());
        field(reply, "next-insert-index", array.lastInserted() == ArrayValue.MAX_INDEX ? 0 : array.lastInserted() + 1);
        field(reply, "slices", slices.size());
        field(reply, "directory-size", powerOfTwo(blocks == 0 ? lastSlice + 1 : Math.max(MIN_CAPACITY, blocks)));
        field(reply, "super-dir-entries", blocks);
        field(reply, "slice-size", sliceSize);
        if (full) {
            writeSlices(reply, slices, call.config().number(ConfigKey.ARRAY_SPARSE_KMAX));
        }
        return reply.done();
    }

    private static void writeSlices(Reply reply, List<NavigableMap<Long, byte[]>> slices, long maxSparse) {
        long dense = 0;
        long denseElements = 0;
        long denseCapacity = 0;
        long sparseCapacity = 0;
        for (NavigableMap<Long, byte[]> slice : slices) {
            int count = slice.size();
            if (count > maxSparse) {
                dense++;
                denseElements += count;
                denseCapacity += powerOfTwo(Math.max(MIN_DENSE_CAPACITY, slice.lastKey() - slice.firstKey() + 1));
            } else {
                sparseCapacity += Math.min(maxSparse, powerOfTwo(Math.max(MIN_CAPACITY, count)));
            }
        }
        field(reply, "dense-slices", dense);
        field(reply, "sparse-slices", slices.size() - dense);
        ratio(reply, "avg-dense-size", denseCapacity, dense);
        ratio(reply, "avg-dense-fill", denseElements, denseCapacity);
        ratio(reply, "avg-sparse-size", sparseCapacity, slices.size() - dense);
    }

    /** Returns the aligned ranges of {@code size} indexes that have elements. */
    private static List<NavigableMap<Long, byte[]>> slices(ArrayValue array, long size) {
        List<NavigableMap<Long, byte[]>> slices = new ArrayList<>();
        NavigableMap<Long, byte[]> all = array.all();
        for (Long first = all.ceilingKey(0L); first != null; first = all.higherKey(first | (size - 1))) {
            slices.add(all.subMap(first, true, first | (size - 1), true));
        }
        return slices;
    }

    private static long powerOfTwo(long atLeast) {
        return Long.highestOneBit(2 * atLeast - 1);
    }

    private static void field(Reply reply, String name, long value) {
        reply.bulk(name);
        ArrayArgs.unsigned(reply, value);
    }

    private static void ratio(Reply reply, String name, long total, long count) {
        reply.bulk(name);
        reply.dbl(count == 0 ? 0 : (double) total / count);
    }
}
