package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;

/** The operations on sets. */
final class SetOps implements TypeOps<SetValue> {
    static final SetOps INSTANCE = new SetOps();

    @Override
    public int rdbType(SetValue set, RdbDialect dialect) {
        if (set.intset() != null) {
            return RdbType.SET_INTSET;
        }
        return set.listpack() != null && dialect.hasListpackSets() ? RdbType.SET_LISTPACK : RdbType.SET;
    }

    @Override
    public void writeRdb(SetValue set, RdbDialect dialect, RdbEncoder out) {
        Intset integers = set.intset();
        Listpack pack = set.listpack();
        if (integers != null) {
            out.string(integers.bytes());
        } else if (pack != null && dialect.hasListpackSets()) {
            out.listpack(pack);
        } else {
            out.length(set.size());
            set.forEachWhile(member -> {
                out.string(member);
                return true;
            });
        }
    }

    @Override
    public void rewriteAof(SetValue set, byte[] key, CommandSink out) {
        set.forEachWhile(member -> out.element("SADD", member));
    }

    @Override
    public void digest(SetValue set, Digest digest) {
        digest.mix(2);
        set.forEachWhile(member -> {
            digest.xor(member);
            return true;
        });
    }

    @Override
    public long memoryUsage(SetValue set, long samples) {
        if (!set.isTable()) {
            return set.redisBytes();
        }
        long[] sampled = new long[2]; // bytes, elements
        set.forEachWhile(member -> {
            sampled[0] += RedisSizes.text(member.length);
            return ++sampled[1] < samples;
        });
        return RedisSizes.sampledTable(sampled[0], sampled[1], set.size());
    }

    @Override
    public long freeEffort(SetValue set) {
        return set.isTable() ? set.size() : 1;
    }
}
