package io.clusterjar.store;

import io.clusterjar.base.Bytes;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one database with their values. Integers, strings of up to {@value #MAX_TEXT_BYTES} bytes, and small
 * collections are in the entry itself.
 *
 * <pre>
 *   prefix:  see {@link SlottedKeys}
 *   value:   an integer, 8 bytes; a text ({@link Texts}); the bytes of a listpack or an intset, as a text;
 *            or a number of 4 bytes for one of the {@link NumberedValues}
 *   tail:    see {@link ExpiringKeys}
 * </pre>
 *
 * <p>A collection that is made or changed is an object until {@link #settle}, for whoever changes it holds it.
 */
class Keys extends ExpiringKeys {
    /** The longest text that is kept in its entry. */
    static final int MAX_TEXT_BYTES = 4096;
    /** The longest collection that is kept in its entry: it is copied when it changes. */
    private static final int MAX_PACKED_BYTES = 1024;

    private static final int INTEGER = 1;
    private static final int TEXT = 2;
    private static final int OBJECT = 3;
    private static final int HASH = 4;
    private static final int SORTED_SET = 5;
    private static final int SET = 6;
    private static final int INTEGER_SET = 7;
    /** The value is elsewhere: in the entry are 8 bytes to find it by, of which the highest bits are its type. */
    private static final int AWAY = 0;

    private static final int KINDS = 7;
    private static final int TYPE_SHIFT = 60;
    private static final ValueType[] TYPES = ValueType.values();
    /** Which {@link Picture} an entry need not be told to any more: two bits, counted round and round. */
    private static final int EPOCHS = 0x30;

    private static final int EPOCH = 0x10;
    private static final int MAX_UNFINISHED = EPOCHS / EPOCH;

    private static final int NOT_OBJECT = -1;

    /** The values that are objects of their own. */
    final NumberedValues objects = new NumberedValues();
    /** Numbers of the values that are objects now and might go into their entries. */
    private final IntList loose = new IntList();
    /** Those that hold such values: this one among them while it does. */
    private final List<Keys> unsettled;

    /** Out of date while {@link #footprintUnknown}. */
    private KeyspaceFootprint footprint = new KeyspaceFootprint();
    /** True after an image was read. The totals are rebuilt on first use, so that opening stays fast. */
    private boolean footprintUnknown;
    /** Whether the database has others now. */
    private boolean left;

    private @Nullable Picture picture;
    private @Nullable Database pictured;
    /** The mark of entries that no picture waits for. */
    private int epoch;
    /** Pictures since the last complete one: entries may have the marks of so many. */
    private int unfinished;

    Keys(long hashSeed, boolean bySlot, List<Keys> unsettled) {
        super(hashSeed, bySlot);
        this.unsettled = unsettled;
    }

    // ---- values

    Value value(KeyEntry entry) {
        int position = entry.position;
        byte[] page = page(position);
        int at = valueOffset(position);
        return switch (flags(position) & KINDS) {
            case INTEGER -> entry.string().show(Bytes.longLe(page, at));
            case TEXT -> entry.string().show(Texts.begin(page, at), Texts.length(page, at));
            case OBJECT -> {
                expose(position); // whoever has it may change it
                yield objects.get(Bytes.intLe(page, at));
            }
            case AWAY -> bring(entry);
            default -> at(entry, packedValue(position));
        };
    }

    /** A small collection, which shows the bytes of its entry. */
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

    /** The value of an entry that {@link #isAway}. */
    Value bring(KeyEntry entry) {
        throw new IllegalStateException("a key without a value");
    }

    /** The type of a value, without a look at it. */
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

    /** Adds a key that is not there yet; its position. */
    int add(byte[] buffer, int offset, int length, Value given) {
        Value value = given.isInPage() ? given.copy() : given; // its page may get the new entry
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
            if (position == NONE) { // no memory
                objects.remove(number);
            }
        }
    }

    /** Gives a key another value. */
    void store(KeyEntry entry, Value value) {
        expose(entry.position);
        long before = inlineRedisBytes(entry.position);
        if (value instanceof StringValue text && text.isInteger()) {
            storeInteger(entry, text.integer());
        } else if (value instanceof StringValue text && isShort(text)) {
            // what is in a page may be overwritten before it is read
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
            } // else it stays where it is, for the same command may have found it twice; settle() gives back the room
            write(entry.position, number);
        }
        footprint.replace(before, inlineRedisBytes(entry.position));
    }

    /** Gives a key an integer for its value. */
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

    /** Lets a value that is an object go into its entry again if it can. */
    final void loosen(int number) {
        if (loose.size() == 0) {
            unsettled.add(this);
        }
        loose.add(number);
    }

    /** A value that keeps its own bytes, for those of a page may be given to others. */
    private static Value ownObject(Value value) {
        return value instanceof StringValue text ? text.own() : value.isInPage() ? value.copy() : value;
    }

    /**
     * Puts small collections that were made or changed into their entries. To be called when nobody holds a value any
     * more.
     */
    void settle() {
        while (loose.size() > 0) {
            int number = loose.get(loose.size() - 1);
            Value value = objects.find(number);
            if (value != null) {
                settle(number, value);
            }
            loose.removeLast(); // only now, for memory may run out: then all is as it was, and is tried again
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

    /** Says what kind of value an entry has, which it may have had before in another form. */
    private void kind(int position, int kind) {
        flags(position, flags(position) & EPOCHS | kind);
    }

    /** An object is about to be another or no more, or was changed in place. */
    void changed(int number) {}

    /** What was an object is in its entry now. */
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

    /** Makes room for another value; what was an object is one no more. */
    private void resize(KeyEntry entry, int valueBytes) {
        int number = isObject(entry.position) ? number(entry.position) : NOT_OBJECT;
        int room = Math.max(Integer.BYTES, valueBytes); // the number of an object is there until it is removed
        entry.position = resize(entry.position, room, expires(entry.position));
        if (number != NOT_OBJECT) {
            changed(number);
            objects.remove(number);
        }
    }

    /** Whether a value is an object of its own. */
    final boolean isObject(int position) {
        return (flags(position) & KINDS) == OBJECT;
    }

    /** The number of a value that is an object. */
    final int number(int position) {
        return Bytes.intLe(page(position), valueOffset(position));
    }

    /** Whether a value is elsewhere. */
    final boolean isAway(int position) {
        return (flags(position) & KINDS) == AWAY;
    }

    /** What a value that is elsewhere is found by. */
    final long ticket(int position) {
        return Bytes.longLe(page(position), valueOffset(position)) & (1L << TYPE_SHIFT) - 1;
    }

    /** Says that a value is elsewhere now, and where. */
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

    /** Puts a value that was elsewhere among the objects; no entry moves. Its number. */
    final int comeBack(int position, Value value) {
        int number = objects.add(value);
        write(position, number);
        return number;
    }

    /** How many bytes of a text or a small collection are in its entry; 0 for all other values. */
    final int packedBytes(int position) {
        int kind = flags(position) & KINDS;
        return kind == INTEGER || kind == OBJECT || kind == AWAY
                ? 0
                : Texts.length(page(position), valueOffset(position));
    }

    /** Where these bytes begin in their page. */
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

    /** What values take here that could be elsewhere, in bytes. */
    long stowableBytes() {
        return 0;
    }

    /**
     * Takes values elsewhere until {@link #stowableBytes()} are no more than {@code limitBytes}, those first that were
     * not used for long.
     *
     * @return whether there was room for them
     */
    boolean stow(long limitBytes) {
        return true;
    }

    /** How many values are elsewhere. */
    int awayCount() {
        return 0;
    }

    /** All keys are forgotten, as soon as no picture shows them any more. */
    final void leave() {
        left = true;
        if (picture == null) {
            forgotten();
        }
    }

    /** Nobody will ask for any key of these. */
    void forgotten() {}

    /** Makes ready for {@link #write}; false when there is no room for what that needs. */
    boolean copyObjects() {
        return false;
    }

    /** Visits what values are found by that are elsewhere. */
    void forEachTicket(LongConsumer visitor) {}

    /** What keys and values take, in bytes. */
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

    /** A value is about to be changed in place. */
    final void willChange(int position) {
        if (isObject(position)) {
            changed(number(position));
        }
    }

    /** Looks again how much the value of a key takes, after a change in place. */
    void weigh(KeyEntry entry) {
        if (isObject(entry.position)) {
            int number = number(entry.position);
            changed(number);
            objects.weigh(number);
        }
    }

    // ---- entries

    /** Removes a key. */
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

    // ---- pictures

    /** Makes sure that entries have no mark that the next picture's could be taken for. */
    void preparePicture() {
        if (unfinished == MAX_UNFINISHED) {
            forEachWhile(position -> {
                mark(position);
                return true;
            });
            unfinished = 0;
        }
    }

    /** Tells {@code newPicture} all entries that are there now, each at the latest when it changes. */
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

    /** One step of a {@link #scanWhile} that tells the picture what it does not know yet, one entry at least. */
    long exposeSome(long cursor, BooleanSupplier enough) {
        return scanWhile(cursor, position -> {
            boolean isNew = (flags(position) & EPOCHS) != epoch;
            expose(position);
            return !isNew || !enough.getAsBoolean();
        });
    }

    /** The entry may be about to change: now is the time to tell it. */
    final void expose(int position) {
        if (picture != null && (flags(position) & EPOCHS) != epoch) {
            show(position, picture, pictured);
        }
    }

    private void mark(int position) {
        flags(position, flags(position) & KINDS | epoch);
    }

    private void show(int position, Picture to, @Nullable Database database) {
        mark(position); // first, for it is looked at now
        if (database != null) {
            to.see(database, position);
        }
    }

    // ---- as an image

    /** Puts a value where another was that was an object when the image was made. */
    final void replaceObject(int position, ValueType type, long ticket) {
        kind(position, INTEGER); // nobody asks for the object
        int to = resize(position, Long.BYTES, expires(position));
        write(to, type, ticket);
    }

    @Override
    void read(ImageIn in) {
        super.read(in);
        footprintUnknown = true;
        unfinished = MAX_UNFINISHED; // entries may have any mark
    }

    /** All was read, and is what was written. */
    void isRead() {}
}
