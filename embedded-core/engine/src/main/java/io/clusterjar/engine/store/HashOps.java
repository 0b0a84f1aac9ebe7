package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;

/** The operations on hashes. */
final class HashOps implements TypeOps<HashValue> {
    static final HashOps INSTANCE = new HashOps();

    @Override
    public int rdbType(HashValue hash, RdbDialect dialect) {
        if (hash.hasTtls() && dialect.hasValkeyFieldExpiry()) {
            return RdbType.VALKEY_HASH_WITH_TTLS;
        }
        if (dialect.hasRedisFieldExpiry() && (hash.isTable() ? hash.hasTtls() : hash.isListpackWithTtls())) {
            return hash.isTable() ? RdbType.HASH_METADATA : RdbType.HASH_LISTPACK_EX;
        }
        return hash.isTable() ? RdbType.HASH : RdbType.HASH_LISTPACK;
    }

    @Override
    public void writeRdb(HashValue hash, RdbDialect dialect, RdbEncoder out) {
        switch (rdbType(hash, dialect)) {
            case RdbType.VALKEY_HASH_WITH_TTLS -> writeValkeyTable(hash, out);
            case RdbType.HASH_METADATA -> writeRedisTable(hash, out);
            case RdbType.HASH_LISTPACK_EX -> writeRedisListpack(hash, out);
            default -> writeWithoutTtls(hash, out);
        }
    }

    private static void writeValkeyTable(HashValue hash, RdbEncoder out) {
        out.length(hash.size());
        hash.forEachWhile((field, value) -> {
            out.string(field);
            out.string(value);
            out.longLe(hash.expiryMs(field));
            return true;
        });
    }

    private static void writeRedisTable(HashValue hash, RdbEncoder out) {
        long earliestMs = hash.earliestExpiryMs();
        out.longLe(earliestMs);
        out.length(hash.size());
        hash.forEachWhile((field, value) -> {
            long atMs = hash.expiryMs(field);
            out.length(atMs == KeyEntry.NEVER ? 0 : atMs - earliestMs + 1);
            out.string(field);
            out.string(value);
            return true;
        });
    }

    private static void writeRedisListpack(HashValue hash, RdbEncoder out) {
        Listpack triples = new Listpack();
        hash.forEachWhile((field, value) -> {
            triples.append(field);
            triples.append(value);
            triples.append(Math.max(0, hash.expiryMs(field)));
            return true;
        });
        out.longLe(Math.max(0, hash.earliestExpiryMs()));
        out.listpack(triples);
    }

    private static void writeWithoutTtls(HashValue hash, RdbEncoder out) {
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
    public boolean losesData(HashValue hash, RdbDialect dialect) {
        return hash.hasTtls() && !dialect.hasRedisFieldExpiry() && !dialect.hasValkeyFieldExpiry();
    }

    @Override
    public void rewriteAof(HashValue hash, byte[] key, CommandSink out) {
        hash.forEachWhile((field, value) -> out.element("HMSET", field, value));
        if (hash.hasTtls()) {
            hash.forEachWhile((field, _) -> {
                long atMs = hash.expiryMs(field);
                if (atMs != KeyEntry.NEVER) {
                    out.command("HPEXPIREAT", key, atMs, "FIELDS", 1, field);
                }
                return true;
            });
        }
    }

    @Override
    public void digest(HashValue hash, Digest digest) {
        digest.mix(4);
        hash.forEachWhile((field, value) -> {
            digest.xorField(field, value, hash.expiryMs(field) != KeyEntry.NEVER);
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
        return RedisSizes.sampledTable(sampled[0], sampled[1], hash.size()) + hash.redisTtlBytes();
    }

    @Override
    public long freeEffort(HashValue hash) {
        return hash.isTable() ? hash.size() : 1;
    }
}
