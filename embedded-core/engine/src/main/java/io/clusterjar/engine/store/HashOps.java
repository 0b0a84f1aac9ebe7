package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;

/** The operations on hashes. */
final class HashOps implements TypeOps<HashValue> {
    static final HashOps INSTANCE = new HashOps();

    @Override
    public int rdbType(HashValue hash, RdbDialect dialect) {
        return hash.isTable() ? RdbType.HASH : RdbType.HASH_LISTPACK;
    }

    @Override
    public void writeRdb(HashValue hash, RdbDialect dialect, RdbEncoder out) {
        Listpack pack = hash.listpack();
        if (pack != null) {
            out.listpack(pack);
            return;
        }
        out.length(hash.size());
        hash.forEachWhile((field, value) -> {
            out.string(field);
            out.string(value);
            return true;
        });
    }

    @Override
    public void rewriteAof(HashValue hash, byte[] key, CommandSink out) {
        hash.forEachWhile((field, value) -> out.element("HMSET", field, value));
    }

    @Override
    public void digest(HashValue hash, Digest digest) {
        digest.mix(4);
        hash.forEachWhile((field, value) -> {
            digest.xorPair(field, value);
            return true;
        });
    }

    @Override
    public long memoryUsage(HashValue hash, long samples) {
        if (!hash.isTable()) {
            return hash.redisBytes();
        }
        long[] sampled = new long[2]; // bytes, elements
        hash.forEachSliceWhile((field, value) -> {
            sampled[0] += RedisSizes.text(field.length()) + RedisSizes.text(value.length());
            return ++sampled[1] < samples;
        });
        return RedisSizes.sampledTable(sampled[0], sampled[1], hash.size());
    }

    @Override
    public long freeEffort(HashValue hash) {
        return hash.isTable() ? hash.size() : 1;
    }
}
