package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.TypeOps;
import io.clusterjar.engine.store.Value;

/**
 * Encodes many {@code DUMP} payloads into one reused buffer, because allocation would dominate for short values. The
 * payloads have the profile's fallback dialect, so that older servers accept them, unless that would lose data. Not
 * thread-safe.
 */
public final class DumpWriter {
    private final RdbOutput out = new RdbOutput(null, true, _ -> true);
    private final ServerProfile profile;

    public DumpWriter(ServerProfile profile) {
        this.profile = profile;
    }

    /** Enables or disables the compression of long strings. It is enabled by default. */
    public void compress(boolean on) {
        out.compress(on);
    }

    /** Encodes a value, replacing the previous payload. */
    public void write(Value value) {
        RdbDialect fallback = profile.fallbackRdbDialect();
        RdbDialect dialect = TypeOps.of(value).losesData(value, fallback) ? profile.rdbDialect() : fallback;
        clear();
        out.value(value, dialect);
        DumpPayload.end(out, dialect);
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
