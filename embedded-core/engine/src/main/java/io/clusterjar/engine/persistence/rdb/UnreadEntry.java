package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.ModuleType;
import io.clusterjar.engine.store.RdbType;
import io.clusterjar.engine.store.Value;
import org.jspecify.annotations.Nullable;

/** A key whose value is next in the input. {@link #skip}, {@link #decode} or {@link RdbWriter#copy} consumes it. */
@SuppressWarnings("ArrayRecordComponent") // never compared or modified
public record UnreadEntry(RdbInput in, int database, byte[] key, int type, long expireAtMs) {
    public void skip() {
        RdbValueScanner.scan(in, type);
    }

    /** Returns the value, or null for an empty collection. */
    public @Nullable Value decode(EncodingLimits limits) {
        return RdbValueReader.read(in, type, limits);
    }

    /** Consumes the value, and returns the length of a list or a stream, or else 0. It keeps one listpack at most. */
    public long countElements(EncodingLimits limits) {
        return new RdbValueReader(in, limits).countElements(type);
    }

    /** Returns true if the bytes of the value have the same meaning in another dialect. */
    public boolean isValidIn(RdbDialect dialect) {
        return type <= RdbType.STREAM_LISTPACKS_2 || dialect.includes(in.dialect());
    }

    /** Returns true for a module's value in a format that Redis lacks. */
    public boolean hasOwnFormat() {
        if (type != RdbType.MODULE_2) {
            return false;
        }
        long id = 0;
        for (int ahead = 1; ahead <= Long.BYTES; ahead++) { // after the prefix of a 64-bit length
            id = id << Byte.SIZE | in.peek(ahead);
        }
        return ModuleType.nameOf(id).startsWith(ModuleType.OWN_PREFIX);
    }
}
