package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of one database. Integers, strings of up to {@value #MAX_TEXT_BYTES} bytes and small collections
 * are stored inline, in the entry.
 *
 * <pre>
 *   prefix:  see {@link SlottedKeys}
 *   value:   an integer, 8 bytes; a string, listpack or intset ({@link Texts});
 *            the 4-byte ID of an object ({@link NumberedValues}); or an off-heap handle, 8 bytes
 *   tail:    see {@link ExpiringKeys}
 * </pre>
 *
 * <p>A new or modified collection stays an object until {@link #settle}, because the running command references it.
 */
class Keys extends ExpiringKeys {
    static final int MAX_TEXT_BYTES = 4096;
    /** Maximum size of an inline collection, which is copied on every change. */
    private static final int MAX_PACKED_BYTES = 1024;

    private static final int INTEGER = 1;
    private static final int TEXT = 2;
    private static final int OBJECT = 3;
    private static final int HASH = 4;
    private static final int SORTED_SET = 5;
    private static final int SET = 6;
    private static final int INTEGER_SET = 7;
    /** The value is off-heap. The entry holds an 8-byte handle with the type in its highest bits. */
    private static final int AWAY = 0;

    private static final int KINDS = 7;
    private static final int TYPE_SHIFT = 60;
    private static final ValueType[] TYPES = ValueType.values();
    /** Flag bits of a wrapping two-bit counter: the last {@link Picture} that no longer needs the entry. */
    private static final int EPOCHS = 0x30;

    private static final int EPOCH = 0x10;
    private static final int MAX_UNFINISHED = EPOCHS / EPOCH;

    private static final int NOT_OBJECT = -1;

    final NumberedValues objects = new NumberedValues();
    /** IDs of objects that may be small enough to inline. */
    private final IntList loose = new IntList();
    /** The tables that have inline candidates. Contains this table while it has any. */
    private final List<Keys> unsettled;

    /** Out of date while {@link #footprintUnknown}. */
    private KeyspaceFootprint footprint = new KeyspaceFootprint();
    /** True after a checkpoint was read. The totals are rebuilt on first use, so that opening stays fast. */
    private boolean footprintUnknown;
    /** True once the database has replaced this table. */
    private boolean left;

    private @Nullable Picture picture;
    private @Nullable Database pictured;
    /** The mark of entries that no snapshot still needs. */
    private int epoch;
    /** Snapshots started since the last complete one. Entries may carry the marks of any of them. */
    private int unfinished;

    Keys(long hashSeed, boolean bySlot, List<Keys> unsettled) {
        super(hashSeed, bySlot);
        this.unsettled = unsettled;
    }


    Value value(KeyEntry entry) {
        int position = entry.position;
        byte[] page = page(position);
        int at = valueOffset(position);
        return switch (flags(position) & KINDS) {
            case INTEGER -> entry.string().show(Bytes.longLe(page, at));
            case TEXT -> entry.string().show(Texts.begin(page, at), Texts.length(page, at));
            case OBJECT -> {
                expose(position); // the caller may modify the value
                yield objects.get(Bytes.intLe(page, at));
            }
            case AWAY -> bring(entry);
            default -> at(entry, packedValue(position));
        };
    }

    /** Returns a view of an inline collection. */
    final Value packedValue(int position) {
        byte[] page = page(position);
        int begin = packedOffset(position);
        return switch (flags(position) & KINDS) {
            case INTEGER_SET -> new SetValue(Intset.view(page, begin));
            case SET -> new SetValue(Listpack.view(page, begin));
            case HASH -> new HashValue(Listpack.view(page, begin));
            case SORTED_SET -> new SortedSetValue(Listpack.view(page, begin));
            default -> throw new IllegalStateException("a key without a value");
        };
    }

    /** Loads the value of an entry that {@link #isAway}. */
    Value bring(KeyEntry entry) {
        throw new IllegalStateException("a key without a value");
    }

    ValueType type(int position) {
        return switch (flags(position) & KINDS) {
            case INTEGER, TEXT -> ValueType.STRING;
            case OBJECT -> objects.get(number(position)).type();
            case INTEGER_SET, SET -> ValueType.SET;
            case HASH -> ValueType.HASH;
            case SORTED_SET -> ValueType.ZSET;
            default -> TYPES[(int) (Bytes.longLe(page(position), valueOffset(position)) >>> TYPE_SHIFT)];
        };
    }

    private static Value at(KeyEntry entry, Value value) {
        value.home(entry);
        return value;
    }

    /** Adds a key that does not exist yet and returns its position. */
    int add(byte[] buffer, int offset, int length, Value given) {
        Value value = given.isInPage() ? given.copy() : given; // the new entry may overwrite the value's page
        int position;
        if (value instanceof StringValue text && text.isInteger()) {
            position = add(buffer, offset, length, Long.BYTES);
            write(position, text.integer());
        } else if (value instanceof StringValue text && isShort(text)) {
            position = add(buffer, offset, length, Texts.room(text.lengthBytes()));
            write(position, text.buffer(), text.offset(), text.lengthBytes());
        } else {
            position = addObject(buffer, offset, length, keep(value));
        }
        added(position, buffer, offset, length);
        mark(position);
        footprint.replace(0, inlineRedisBytes(position));
        return position;
    }

    private int addObject(byte[] buffer, int offset, int length, int number) {
        int position = NONE;
        try {
            position = add(buffer, offset, length, Integer.BYTES);
            write(position, number);
            return position;
        } finally {
            if (position == NONE) { // allocation failed
                objects.remove(number);
            }
        }
    }

    void store(KeyEntry entry, Value value) {
        expose(entry.position);
        long before = inlineRedisBytes(entry.position);
        if (value instanceof StringValue text && text.isInteger()) {
            storeInteger(entry, text.integer());
        } else if (value instanceof StringValue text && isShort(text)) {
            // Bytes in a page may be overwritten before they are read.
            byte[] bytes = text.isInPage() ? text.toBytes() : text.buffer();
            int offset = text.isInPage() ? 0 : text.offset();
            int length = text.lengthBytes();
            resize(entry, Texts.room(length));
            write(entry.position, bytes, offset, length);
        } else if (isObject(entry.position)) {
            int number = number(entry.position);
            boolean taken = value instanceof StringValue text
                    && objects.get(number) instanceof StringValue old
                    && old.takes(text);
            if (!taken) {
                Value own = ownObject(value);
                changed(number);
                objects.set(number, own);
                loosen(number);
            }
        } else {
            int number = keep(value);
            if (valueBytes(entry.position) < Integer.BYTES) {
                resize(entry, Integer.BYTES);
            } // Otherwise the entry must not move: the command may have looked it up twice. inlineValues() shrinks it.
            write(entry.position, number);
        }
        footprint.replace(before, inlineRedisBytes(entry.position));
    }

    void store(KeyEntry entry, long integer) {
        expose(entry.position);
        long before = inlineRedisBytes(entry.position);
        storeInteger(entry, integer);
        footprint.replace(before, integerRedisBytes(integer));
    }

    private void storeInteger(KeyEntry entry, long integer) {
        if ((flags(entry.position) & KINDS) != INTEGER) {
            resize(entry, Long.BYTES);
        }
        write(entry.position, integer);
    }

    private static boolean isShort(StringValue text) {
        return !text.isEdited() && text.lengthBytes() <= MAX_TEXT_BYTES;
    }

    private int keep(Value value) {
        int number = objects.add(ownObject(value));
        loosen(number);
        return number;
    }

    /** Registers an object as a candidate for {@link #settle}. */
    final void loosen(int number) {
        if (loose.size() == 0) {
            unsettled.add(this);
        }
        loose.add(number);
    }

    /** Returns a value that owns its bytes, because page space may be reused. */
    private static Value ownObject(Value value) {
        return value instanceof StringValue text ? text.own() : value.isInPage() ? value.copy() : value;
    }

    /** Moves new or modified small collections into their entries. No caller may still reference a value. */
    void settle() {
        while (loose.size() > 0) {
            int number = loose.get(loose.size() - 1);
            Value value = objects.find(number);
            if (value != null) {
                settle(number, value);
            }
            loose.removeLast(); // last, so that the step is retried if allocation fails
        }
        unsettled.remove(this);
    }

    private void settle(int number, Value value) {
        Slice packed = value.packed();
        int position = objects.owner(number);
        if (packed == null || packed.length() > MAX_PACKED_BYTES) {
            resize(position, Integer.BYTES, expires(position));
            return;
        }
        position = resize(position, Texts.room(packed.length()), expires(position));
        changed(number);
        objects.remove(number);
        write(position, packed.buffer(), packed.offset(), packed.length());
        kind(position, packedKind(value));
        footprint.replace(0, inlineRedisBytes(position));
        settled(position);
    }

    /** Sets the kind of an entry's value and preserves its snapshot mark. */
    private void kind(int position, int kind) {
        flags(position, flags(position) & EPOCHS | kind);
    }

    /** Called before an object is replaced or removed, and when it is modified in place. */
    void changed(int number) {}

    /** Called after an object was moved into its entry. */
    void settled(int position) {}

    private static int packedKind(Value value) {
        return value instanceof HashValue
                ? HASH
                : value instanceof SortedSetValue
                        ? SORTED_SET
                        : ((SetValue) value).intset() != null ? INTEGER_SET : SET;
    }

    private void write(int position, long integer) {
        kind(position, INTEGER);
        Bytes.putLongLe(page(position), valueOffset(position), integer);
    }

    private void write(int position, byte[] source, int offset, int length) {
        kind(position, TEXT);
        Texts.write(page(position), valueOffset(position), source, offset, length);
    }

    private void write(int position, int number) {
        kind(position, OBJECT);
        objects.owner(number, position);
        Bytes.putIntLe(page(position), valueOffset(position), number);
    }

    /** Resizes an entry for a new value and releases its object, if any. */
    private void resize(KeyEntry entry, int valueBytes) {
        int number = isObject(entry.position) ? number(entry.position) : NOT_OBJECT;
        int room = Math.max(Integer.BYTES, valueBytes); // the object ID stays in the entry until it is removed
        entry.position = resize(entry.position, room, expires(entry.position));
        if (number != NOT_OBJECT) {
            changed(number);
            objects.remove(number);
        }
    }

    final boolean isObject(int position) {
        return (flags(position) & KINDS) == OBJECT;
    }

    final int number(int position) {
        return Bytes.intLe(page(position), valueOffset(position));
    }

    final boolean isAway(int position) {
        return (flags(position) & KINDS) == AWAY;
    }

    final long ticket(int position) {
        return Bytes.longLe(page(position), valueOffset(position)) & (1L << TYPE_SHIFT) - 1;
    }

    /** Replaces a value with its off-heap handle. */
    final void sendAway(int position, ValueType type, long ticket) {
        int number = isObject(position) ? number(position) : NOT_OBJECT;
        long before = inlineRedisBytes(position);
        int to = resize(position, Long.BYTES, expires(position));
        footprint.replace(before, 0);
        if (number != NOT_OBJECT) {
            objects.remove(number);
        }
        write(to, type, ticket);
    }

    private void write(int position, ValueType type, long ticket) {
        kind(position, AWAY);
        Bytes.putLongLe(page(position), valueOffset(position), (long) type.ordinal() << TYPE_SHIFT | ticket);
    }

    /** Stores a value that was off-heap as an object and returns its ID. No entry moves. */
    final int comeBack(int position, Value value) {
        int number = objects.add(value);
        write(position, number);
        return number;
    }

    /** Returns the length of an inline string or collection, and 0 for any other value. */
    final int packedBytes(int position) {
        int kind = flags(position) & KINDS;
        return kind == INTEGER || kind == OBJECT || kind == AWAY
                ? 0
                : Texts.length(page(position), valueOffset(position));
    }

    final int packedOffset(int position) {
        return Texts.begin(page(position), valueOffset(position));
    }

    @Override
    int valueBytes(int position) {
        int kind = flags(position) & KINDS;
        return kind == INTEGER || kind == AWAY
                ? Long.BYTES
                : kind == OBJECT ? Integer.BYTES : Texts.room(Texts.length(page(position), valueOffset(position)));
    }

    /** Returns the heap use of values that could be offloaded. */
    long stowableBytes() {
        return 0;
    }

    /**
     * Offloads the least recently used values until {@link #stowableBytes()} is at most {@code limitBytes}.
     *
     * @return false if the off-heap store is full
     */
    boolean stow(long limitBytes) {
        return true;
    }

    int awayCount() {
        return 0;
    }

    /** Discards the table. Its resources are released once no snapshot uses it. */
    final void leave() {
        left = true;
        if (picture == null) {
            forgotten();
        }
    }

    /** Called when neither a database nor a snapshot uses the table any more. */
    void forgotten() {}

    /** Prepares for {@link #write}. Returns false if the objects cannot be copied off-heap. */
    boolean copyObjects() {
        return false;
    }

    /** Visits the handles of all values that are off-heap only. */
    void forEachTicket(LongConsumer visitor) {}

    long memoryBytes() {
        return usedBytes() + objects.memoryBytes();
    }

    /** Returns the memory that Redis would use for key names and values, without small integers. */
    final long redisDataBytes() {
        return footprint().valueBytes() + redisKeyBytes() + objects.redisBytes();
    }

    final KeyspaceFootprint footprint() {
        if (footprintUnknown) {
            recountRedisKeyBytes();
            footprint = new KeyspaceFootprint();
            forEachWhile(position -> {
                footprint.replace(0, inlineRedisBytes(position));
                return true;
            });
            footprintUnknown = false;
        }
        return footprint;
    }

    /** Returns the Redis size of a value that is stored in its entry, and 0 for objects and off-heap values. */
    private long inlineRedisBytes(int position) {
        return switch (flags(position) & KINDS) {
            case OBJECT, AWAY -> 0;
            case INTEGER -> integerRedisBytes(Bytes.longLe(page(position), valueOffset(position)));
            case TEXT -> RedisSizes.string(Texts.length(page(position), valueOffset(position)));
            default -> RedisSizes.packed(Texts.length(page(position), valueOffset(position)));
        };
    }

    private static long integerRedisBytes(long integer) {
        return StringValue.isSmall(integer) ? KeyspaceFootprint.SMALL_INTEGER : RedisSizes.OBJECT;
    }

    /** Must be called before a value is modified in place. */
    final void willChange(int position) {
        if (isObject(position)) {
            changed(number(position));
        }
    }

    /** Updates the recorded size of a value after it was modified in place. */
    void weigh(KeyEntry entry) {
        if (isObject(entry.position)) {
            int number = number(entry.position);
            changed(number);
            objects.weigh(number);
        }
    }


    void remove(KeyEntry entry) {
        int position = entry.position;
        expose(position);
        if (isObject(position)) {
            int number = number(position);
            changed(number);
            objects.remove(number);
        }
        long before = inlineRedisBytes(position);
        footprint.resize(size(), expiringCount());
        leaving(position);
        remove(position);
        footprint.replace(before, 0);
        footprint.resize(size(), expiringCount());
    }

    @Override
    void moved(int from, int to) {
        if (isObject(to)) {
            objects.owner(number(to), to);
        }
        super.moved(from, to);
    }

    @Override
    void changing(int position) {
        footprint.resize(size(), expiringCount());
        expose(position);
    }


    /** Ensures that no entry carries a stale mark equal to that of the next snapshot. */
    void preparePicture() {
        if (unfinished == MAX_UNFINISHED) {
            forEachWhile(position -> {
                mark(position);
                return true;
            });
            unfinished = 0;
        }
    }

    /** Starts a snapshot of the current entries. Each is passed to it before it changes, at the latest. */
    void begin(Picture newPicture, Database database) {
        epoch = epoch + EPOCH & EPOCHS;
        unfinished++;
        picture = newPicture;
        pictured = database;
    }

    void endPicture(boolean complete) {
        picture = null;
        pictured = null;
        if (left) {
            forgotten();
        }
        if (complete) {
            unfinished = 0;
        }
    }

    /** Runs one {@link #scanWhile} step that passes pending entries to the snapshot. */
    long exposeSome(long cursor, BooleanSupplier enough) {
        return scanWhile(cursor, position -> {
            boolean isNew = (flags(position) & EPOCHS) != epoch;
            expose(position);
            return !isNew || !enough.getAsBoolean();
        });
    }

    /** Passes an entry to the running snapshot if it is still pending. Must be called before the entry changes. */
    final void expose(int position) {
        if (picture != null && (flags(position) & EPOCHS) != epoch) {
            show(position, picture, pictured);
        }
    }

    private void mark(int position) {
        flags(position, flags(position) & KINDS | epoch);
    }

    private void show(int position, Picture to, @Nullable Database database) {
        mark(position); // first, because the visitor reads the entry and would recurse
        if (database != null) {
            to.see(database, position);
        }
    }


    /** Replaces an object ID that was read from a checkpoint with an off-heap handle. */
    final void replaceObject(int position, ValueType type, long ticket) {
        kind(position, INTEGER); // the object does not exist, so the resize must not update its owner
        int to = resize(position, Long.BYTES, expires(position));
        write(to, type, ticket);
    }

    @Override
    void read(ImageIn in) {
        super.read(in);
        footprintUnknown = true;
        unfinished = MAX_UNFINISHED; // entries may carry any mark
    }

    /** Called after a checkpoint was read and verified. */
    void isRead() {}
}
