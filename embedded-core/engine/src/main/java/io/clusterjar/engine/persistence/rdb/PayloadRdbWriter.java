package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.util.Bytes;
import java.util.Locale;

/** Writes an RDB from the {@code DUMP} payloads of a server of any version, without decoding them. */
public final class PayloadRdbWriter {
    private static final int FIRST_VALKEY_VERSION = 80;

    private final RdbOutput out;
    private int selected = -1;

    /** Writes the header, and the libraries of a {@code FUNCTION DUMP} payload, whose footer has the version. */
    public PayloadRdbWriter(RdbSink sink, byte[] functions) {
        out = new RdbOutput(sink, false, _ -> true);
        int length = functions.length - DumpPayload.FOOTER_BYTES;
        int version = Bytes.shortLe(functions, length);
        byte[] magic = Bytes.latin1(
                version < FIRST_VALKEY_VERSION
                        ? String.format(Locale.ROOT, "REDIS%04d", version)
                        : String.format(Locale.ROOT, "VALKEY%03d", version));
        out.raw(magic, 0, magic.length);
        out.raw(functions, 0, length);
    }

    /** Writes the source of one more function library. */
    public void function(byte[] source) {
        out.raw(RdbFormat.OPCODE_FUNCTION2);
        out.string(source);
    }

    /** Writes a key. {@code expireAtMs} is negative if it has no TTL. */
    public void entry(int database, byte[] key, byte[] payload, long expireAtMs) {
        if (database != selected) {
            selected = database;
            out.raw(RdbFormat.OPCODE_SELECTDB);
            out.length(database);
        }
        if (expireAtMs >= 0) {
            out.raw(RdbFormat.OPCODE_EXPIRETIME_MS);
            out.longLe(expireAtMs);
        }
        out.raw(payload, 0, 1);
        out.string(key);
        out.raw(payload, 1, payload.length - 1 - DumpPayload.FOOTER_BYTES);
    }

    public void end() {
        out.raw(RdbFormat.OPCODE_EOF);
        out.longLe(out.crc());
        out.flush();
    }
}
