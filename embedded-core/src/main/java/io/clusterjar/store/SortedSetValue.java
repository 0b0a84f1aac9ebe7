package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Numbers;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set: members with scores, ordered by score and then by bytes. Small ones are a {@link Listpack} of members
 * and scores in this order; larger ones a table of members beside a list that finds them by rank and score in
 * logarithmic time. Every range of scores, names or ranks is a range of ranks here: count what is below its ends, then
 * take it.
 *
 * <p>The node's own thread only.
 */
public final class SortedSetValue extends Value {
    /** Scores up to this size are stored as integers in a listpack when they are whole. */
    private static final double MAX_INTEGER_SCORE = 1L << 62;

    private static final int OBJECT_BYTES = 24;
    /** A table entry and a skip list node of average height. */
    private static final int REDIS_MEMBER_BYTES = RedisSizes.TABLE_ENTRY + 46;

    private @Nullable Listpack pack;
    private @Nullable ScoredMembers table;

    /** An empty sorted set in a listpack. */
    public SortedSetValue() {
        this(new Listpack());
    }

    /** The sorted set that {@code pack} is: members and scores in turn, in order, no member twice; kept, not copied. */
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
        ScoredMembers members = members();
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
    void ownBytes() {
        pack = pack == null ? null : pack.copy();
    }

    @Override
    @Nullable
    Slice packed() {
        return pack == null ? null : new Slice(pack.array(), pack.offset(), pack.lengthBytes());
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

    /** Sees a member with its score; says whether to go on. */
    @FunctionalInterface
    public interface Visitor {
        /** {@code member} must not be changed. */
        boolean visit(byte[] member, double score);
    }

    /** The listpack of members and scores, or null in the other encoding. */
    public @Nullable Listpack listpack() {
        return pack;
    }

    /** How many buckets of the table hold how many members; null in the other encoding. */
    public int @Nullable [] chains() {
        return table == null ? null : table.chains();
    }

    /**
     * Visits one page of about {@code count} members. A listpack is always one page.
     *
     * @return the cursor of the next page, or 0 after the last page
     * @see TableScan
     */
    public long scan(long cursor, long count, Visitor visitor) {
        ScoredMembers members = table;
        if (members != null) {
            return TableScan.page(members, cursor, count, at -> visitor.visit(members.key(at), members.score(at)));
        }
        forRange(0, size(), false, visitor);
        return 0;
    }

    // ---- by member

    /** How many members. */
    public int size() {
        return pack != null ? pack.count() / 2 : members().size();
    }

    /** The score of a part of {@code source}; NaN, which no member has, when it is no member. */
    public double score(byte[] source, int offset, int length) {
        if (pack != null) {
            int at = find(pack, source, offset, length);
            return at == Listpack.NONE ? Double.NaN : scoreAt(pack, pack.next(at));
        }
        int member = members().find(source, offset, length);
        return member == Buckets.NONE ? Double.NaN : members().score(member);
    }

    /** How many members are before a part of {@code source}; -1 when it is no member. */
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
        return member == Buckets.NONE ? -1 : members().order().rank(members().score(member), member);
    }

    /**
     * Prepares for members that are about to be given: where so many would not fit into a listpack it becomes a skip
     * list at once, as in Redis since 7.2, even if some of them turn out to be the same.
     *
     * @param firstLength of the first of them where the set is new, otherwise 0
     */
    public void willGrow(int members, int firstLength, EncodingLimits limits) {
        if (members > limits.zsetMaxListpackEntries() || firstLength > limits.zsetMaxListpackValue()) {
            expand();
        }
    }

    /** Gives a part of {@code source} a score, not NaN; whether it was no member before. */
    public boolean put(byte[] source, int offset, int length, double score, EncodingLimits limits) {
        edit();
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
        if (member == Buckets.NONE) {
            members().add(source, offset, length, score);
            return true;
        }
        members().change(member, score);
        return false;
    }

    /** Adds a part of {@code source}, which is known to be no member, with a score, not NaN. */
    public void add(byte[] source, int offset, int length, double score, EncodingLimits limits) {
        edit();
        if (pack != null) {
            if (size() < limits.zsetMaxListpackEntries()
                    && length <= limits.zsetMaxListpackValue()
                    && pack.takes(length)) {
                insert(pack, source, offset, length, score);
                return;
            }
            expand();
        }
        members().add(source, offset, length, score);
    }

    /** Removes a part of {@code source}; whether it was a member. */
    public boolean remove(byte[] source, int offset, int length) {
        edit();
        if (pack != null) {
            int at = find(pack, source, offset, length);
            if (at != Listpack.NONE) {
                pack.delete(at, 2);
            }
            return at != Listpack.NONE;
        }
        int member = members().find(source, offset, length);
        if (member != Buckets.NONE) {
            members().delete(member);
        }
        return member != Buckets.NONE;
    }

    // ---- by order

    /** How many members have a score below {@code score}, or up to it. */
    public int countBelow(double score, boolean orEqual) {
        if (pack == null) {
            return members().order().count((here, at) -> here < score || orEqual && here == score);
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

    /** How many members are below {@code member} in the order of bytes, or up to it, where all scores are equal. */
    public int countBelow(byte[] member, boolean orEqual) {
        if (pack == null) {
            ScoredMembers members = members();
            int bound = orEqual ? 1 : 0;
            return members.order().count((score, at) -> members.compare(at, member, 0, member.length) < bound);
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
     * Visits {@code count} members from {@code rank} on, or fewer when there are not so many, until the visit says
     * false.
     *
     * @param reverse goes backwards: {@code rank} is still counted from the lowest
     */
    public void forRange(int rank, long count, boolean reverse, Visitor visitor) {
        if (pack != null) {
            forRange(pack, rank, count, reverse, visitor);
            return;
        }
        ScoredMembers members = members();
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

    /** Removes {@code count} members from {@code rank} on. */
    public void removeRange(int rank, int count) {
        edit();
        if (pack != null) {
            pack.deleteRange(2L * rank, 2 * count);
            return;
        }
        ScoredMembers members = members();
        for (int left = Math.min(count, members.size() - rank); left > 0; left--) {
            members.order().forRange(rank, 1, false, (at, score) -> {
                members.delete(at);
                return false;
            });
        }
    }

    // ---- encodings

    /** Turns into a listpack if that is within the limits, as stored results of set operations do. */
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
            pack = target;
            table = null;
        }
    }

    /** Turns into the encoding for large sets, if it is not yet in it. */
    public void expand() {
        if (pack != null) {
            edit();
            table = toMembers();
            pack = null;
        }
    }

    private ScoredMembers toMembers() {
        ScoredMembers members = new ScoredMembers();
        members.expand(size());
        forRange(0, size(), false, (member, score) -> {
            members.add(member, 0, member.length, score);
            return true;
        });
        return members;
    }

    private ScoredMembers members() {
        ScoredMembers all = table;
        if (all == null) {
            throw new IllegalStateException("expected a skiplist sorted set, found " + encoding());
        }
        return all;
    }

    private static int find(Listpack pack, byte[] source, int offset, int length) {
        return pack.find(pack.first(), source, offset, length, 1);
    }

    /** The score that an entry of a listpack shows. */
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
