package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set, ordered by score and then by member bytes. A small one is a {@link Listpack} of members and scores in
 * that order. A large one is a table with a tree that finds members by rank and score in logarithmic time. Score and
 * lexicographic ranges are converted to rank ranges with {@code countBelow}.
 *
 * <p>Used by the node's thread only.
 */
public final class SortedSetValue extends Value {
    /** Integral scores up to this magnitude are stored as listpack integers. */
    private static final double MAX_INTEGER_SCORE = 1L << 62;

    private static final int OBJECT_BYTES = 24;
    /** A table entry and a skip list node of average height. */
    private static final int REDIS_MEMBER_BYTES = RedisSizes.TABLE_ENTRY + 46;

    private @Nullable Listpack pack;
    private @Nullable SortedSetTable table;

    public SortedSetValue() {
        this(new Listpack());
    }

    /** Wraps a sorted listpack of alternating distinct members and scores without copying it. */
    public SortedSetValue(Listpack pack) {
        this.pack = pack;
    }

    @Override
    public ValueType type() {
        return ValueType.ZSET;
    }

    @Override
    public String encoding() {
        return pack != null ? "listpack" : "skiplist";
    }

    @Override
    long redisBytes() {
        if (pack != null) {
            return RedisSizes.packed(pack.lengthBytes());
        }
        SortedSetTable members = members();
        return RedisSizes.SORTED_SET
                + RedisSizes.allocated(RedisSizes.SKIP_LIST_HEADER)
                + members.redisTableBytes()
                + members.redisKeyBytes()
                + (long) members.size() * REDIS_MEMBER_BYTES;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES
                + (pack != null
                        ? pack.memoryBytes()
                        : members().capacityBytes() + members().order().capacityBytes());
    }

    @Override
    void copyFromPage() {
        pack = pack == null ? null : pack.copy();
    }

    @Override
    @Nullable
    Slice packed() {
        return pack == null ? null : new Slice(pack.array(), pack.offset(), pack.lengthBytes());
    }

    @Override
    int packedKind() {
        return EntryKind.SORTED_SET;
    }

    @Override
    public SortedSetValue copy() {
        if (pack != null) {
            return new SortedSetValue(pack.copy());
        }
        SortedSetValue copy = new SortedSetValue();
        copy.table = toMembers();
        copy.pack = null;
        return copy;
    }

    /** Receives members with their scores. */
    @FunctionalInterface
    public interface Visitor {
        /** Returns false to stop. Must not modify {@code member}. */
        boolean visit(byte[] member, double score);
    }

    /** Returns the listpack, or null in the other encoding. */
    @Nullable
    Listpack listpack() {
        return pack;
    }

    public boolean isTable() {
        return pack == null;
    }

    @Override
    public int @Nullable [] chainLengths() {
        return table == null ? null : table.chainLengths();
    }

    /**
     * Visits one page of about {@code count} members. A listpack is always one page.
     *
     * @return the cursor of the next page, or 0 after the last page
     * @see TableScan
     */
    public long scan(int origin, long cursor, long count, Visitor visitor) {
        SortedSetTable members = table;
        if (members != null) {
            return TableScan.page(
                    members, origin, cursor, count, at -> visitor.visit(members.key(at), members.score(at)));
        }
        forRange(0, size(), false, visitor);
        return 0;
    }

    public int size() {
        return pack != null ? pack.count() / 2 : members().size();
    }

    /** Returns the score of a member, or NaN if it is absent. */
    public double score(byte[] source, int offset, int length) {
        if (pack != null) {
            int at = find(pack, source, offset, length);
            return at == Listpack.NONE ? Double.NaN : scoreAt(pack, pack.next(at));
        }
        int member = members().find(source, offset, length);
        return member == BucketTable.NONE ? Double.NaN : members().score(member);
    }

    /** Returns the rank of a member, or -1 if it is absent. */
    public int rank(byte[] source, int offset, int length) {
        if (pack != null) {
            int rank = 0;
            for (int at = pack.first(); at != Listpack.NONE; at = pack.next(pack.next(at))) {
                if (pack.matches(at, source, offset, length)) {
                    return rank;
                }
                rank++;
            }
            return -1;
        }
        int member = members().find(source, offset, length);
        return member == BucketTable.NONE
                ? -1
                : members().order().rank(members().score(member), member);
    }

    /**
     * Converts to the {@code skiplist} encoding in advance if this many members would not fit a listpack. As in Redis
     * 7.2, this happens even if some of them turn out to be duplicates.
     *
     * @param memberLength the member length that selects the encoding in advance, or 0
     */
    public void beforeGrow(int members, int memberLength, EncodingLimits limits) {
        if (members > limits.zsetMaxListpackEntries() || memberLength > limits.zsetMaxListpackValue()) {
            toTable();
        }
    }

    /** Sets the score of a member, which must not be NaN. Returns true if the member is new. */
    public boolean put(byte[] source, int offset, int length, double score, EncodingLimits limits) {
        makeWritable();
        if (pack != null) {
            int at = find(pack, source, offset, length);
            if (at == Listpack.NONE) {
                add(source, offset, length, score, limits);
                return true;
            }
            if (scoreAt(pack, pack.next(at)) != score) {
                pack.delete(at, 2);
                insert(pack, source, offset, length, score);
            }
            return false;
        }
        int member = members().find(source, offset, length);
        if (member == BucketTable.NONE) {
            members().add(source, offset, length, score);
            return true;
        }
        members().updateScore(member, score);
        return false;
    }

    /** Adds a member that is known to be absent. The score must not be NaN. */
    public void add(byte[] source, int offset, int length, double score, EncodingLimits limits) {
        makeWritable();
        if (pack != null) {
            if (size() < limits.zsetMaxListpackEntries()
                    && length <= limits.zsetMaxListpackValue()
                    && pack.canAdd(length)) {
                insert(pack, source, offset, length, score);
                return;
            }
            toTable();
        }
        members().add(source, offset, length, score);
    }

    /** Removes a member. Returns true if it was present. */
    public boolean remove(byte[] source, int offset, int length) {
        makeWritable();
        if (pack != null) {
            int at = find(pack, source, offset, length);
            if (at != Listpack.NONE) {
                pack.delete(at, 2);
            }
            return at != Listpack.NONE;
        }
        int member = members().find(source, offset, length);
        if (member != BucketTable.NONE) {
            members().delete(member);
        }
        return member != BucketTable.NONE;
    }

    /** Returns the number of members with a score below, or optionally equal to, {@code score}. */
    public int countBelow(double score, boolean orEqual) {
        if (pack == null) {
            return members().order().count((here, _) -> here < score || orEqual && here == score);
        }
        int count = 0;
        for (int at = pack.first(); at != Listpack.NONE; at = pack.next(pack.next(at))) {
            double here = scoreAt(pack, pack.next(at));
            if (here > score || (here == score && !orEqual)) {
                break;
            }
            count++;
        }
        return count;
    }

    /**
     * Returns the number of members lexicographically below, or optionally equal to, {@code member}. Assumes equal
     * scores.
     */
    public int countBelow(byte[] member, boolean orEqual) {
        if (pack == null) {
            SortedSetTable members = members();
            int bound = orEqual ? 1 : 0;
            return members.order().count((_, at) -> members.compare(at, member, 0, member.length) < bound);
        }
        int count = 0;
        for (int at = pack.first(); at != Listpack.NONE; at = pack.next(pack.next(at))) {
            if (Bytes.compare(pack.get(at), member) >= (orEqual ? 1 : 0)) {
                break;
            }
            count++;
        }
        return count;
    }

    /**
     * Visits up to {@code count} members, starting at {@code rank}, until the visitor returns false.
     *
     * @param reverse true to go backwards; {@code rank} still counts from the lowest member
     */
    public void forRange(int rank, long count, boolean reverse, Visitor visitor) {
        if (pack != null) {
            forRange(pack, rank, count, reverse, visitor);
            return;
        }
        SortedSetTable members = members();
        members.order().forRange(rank, count, reverse, (at, score) -> visitor.visit(members.key(at), score));
    }

    private static void forRange(Listpack pack, int rank, long count, boolean reverse, Visitor visitor) {
        int at = pack.seek(2L * rank);
        for (long left = count; left > 0 && at != Listpack.NONE; left--) {
            int score = pack.next(at);
            if (!visitor.visit(pack.get(at), scoreAt(pack, score))) {
                return;
            }
            if (reverse) {
                at = pack.previous(at);
                at = at == Listpack.NONE ? at : pack.previous(at);
            } else {
                at = pack.next(score);
            }
        }
    }

    /** Removes {@code count} members, starting at {@code rank}. */
    public void removeRange(int rank, int count) {
        makeWritable();
        if (pack != null) {
            pack.deleteRange(2L * rank, 2 * count);
            return;
        }
        SortedSetTable members = members();
        for (int left = Math.min(count, members.size() - rank); left > 0; left--) {
            members.order().forRange(rank, 1, false, (at, _) -> {
                members.delete(at);
                return false;
            });
        }
    }

    /** Converts to a listpack if the set is within the limits, as Redis does for stored results of set operations. */
    public void compact(EncodingLimits limits) {
        if (pack != null || members().size() > limits.zsetMaxListpackEntries()) {
            return;
        }
        Listpack target = new Listpack();
        boolean[] fits = {true};
        forRange(0, size(), false, (member, score) -> {
            fits[0] = member.length <= limits.zsetMaxListpackValue();
            append(target, member, score);
            return fits[0];
        });
        if (fits[0]) {
            makeWritable();
            pack = target;
            table = null;
        }
    }

    /** Converts to the {@code skiplist} encoding, unless the set already uses it. */
    public void toTable() {
        if (pack != null) {
            makeWritable();
            table = toMembers();
            pack = null;
        }
    }

    private SortedSetTable toMembers() {
        SortedSetTable members = new SortedSetTable();
        members.expand(size());
        forRange(0, size(), false, (member, score) -> {
            members.add(member, 0, member.length, score);
            return true;
        });
        return members;
    }

    private SortedSetTable members() {
        SortedSetTable all = table;
        if (all == null) {
            throw new IllegalStateException("expected a skiplist sorted set, found " + encoding());
        }
        return all;
    }

    private static int find(Listpack pack, byte[] source, int offset, int length) {
        return pack.find(pack.first(), source, offset, length, 1);
    }

    private static double scoreAt(Listpack pack, int position) {
        return pack.isInteger(position)
                ? pack.integer(position)
                : Numbers.parseDouble(pack.array(), pack.stringOffset(position), pack.stringLength(position));
    }

    private static void insert(Listpack pack, byte[] source, int offset, int length, double score) {
        int before = pack.first();
        while (before != Listpack.NONE) {
            int scorePosition = pack.next(before);
            double here = scoreAt(pack, scorePosition);
            if (here > score || (here == score && isAfter(pack, before, source, offset, length))) {
                break;
            }
            before = pack.next(scorePosition);
        }
        int at;
        if (isInteger(score)) {
            at = pack.insertBefore(before, (long) score);
        } else {
            byte[] text = Bytes.latin1(Numbers.formatDouble(score));
            at = pack.insertBefore(before, text, 0, text.length);
        }
        pack.insertBefore(at, source, offset, length);
    }

    private static void append(Listpack pack, byte[] member, double score) {
        pack.append(member);
        if (isInteger(score)) {
            pack.append((long) score);
        } else {
            pack.append(Bytes.latin1(Numbers.formatDouble(score)));
        }
    }

    private static boolean isInteger(double score) {
        return Math.abs(score) <= MAX_INTEGER_SCORE && (long) score == score;
    }

    private static boolean isAfter(Listpack pack, int position, byte[] source, int offset, int length) {
        if (pack.isInteger(position)) {
            byte[] digits = pack.get(position);
            return Bytes.compare(digits, 0, digits.length, source, offset, length) > 0;
        }
        int at = pack.stringOffset(position);
        return Bytes.compare(pack.array(), at, pack.stringLength(position), source, offset, length) > 0;
    }
}
