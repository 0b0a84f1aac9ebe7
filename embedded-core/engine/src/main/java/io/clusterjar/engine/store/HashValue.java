package io.clusterjar.engine.store;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.store.Deadlines.Deadline;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A hash. A small one is a {@link Listpack} of fields and values in insertion order, and a large one is a table. As in
 * Redis, a table never becomes a listpack again.
 *
 * <p>Fields may have TTLs, which this class stores but never compares with a clock. A listpack with TTLs is ordered by
 * them like Redis' {@code listpackex}, with the other fields last, and is not stored inline.
 *
 * <p>All access to fields goes through this class. Commands check the encoding limits and call {@link #toTable()}.
 */
public final class HashValue extends Value {
    private static final int OBJECT_BYTES = 32;
    /** What Redis needs for the TTL of one field. */
    private static final int REDIS_TTL_BYTES = 16;

    private @Nullable Listpack pack;
    private @Nullable HashFieldTable table;
    /** Null unless the hash has, or once had, a field TTL. */
    private @Nullable Deadlines ttls;

    public HashValue() {
        this(new Listpack());
    }

    /** Wraps a listpack of alternating fields and values without copying it. */
    public HashValue(Listpack pack) {
        this.pack = pack;
    }

    @Override
    public ValueType type() {
        return ValueType.HASH;
    }

    @Override
    public String encoding() {
        return pack == null ? "hashtable" : ttls == null ? "listpack" : "listpackex";
    }

    /** Returns the listpack for reading, or null if the hash is a table. */
    @Nullable
    Listpack listpack() {
        return pack;
    }

    public boolean isTable() {
        return pack == null;
    }

    public int size() {
        return pack != null ? pack.count() / 2 : tableOrFail().size();
    }

    /** Returns true if adding this many bytes would exceed the maximum size of a listpack. */
    public boolean wouldOverflow(int moreBytes) {
        return pack != null && !pack.canAdd(moreBytes);
    }

    public boolean contains(byte[] buffer, int offset, int length) {
        return pack != null
                ? fieldAt(pack, buffer, offset, length) != Listpack.NONE
                : tableOrFail().find(buffer, offset, length) != BucketTable.NONE;
    }

    public boolean contains(byte[] field) {
        return contains(field, 0, field.length);
    }

    /** Returns the value of a field, or null. */
    public byte @Nullable [] get(byte[] buffer, int offset, int length) {
        if (pack != null) {
            int at = valueAt(pack, buffer, offset, length);
            return at == Listpack.NONE ? null : pack.get(at);
        }
        Slice value = tableOrFail().get(buffer, offset, length);
        return value == null ? null : value.toBytes();
    }

    /** Returns the value of a field, or null. */
    public byte @Nullable [] get(byte[] field) {
        return get(field, 0, field.length);
    }

    /**
     * Returns the value of a field, or null. The bytes stay valid until this hash changes, and are not copied if it is
     * a table. The caller must not modify them.
     */
    public @Nullable Slice view(byte[] field) {
        if (pack == null) {
            return tableOrFail().get(field, 0, field.length);
        }
        byte[] value = get(field);
        return value == null ? null : new Slice(value);
    }

    /** Returns the length of a field's value, or 0 if the field does not exist. */
    public int valueLength(byte[] buffer, int offset, int length) {
        if (pack != null) {
            byte[] value = get(buffer, offset, length);
            return value == null ? 0 : value.length;
        }
        Slice value = tableOrFail().get(buffer, offset, length);
        return value == null ? 0 : value.length();
    }

    /** Writes a field's value as a bulk string, without copying it first. Returns false if the field does not exist. */
    public boolean writeValue(RespWriter out, byte[] buffer, int offset, int length) {
        Listpack list = pack;
        if (list == null) {
            Slice value = tableOrFail().get(buffer, offset, length);
            if (value != null) {
                out.bulk(value.buffer(), value.offset(), value.length());
            }
            return value != null;
        }
        int at = valueAt(list, buffer, offset, length);
        if (at != Listpack.NONE) {
            write(out, list, at);
        }
        return at != Listpack.NONE;
    }

    /** Writes all field names, all values, or both in turn, as bulk strings without copying them first. */
    public void writeAll(RespWriter out, boolean names, boolean values) {
        Listpack list = pack;
        if (list == null) {
            forEachSliceWhile((name, value) -> {
                if (names) {
                    out.bulk(name.buffer(), name.offset(), name.length());
                }
                if (values) {
                    out.bulk(value.buffer(), value.offset(), value.length());
                }
                return true;
            });
            return;
        }
        boolean isName = true;
        for (int at = list.first(); at != Listpack.NONE; at = list.next(at)) {
            if (isName ? names : values) {
                write(out, list, at);
            }
            isName = !isName;
        }
    }

    private static void write(RespWriter out, Listpack list, int at) {
        if (list.isInteger(at)) {
            out.bulkInteger(list.integer(at));
        } else {
            out.bulk(list.array(), list.stringOffset(at), list.stringLength(at));
        }
    }

    /** Sets a field to a copy of the value and keeps its TTL. Returns true if the field is new. */
    public boolean set(byte[] fields, int offset, int length, byte[] values, int valueOffset, int valueLength) {
        makeWritable();
        Listpack list = pack;
        if (list == null) {
            return tableOrFail().set(fields, offset, length, values, valueOffset, valueLength);
        }
        int field = fieldAt(list, fields, offset, length);
        if (field == Listpack.NONE) {
            list.append(fields, offset, length);
            list.append(values, valueOffset, valueLength);
            return true;
        }
        list.replace(list.next(field), values, valueOffset, valueLength);
        return false;
    }

    /** Sets the value of a field. Returns true if the field is new. */
    public boolean set(byte[] field, byte[] value) {
        return set(field, 0, field.length, value, 0, value.length);
    }

    public boolean remove(byte[] field) {
        return remove(field, 0, field.length);
    }

    /** Removes a field. Returns true if it existed. */
    public boolean remove(byte[] buffer, int offset, int length) {
        makeWritable();
        if (ttls != null) {
            ttls.remove(buffer, offset, length);
        }
        Listpack list = pack;
        if (list == null) {
            return tableOrFail().removeField(buffer, offset, length);
        }
        int field = fieldAt(list, buffer, offset, length);
        if (field == Listpack.NONE) {
            return false;
        }
        list.delete(field, 2);
        return true;
    }

    /** Returns true if any field has a TTL. */
    public boolean hasTtls() {
        return ttls != null && ttls.size() > 0;
    }

    /** Returns the expiry time of a field in Unix milliseconds, or {@link KeyEntry#NEVER}. */
    public long expiryMs(byte[] field) {
        return ttls == null ? KeyEntry.NEVER : ttls.get(field, 0, field.length);
    }

    /** Returns the earliest expiry time of any field, or {@link KeyEntry#NEVER}. */
    long earliestExpiryMs() {
        Deadline first = ttls == null ? null : ttls.first();
        return first == null ? KeyEntry.NEVER : first.atMs;
    }

    /** Returns up to {@code limit} fields that have expired, earliest first. The caller must not modify the names. */
    public List<byte[]> expiredFields(long nowMs, int limit) {
        List<byte[]> fields = new ArrayList<>();
        if (ttls != null) {
            for (Deadline deadline : ttls.inOrder()) {
                if (deadline.atMs >= nowMs || fields.size() == limit) {
                    break;
                }
                fields.add(deadline.name);
            }
        }
        return fields;
    }

    boolean isListpackWithTtls() {
        return pack != null && ttls != null;
    }

    /** Changes a listpack to {@code listpackex}, which is permanent. */
    public void useTtlEncoding() {
        writableTtls();
    }

    private Deadlines writableTtls() {
        makeWritable();
        if (ttls == null) {
            ttls = new Deadlines();
        }
        return ttls;
    }

    /** Sets the expiry time of an existing field. */
    public void setExpiry(byte[] field, long atMs) {
        Deadlines all = writableTtls();
        Deadline deadline = all.put(field, atMs);
        if (pack != null) {
            move(pack, field, all.rank(deadline));
        }
    }

    /** Removes the TTL of a field. Returns true if it had one. */
    public boolean persist(byte[] field) {
        boolean removed = ttls != null && ttls.remove(field, 0, field.length);
        if (removed && pack != null) {
            move(pack, field, size() - 1);
        }
        return removed;
    }

    /** Moves a field so that {@code rank} fields precede it. */
    private static void move(Listpack list, byte[] field, int rank) {
        int from = fieldAt(list, field, 0, field.length);
        byte[] value = list.get(list.next(from));
        list.delete(from, 2);
        if (2L * rank == list.count()) {
            list.append(field);
            list.append(value);
        } else {
            list.insertBefore(list.seek(2L * rank), value, 0, value.length);
            list.insertBefore(list.seek(2L * rank), field, 0, field.length);
        }
    }

    private static int fieldAt(Listpack list, byte[] buffer, int offset, int length) {
        return list.find(list.first(), buffer, offset, length, 1);
    }

    private static int valueAt(Listpack list, byte[] buffer, int offset, int length) {
        int field = fieldAt(list, buffer, offset, length);
        return field == Listpack.NONE ? Listpack.NONE : list.next(field);
    }

    /** Visits every field, and returns false if the visitor stopped early. The visitor must not modify the hash. */
    public boolean forEachWhile(BiPredicate<byte[], byte[]> visitor) {
        Listpack list = pack;
        if (list == null) {
            return forEachSliceWhile((field, value) -> visitor.test(field.toBytes(), value.toBytes()));
        }
        int field = list.first();
        while (field != Listpack.NONE) {
            int value = list.next(field);
            if (!visitor.test(list.get(field), list.get(value))) {
                return false;
            }
            field = list.next(value);
        }
        return true;
    }

    /** Like {@link #forEachWhile}, but does not copy the fields and values of a table, which may be long. */
    public boolean forEachSliceWhile(BiPredicate<Slice, Slice> visitor) {
        if (pack != null) {
            return forEachWhile((field, value) -> visitor.test(new Slice(field), new Slice(value)));
        }
        HashFieldTable fields = tableOrFail();
        return fields.forEachWhile(at -> visitor.test(fields.name(at), fields.value(at)));
    }

    /** A field name with a view of its value. */
    public record Field(byte[] name, Slice value) {}

    /** Returns a roughly uniform random field. The hash must not be empty. */
    public Field random(RandomSource random) {
        Listpack list = pack;
        if (list != null) {
            int field = list.seek(2L * random.nextInt(size()));
            return new Field(list.get(field), new Slice(list.get(list.next(field))));
        }
        HashFieldTable fields = tableOrFail();
        int at = fields.random(random);
        if (at == BucketTable.NONE) {
            throw new IllegalStateException("an empty hash has no field");
        }
        return new Field(fields.key(at), fields.value(at));
    }

    /**
     * Visits one page of about {@code count} fields. A listpack is always one page.
     *
     * @return the cursor of the next page, or 0 after the last page
     * @see TableScan
     */
    public long scan(int origin, long cursor, long count, BiConsumer<Slice, Slice> visitor) {
        HashFieldTable fields = table;
        if (fields != null) {
            return TableScan.page(
                    fields, origin, cursor, count, at -> visitor.accept(fields.name(at), fields.value(at)));
        }
        forEachSliceWhile((field, value) -> {
            visitor.accept(field, value);
            return true;
        });
        return 0;
    }

    @Override
    public int @Nullable [] chainLengths() {
        return table == null ? null : table.chainLengths();
    }

    /** Converts the hash to a table, unless it is one. */
    public void toTable() {
        if (pack == null) {
            return;
        }
        makeWritable();
        table = toFields();
        pack = null;
    }

    private HashFieldTable toFields() {
        HashFieldTable fields = new HashFieldTable();
        fields.expand(size());
        forEachSliceWhile((field, value) -> {
            fields.add(field.buffer(), field.offset(), field.length(), value.buffer(), value.offset(), value.length());
            return true;
        });
        return fields;
    }

    @Override
    long redisBytes() {
        long bytes = pack != null
                ? RedisSizes.packed(pack.lengthBytes())
                : tableOrFail().redisBytes();
        return bytes + redisTtlBytes();
    }

    long redisTtlBytes() {
        return ttls == null ? 0 : (long) ttls.size() * REDIS_TTL_BYTES;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES
                + (ttls == null ? 0 : ttls.memoryBytes())
                + (pack != null ? pack.memoryBytes() : tableOrFail().capacityBytes());
    }

    @Override
    void copyFromPage() {
        pack = pack == null ? null : pack.copy();
    }

    @Override
    @Nullable
    Slice packed() {
        return pack == null || ttls != null ? null : new Slice(pack.array(), pack.offset(), pack.lengthBytes());
    }

    @Override
    int packedKind() {
        return EntryKind.HASH;
    }

    @Override
    public HashValue copy() {
        HashValue copy = new HashValue(pack == null ? new Listpack() : pack.copy());
        if (pack == null) {
            copy.table = toFields();
            copy.pack = null;
        }
        copy.ttls = ttls == null ? null : ttls.copy();
        return copy;
    }

    private HashFieldTable tableOrFail() {
        if (table == null) {
            throw new IllegalStateException("not a table");
        }
        return table;
    }
}
