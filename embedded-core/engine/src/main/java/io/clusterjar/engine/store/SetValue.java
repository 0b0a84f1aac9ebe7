package io.clusterjar.engine.store;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Numbers;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A set: an {@link Intset} while all members are integers, a {@link Listpack} while they are few and short, and
 * otherwise a table. As in Redis 7.2, automatic conversion goes only in this direction. The limits are passed with each
 * change, because they can be reconfigured.
 *
 * <p>Used by the node's thread only.
 */
public final class SetValue extends Value {
    private static final int OBJECT_BYTES = 24;
    /** The table entry of a Redis set. The last member of each slot needs none. */
    private static final int REDIS_ENTRY_BYTES = 16;

    private @Nullable Intset integers;
    private @Nullable Listpack pack;
    private @Nullable PackedTable table;

    /** Creates an empty set in the intset encoding. */
    public SetValue() {
        this(new Intset());
    }

    /** Wraps an intset without copying it. */
    public SetValue(Intset integers) {
        this.integers = integers;
    }

    /** Wraps a listpack of distinct members without copying it. */
    public SetValue(Listpack pack) {
        this.pack = pack;
    }

    /** Creates an empty set whose encoding suits the given first member and expected size ({@code setTypeCreate}). */
    public static SetValue create(byte[] source, int offset, int length, int sizeHint, EncodingLimits limits) {
        if (Numbers.isLong(source, offset, length) && sizeHint <= limits.setMaxIntsetEntries()) {
            return new SetValue();
        }
        SetValue set = new SetValue(new Listpack());
        set.beforeGrow(sizeHint, limits);
        return set;
    }

    @Override
    public ValueType type() {
        return ValueType.SET;
    }

    @Override
    public String encoding() {
        return integers != null ? "intset" : pack != null ? "listpack" : "hashtable";
    }

    @Override
    long redisBytes() {
        if (integers != null) {
            return RedisSizes.packed(integers.lengthBytes());
        }
        if (pack != null) {
            return RedisSizes.packed(pack.lengthBytes());
        }
        PackedTable members = members();
        double load = (double) members.size() / members.redisSlots();
        long collisions = (long) (members.size() * load * (3 - load) / 6); // expected number, for a load of up to 1
        return members.redisTableBytes() + members.redisKeyBytes() + collisions * REDIS_ENTRY_BYTES;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES
                + (integers != null
                        ? integers.memoryBytes()
                        : pack != null ? pack.memoryBytes() : members().capacityBytes());
    }

    @Override
    void copyFromPage() {
        integers = integers == null ? null : integers.copy();
        pack = pack == null ? null : pack.copy();
    }

    @Override
    @Nullable
    Slice packed() {
        if (integers != null) {
            byte[] bytes = integers.bytes();
            return new Slice(bytes, 0, bytes.length);
        }
        return pack == null ? null : new Slice(pack.array(), pack.offset(), pack.lengthBytes());
    }

    @Override
    int packedKind() {
        return integers != null ? EntryKind.INTEGER_SET : EntryKind.SET;
    }

    @Override
    public SetValue copy() {
        if (integers != null) {
            return new SetValue(integers.copy());
        }
        if (pack != null) {
            return new SetValue(pack.copy());
        }
        SetValue copy = new SetValue(new Listpack());
        copy.table = toMembers();
        copy.pack = null;
        return copy;
    }

    /** Returns the intset, or null in another encoding. */
    public @Nullable Intset intset() {
        return integers;
    }

    /** Returns the listpack, or null in another encoding. */
    @Nullable
    Listpack listpack() {
        return pack;
    }

    public boolean isTable() {
        return table != null;
    }

    @Override
    public int @Nullable [] chainLengths() {
        return table == null ? null : table.chainLengths();
    }

    public int size() {
        return integers != null
                ? integers.size()
                : pack != null ? pack.count() : members().size();
    }

    public boolean contains(byte[] source, int offset, int length) {
        if (integers != null) {
            return Numbers.isLong(source, offset, length)
                    && integers.contains(Numbers.parseLong(source, offset, length));
        }
        if (pack != null) {
            return pack.find(pack.first(), source, offset, length, 0) != Listpack.NONE;
        }
        return members().find(source, offset, length) != BucketTable.NONE;
    }

    /** Visits every member, and returns false if the visitor stopped early. The visitor must not modify the set. */
    public boolean forEachWhile(Predicate<byte[]> visitor) {
        if (integers != null) {
            for (int i = 0; i < integers.size(); i++) {
                if (!visitor.test(Bytes.decimal(integers.get(i)))) {
                    return false;
                }
            }
            return true;
        }
        if (pack != null) {
            for (int at = pack.first(); at != Listpack.NONE; at = pack.next(at)) {
                if (!visitor.test(pack.get(at))) {
                    return false;
                }
            }
            return true;
        }
        PackedTable members = members();
        return members.forEachWhile(at -> visitor.test(members.key(at)));
    }

    /**
     * Visits one page of about {@code count} members. A listpack or intset is always one page.
     *
     * @return the cursor of the next page, or 0 after the last page
     * @see TableScan
     */
    public long scan(int origin, long cursor, long count, Consumer<byte[]> visitor) {
        PackedTable members = table;
        if (members != null) {
            return TableScan.page(members, origin, cursor, count, at -> visitor.accept(members.key(at)));
        }
        forEachWhile(member -> {
            visitor.accept(member);
            return true;
        });
        return 0;
    }

    /** Returns a roughly uniform random member. The set must not be empty. */
    public byte[] random(RandomSource random) {
        if (integers != null) {
            return Bytes.decimal(integers.get(random.nextInt(integers.size())));
        }
        if (pack != null) {
            return pack.get(pack.seek(random.nextInt(pack.count())));
        }
        int at = members().random(random);
        if (at == BucketTable.NONE) {
            throw new IllegalStateException("set is empty");
        }
        return members().key(at);
    }

    /** Converts to a table in advance if {@code sizeHint} members exceed the limit, to avoid converting twice. */
    public void beforeGrow(int sizeHint, EncodingLimits limits) {
        if (integers != null && sizeHint > limits.setMaxIntsetEntries()
                || pack != null && sizeHint > limits.setMaxListpackEntries()) {
            toTable();
        }
    }

    /** Adds a member. Returns true if it is new. */
    public boolean add(byte[] source, int offset, int length, EncodingLimits limits) {
        makeWritable();
        if (integers != null) {
            return addToIntset(integers, source, offset, length, limits);
        }
        if (pack != null) {
            return addToPack(pack, source, offset, length, limits);
        }
        return addToTable(source, offset, length);
    }

    /** Removes a member. Returns true if it was present. */
    public boolean remove(byte[] source, int offset, int length) {
        makeWritable();
        if (integers != null) {
            return Numbers.isLong(source, offset, length) && integers.remove(Numbers.parseLong(source, offset, length));
        }
        if (pack != null) {
            int at = pack.find(pack.first(), source, offset, length, 0);
            if (at != Listpack.NONE) {
                pack.delete(at);
            }
            return at != Listpack.NONE;
        }
        return members().delete(source, offset, length);
    }

    /** Converts the set to a table, unless it is one. */
    public void toTable() {
        if (table != null) {
            return;
        }
        makeWritable();
        table = toMembers();
        integers = null;
        pack = null;
    }

    /** Converts the set to an intset if all members are integers and within the limit. */
    public void toIntset(EncodingLimits limits) {
        if (integers != null
                || size() > limits.setMaxIntsetEntries()
                || !forEachWhile(member -> Numbers.isLong(member, 0, member.length))) {
            return;
        }
        makeWritable();
        Intset all = new Intset();
        forEachWhile(member -> all.add(Numbers.parseLong(member, 0, member.length)));
        integers = all;
        pack = null;
        table = null;
    }

    /** Converts a table to a listpack if its members are within the limits, as for a newly built set. */
    public void reencode(EncodingLimits limits) {
        if (table == null || size() > limits.setMaxListpackEntries()) {
            return;
        }
        SetValue fresh = new SetValue(new Listpack());
        forEachWhile(member -> fresh.add(member, 0, member.length, limits));
        makeWritable();
        pack = fresh.pack;
        table = fresh.table;
    }

    private PackedTable toMembers() {
        PackedTable members = new PackedTable(0);
        members.expand(size());
        forEachWhile(member -> members.add(member, 0, member.length, 0) != BucketTable.NONE);
        return members;
    }

    private boolean addToIntset(Intset set, byte[] source, int offset, int length, EncodingLimits limits) {
        if (Numbers.isLong(source, offset, length)) {
            boolean added = set.add(Numbers.parseLong(source, offset, length));
            if (added && set.size() > limits.setMaxIntsetEntries()) {
                toTable();
            }
            return added;
        }
        if (set.size() < limits.setMaxListpackEntries()
                && length <= limits.setMaxListpackValue()
                && longest(set) <= limits.setMaxListpackValue()) {
            toPack(set).append(source, offset, length);
            return true;
        }
        toTable();
        return addToTable(source, offset, length);
    }

    private static int longest(Intset set) {
        return set.size() == 0
                ? 0
                : Math.max(Bytes.decimal(set.get(0)).length, Bytes.decimal(set.get(set.size() - 1)).length);
    }

    private Listpack toPack(Intset set) {
        Listpack target = new Listpack();
        for (int i = 0; i < set.size(); i++) {
            target.append(set.get(i));
        }
        pack = target;
        integers = null;
        return target;
    }

    private boolean addToPack(Listpack to, byte[] source, int offset, int length, EncodingLimits limits) {
        if (to.find(to.first(), source, offset, length, 0) != Listpack.NONE) {
            return false;
        }
        if (to.count() < limits.setMaxListpackEntries()
                && length <= limits.setMaxListpackValue()
                && to.canAdd(length)) {
            to.append(source, offset, length);
            return true;
        }
        toTable();
        return addToTable(source, offset, length);
    }

    private boolean addToTable(byte[] source, int offset, int length) {
        PackedTable to = members();
        if (to.find(source, offset, length) != BucketTable.NONE) {
            return false;
        }
        to.add(source, offset, length, 0);
        return true;
    }

    private PackedTable members() {
        PackedTable all = table;
        if (all == null) {
            throw new IllegalStateException("expected a hashtable set, found " + encoding());
        }
        return all;
    }
}
