package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;

/** The operations on strings. */
final class StringOps implements TypeOps<StringValue> {
    static final StringOps INSTANCE = new StringOps();

    @Override
    public int rdbType(StringValue text, RdbDialect dialect) {
        return RdbType.STRING;
    }

    @Override
    public void writeRdb(StringValue text, RdbDialect dialect, RdbEncoder out) {
        if (text.isInteger() || text.isChunked() && out.canAllocate(text.lengthBytes())) {
            out.string(text.toBytes());
        } else if (text.isChunked()) { // not enough memory to copy or compress it
            out.length(text.lengthBytes());
            text.forEachPart(0, text.lengthBytes(), (buffer, offset, length) -> {
                out.raw(buffer, offset, length);
                return true;
            });
        } else {
            out.string(text.buffer(), text.offset(), text.lengthBytes());
        }
    }

    @Override
    public void rewriteAof(StringValue text, byte[] key, CommandSink out) {
        out.command("SET", key, text);
    }

    @Override
    public void digest(StringValue text, Digest digest) {
        digest.mix(0);
        digest.mix(text);
    }

    @Override
    public long memoryUsage(StringValue text, long samples) {
        return text.redisBytes();
    }

    @Override
    public long freeEffort(StringValue text) {
        return 1;
    }
}
