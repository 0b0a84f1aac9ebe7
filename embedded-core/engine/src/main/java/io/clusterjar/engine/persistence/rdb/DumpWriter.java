package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.store.StreamValue;
import io.clusterjar.engine.store.Value;

/**
 * Encodes many {@code DUMP} payloads into one reused buffer, because allocation would dominate for short values. The
 * payloads are compatible with Redis 7.0, except for streams with consumer groups, whose active times need 7.2. Not
 * thread-safe.
 */
public final class DumpWriter {
    private final RdbOutput out = new RdbOutput(null, true, bytes -> true);

    public DumpWriter() {}

    /** Enables or disables the compression of long strings. It is enabled by default. */
    public void compress(boolean on) {
        out.compress(on);
    }

    /** Encodes a value, replacing the previous payload. */
    public void write(Value value) {
        boolean redis70Format =
                !(value instanceof StreamValue stream) || stream.groups().isEmpty();
        clear();
        out.raw(RdbValueWriter.type(value, redis70Format));
        RdbValueWriter.write(out, value, redis70Format);
        DumpPayload.end(out, redis70Format ? RdbFormat.VERSION_OF_7_0 : RdbFormat.VERSION);
    }

    /** Discards the payload, and releases the buffer if it is large. */
    public void clear() {
        out.reset();
    }

    /** Returns the array that starts with the payload, valid until the next write. */
    public byte[] buffer() {
        return out.buffer();
    }

    public int length() {
        return (int) out.lengthBytes();
    }
}
