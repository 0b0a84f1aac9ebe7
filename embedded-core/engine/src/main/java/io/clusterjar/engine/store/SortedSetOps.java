package io.clusterjar.engine.store;

import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;

/** The operations on sorted sets. */
final class SortedSetOps implements TypeOps<SortedSetValue> {
    static final SortedSetOps INSTANCE = new SortedSetOps();

    /** Average size: three in four nodes have one level. */
    private static final int SKIP_LIST_NODE_BYTES = 53;

    @Override
    public int rdbType(SortedSetValue set, RdbDialect dialect) {
        return set.isTable() ? RdbType.ZSET_2 : RdbType.ZSET_LISTPACK;
    }

    /** Writes the highest score first, so that Redis inserts each member at the head of its skip list. */
    @Override
    public void writeRdb(SortedSetValue set, RdbDialect dialect, RdbEncoder out) {
        Listpack pack = set.listpack();
        if (pack != null) {
            out.listpack(pack);
            return;
        }
        int size = set.size();
        out.length(size);
        set.forRange(size - 1, size, true, (member, score) -> {
            out.string(member);
            out.longLe(Double.doubleToRawLongBits(score));
            return true;
        });
    }

    @Override
    public void rewriteAof(SortedSetValue set, byte[] key, CommandSink out) {
        set.forRange(
                0,
                set.size(),
                false,
                (member, score) -> out.element("ZADD", Bytes.latin1(Numbers.formatDouble(score)), member));
    }

    @Override
    public void digest(SortedSetValue set, Digest digest) {
        digest.mix(3);
        set.forRange(0, set.size(), false, (member, score) -> {
            digest.xorPair(member, Bytes.latin1(Numbers.formatShortest(score)));
            return true;
        });
    }

    @Override
    public long memoryUsage(SortedSetValue set, long samples) {
        if (!set.isTable()) {
            return set.redisBytes();
        }
        long[] sampled = new long[2]; // bytes, elements
        set.forRange(0, samples, false, (member, _) -> {
            sampled[0] += RedisSizes.text(member.length) + SKIP_LIST_NODE_BYTES;
            sampled[1]++;
            return true;
        });
        return RedisSizes.SORTED_SET
                + RedisSizes.allocated(RedisSizes.SKIP_LIST_HEADER)
                + RedisSizes.sampledTable(sampled[0], sampled[1], set.size());
    }

    @Override
    public long freeEffort(SortedSetValue set) {
        return set.isTable() ? set.size() : 1;
    }
}
