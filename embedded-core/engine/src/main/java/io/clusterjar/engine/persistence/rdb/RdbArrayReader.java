package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.store.ArrayOps;
import io.clusterjar.engine.store.ArrayValue;
import io.clusterjar.engine.util.Bytes;

/** Reads the RDB form of an array, which {@link ArrayOps} describes. */
final class RdbArrayReader {
    private RdbArrayReader() {}

    static ArrayValue read(RdbInput in) {
        int count = in.count();
        long hasCursor = in.length();
        if (count == 0 || (hasCursor != 0 && hasCursor != 1)) {
            throw in.corrupt("array is empty or has an invalid cursor flag");
        }
        ArrayValue array = new ArrayValue();
        if (hasCursor == 1) {
            array.lastInserted(in.length());
        }
        for (int i = 0; i < count; i++) {
            long index = in.length();
            if (index == ArrayValue.NONE) {
                throw in.corrupt("array index out of range");
            }
            array.set(index, element(in));
        }
        return array;
    }

    static byte[] element(RdbInput in) {
        int tag = in.count();
        byte[] element = switch (tag) {
            case ArrayOps.TAG_STRING, ArrayOps.TAG_SHORT_STRING -> in.string();
            case ArrayOps.TAG_INTEGER -> Bytes.decimal(in.longLe());
            case ArrayOps.TAG_DOUBLE -> ArrayOps.doubleText(in.longLe());
            default -> throw in.corrupt("array element with unknown tag " + tag);
        };
        if (tag == ArrayOps.TAG_SHORT_STRING && element.length > ArrayOps.MAX_SHORT_STRING_BYTES) {
            throw in.corrupt("short array element of " + element.length + " bytes");
        }
        return element;
    }
}
