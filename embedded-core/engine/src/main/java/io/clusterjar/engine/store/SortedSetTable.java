package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/**
 * The table of a large sorted set. It finds members by name and stores each score in the entry's prefix. A
 * {@link ScoreTree} provides the order.
 */
final class SortedSetTable extends PackedTable {
    private final ScoreTree order = new ScoreTree(this);

    SortedSetTable() {
        this(PageAllocator.MAX_PAGES);
    }

    SortedSetTable(int maxPages) {
        super(Double.BYTES, maxPages);
    }

    ScoreTree order() {
        return order;
    }

    double score(int member) {
        return Double.longBitsToDouble(Bytes.longLe(page(member), prefixOffset(member)));
    }

    private void score(int member, double score) {
        Bytes.putLongLe(page(member), prefixOffset(member), Double.doubleToRawLongBits(score));
    }

    /** Adds a member that does not exist yet. */
    void add(byte[] source, int offset, int length, double score) {
        int member = add(source, offset, length, 0);
        score(member, score);
        order.add(score, member);
    }

    void updateScore(int member, double score) {
        double old = score(member);
        boolean keepsRank = order.updateInPlace(old, member, score);
        if (!keepsRank) {
            order.remove(old, member);
        }
        score(member, score);
        if (!keepsRank) {
            order.add(score, member);
        }
    }

    void delete(int member) {
        order.remove(score(member), member);
        remove(member);
        compactIfDue();
    }

    @Override
    void onMoved(int from, int to) {
        order.replace(score(to), from, to);
    }

    /** Compares two members by their bytes. */
    int compare(int a, int b) {
        int offset = keyOffset(b);
        return compare(a, page(b), offset, keyLength(b));
    }

    /** Compares a member with the given bytes. */
    int compare(int member, byte[] source, int offset, int length) {
        int at = keyOffset(member);
        return Arrays.compareUnsigned(page(member), at, at + keyLength(member), source, offset, offset + length);
    }
}
