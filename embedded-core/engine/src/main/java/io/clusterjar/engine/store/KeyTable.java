package io.clusterjar.engine.store;

import static io.clusterjar.engine.store.EntryKind.INTEGER;
import static io.clusterjar.engine.store.EntryKind.OBJECT;
import static io.clusterjar.engine.store.EntryKind.OFF_HEAP;
import static io.clusterjar.engine.store.EntryKind.TEXT;

import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys and values of one database. Integers, strings of up to {@value #MAX_TEXT_BYTES} bytes and small collections
 * are stored inline, in the entry.
 *
 * <pre>
 *   prefix:  see {@link SlotKeyTable}
 *   value:   see {@link EntryKind}
 *   tail:    see {@link ExpiringKeyTable}
 * </pre>
 *
 * <p>A new or modified collection stays an object until {@link #inlineValues}, because the running command references
 * it.
 */
class KeyTable extends ExpiringKeyTable {
    static final int MAX_TEXT_BYTES = 4096;
    /** Maximum size of an inline collection, which is copied on every change. */
    private static final int MAX_PACKED_BYTES = 1024;

    private static final int TYPE_SHIFT = 60;
    private static final ValueType[] TYPES = ValueType.values();
    /** Flag bits of a wrapping two-bit counter: the last {@link KeyspaceSnapshot} that no longer needs the entry. */
    private static final int EPOCH_MASK = 0x30;

    private static final int EPOCH_STEP = 0x10;
    private static final int MAX_UNFINISHED = EPOCH_MASK / EPOCH_STEP;

    private static final int NOT_OBJECT = -1;

    final ValueRegistry objects = new ValueRegistry();
    /** Created for the first hash with a field TTL, and maintained by the {@link Database}. */
    @Nullable
    FieldExpiryIndex fieldExpiries;

    /** IDs of objects that may be small enough to inline. */
    private final IntList inlineCandidates = new IntList();
    /** The tables that have inline candidates. Contains this table while it has any. */
    private final List<KeyTable> pendingInline;

    /** Out of date while {@link #footprintUnknown}. */
    private KeyspaceFootprint footprint = new KeyspaceFootprint();
    /** True after a checkpoint was read. The totals are rebuilt on first use, so that opening stays fast. */
    private boolean footprintUnknown;
    /** True once the database has replaced this table. */
    private boolean discarded;

    private @Nullable KeyspaceSnapshot snapshot;
    private @Nullable Database snapshotDatabase;
    /** The mark of entries that no snapshot still needs. */
    private int epoch;
    /** Snapshots started since the last complete one. Entries may carry the marks of any of them. */
    private int unfinished;

    KeyTable(long hashSeed, boolean bySlot, List<KeyTable> pendingInline) {
        super(hashSeed, bySlot);
        this.pendingInline = pendingInline;
    }

    Value value(KeyEntry entry) {
        int position = entry.position;
        byte[] page = page(position);
        int at = valueOffset(position);
        return switch (kind(position)) {
            case INTEGER -> entry.string().wrap(Bytes.longLe(page, at));
            case TEXT -> entry.string().wrap(InlineBytes.dataOffset(page, at), InlineBytes.length(page, at));
            case OBJECT -> {
                snapshotEntry(position); // the caller may modify the value
                yield objects.get(Bytes.intLe(page, at));
            }
            case OFF_HEAP -> loadOffHeap(entry);
            default -> bind(entry, packedValue(position));
        };
    }

    /** Returns a view of an inline collection. */
    final Value packedValue(int position) {
        return EntryKind.view(kind(position), page(position), packedOffset(position));
    }

    /** Loads the value of an entry that {@link #isOffHeap}. */
    Value loadOffHeap(KeyEntry entry) {
        throw new IllegalStateException("The entry has no value");
    }

    ValueType type(int position) {
        return switch (kind(position)) {
            case OBJECT -> objects.get(objectId(position)).type();
            case OFF_HEAP -> TYPES[(int) (Bytes.longLe(page(position), valueOffset(position)) >>> TYPE_SHIFT)];
            default -> EntryKind.type(kind(position));
        };
    }

    private static Value bind(KeyEntry entry, Value value) {
        value.owner(entry);
        return value;
    }

    /**
     * Adds a key that does not exist yet and returns its position.
     *
     * @param complete true if the caller no longer uses the value, so that a small collection is inlined at once
     */
    int add(byte[] buffer, int offset, int length, Value newValue, boolean complete) {
        Value value = newValue.isInPage() ? newValue.copy() : newValue; // the new entry may overwrite the value's page
        Slice packed = complete ? inlineBytes(value) : null;
        int position;
        if (value instanceof StringValue text && text.isInteger()) {
            position = add(buffer, offset, length, Long.BYTES);
            write(position, text.integer());
        } else if (value instanceof StringValue text && isShort(text)) {
            position = add(buffer, offset, length, InlineBytes.encodedSize(text.lengthBytes()));
            write(position, text.buffer(), text.offset(), text.lengthBytes());
        } else if (packed != null) {
            position = add(buffer, offset, length, InlineBytes.encodedSize(packed.length()));
            write(position, packed, value.packedKind());
        } else {
            position = addObject(buffer, offset, length, complete ? objects.add(detached(value)) : register(value));
        }
        onAdded(position, buffer, offset, length);
        mark(position);
        footprint.replace(0, inlineRedisBytes(position));
        return position;
    }

    private int addObject(byte[] buffer, int offset, int length, int id) {
        int position = NONE;
        try {
            position = add(buffer, offset, length, Integer.BYTES);
            write(position, id);
            return position;
        } finally {
            if (position == NONE) { // allocation failed
                objects.remove(id);
            }
        }
    }

    void store(KeyEntry entry, Value value) {
        snapshotEntry(entry.position);
        long before = inlineRedisBytes(entry.position);
        if (value instanceof StringValue text && text.isInteger()) {
            storeInteger(entry, text.integer());
        } else if (value instanceof StringValue text && isShort(text)) {
            // Bytes in a page may be overwritten before they are read.
            byte[] bytes = text.isInPage() ? text.toBytes() : text.buffer();
            int offset = text.isInPage() ? 0 : text.offset();
            int length = text.lengthBytes();
            resize(entry, InlineBytes.encodedSize(length));
            write(entry.position, bytes, offset, length);
        } else if (isObject(entry.position)) {
            int id = objectId(entry.position);
            boolean reused = value instanceof StringValue text
                    && objects.get(id) instanceof StringValue old
                    && old.tryOverwrite(text);
            if (!reused) {
                Value own = detached(value);
                onObjectChanged(id);
                objects.set(id, own);
                addInlineCandidate(id);
            }
        } else {
            int id = register(value);
            if (valueBytes(entry.position) < Integer.BYTES) {
                resize(entry, Integer.BYTES);
            } // Otherwise the entry must not move: the command may have looked it up twice. inlineValues() shrinks it.
            write(entry.position, id);
        }
        footprint.replace(before, inlineRedisBytes(entry.position));
    }

    void store(KeyEntry entry, long integer) {
        snapshotEntry(entry.position);
        long before = inlineRedisBytes(entry.position);
        storeInteger(entry, integer);
        footprint.replace(before, integerRedisBytes(integer));
    }

    private void storeInteger(KeyEntry entry, long integer) {
        if (kind(entry.position) != INTEGER) {
            resize(entry, Long.BYTES);
        }
        write(entry.position, integer);
    }

    private static boolean isShort(StringValue text) {
        return !text.isMutable() && text.lengthBytes() <= MAX_TEXT_BYTES;
    }

    private int register(Value value) {
        int id = objects.add(detached(value));
        addInlineCandidate(id);
        return id;
    }

    /** Registers an object as a candidate for {@link #inlineValues}. */
    final void addInlineCandidate(int id) {
        if (inlineCandidates.size() == 0) {
            pendingInline.add(this);
        }
        inlineCandidates.add(id);
    }

    /** Returns a value that owns its bytes, because page space may be reused. */
    private static Value detached(Value value) {
        return value instanceof StringValue text ? text.detach() : value.isInPage() ? value.copy() : value;
    }

    /** Moves new or modified small collections into their entries. No caller may still reference a value. */
    void inlineValues() {
        while (inlineCandidates.size() > 0) {
            int id = inlineCandidates.get(inlineCandidates.size() - 1);
            Value value = objects.find(id);
            if (value != null) {
                inline(id, value);
            }
            inlineCandidates.removeLast(); // last, so that the step is retried if allocation fails
        }
        pendingInline.remove(this);
    }

    private void inline(int id, Value value) {
        Slice packed = inlineBytes(value);
        int position = objects.owner(id);
        if (packed == null) {
            resize(position, Integer.BYTES, hasTtl(position));
            return;
        }
        position = resize(position, InlineBytes.encodedSize(packed.length()), hasTtl(position));
        onObjectChanged(id);
        objects.remove(id);
        write(position, packed, value.packedKind());
        footprint.replace(0, inlineRedisBytes(position));
        onInlined(position);
    }

    /** Returns the bytes of a collection that can be stored in its entry, or else null. */
    private static @Nullable Slice inlineBytes(Value value) {
        Slice packed = value.packed();
        return packed == null || packed.length() > MAX_PACKED_BYTES ? null : packed;
    }

    final int kind(int position) {
        return flags(position) & EntryKind.MASK;
    }

    /** Sets the kind of an entry's value and preserves its snapshot mark. */
    private void kind(int position, int kind) {
        setFlags(position, flags(position) & EPOCH_MASK | kind);
    }

    /** Called before an object is replaced or removed, and when it is modified in place. */
    void onObjectChanged(int id) {}

    /** Called after an object was moved into its entry. */
    void onInlined(int position) {}

    private void write(int position, long integer) {
        kind(position, INTEGER);
        Bytes.putLongLe(page(position), valueOffset(position), integer);
    }

    private void write(int position, byte[] source, int offset, int length) {
        kind(position, TEXT);
        InlineBytes.write(page(position), valueOffset(position), source, offset, length);
    }

    private void write(int position, Slice packed, int kind) {
        write(position, packed.buffer(), packed.offset(), packed.length());
        kind(position, kind);
    }

    private void write(int position, int id) {
        kind(position, OBJECT);
        objects.setOwner(id, position);
        Bytes.putIntLe(page(position), valueOffset(position), id);
    }

    /** Resizes an entry for a new value and releases its object, if any. */
    private void resize(KeyEntry entry, int valueBytes) {
        int id = isObject(entry.position) ? objectId(entry.position) : NOT_OBJECT;
        int size = Math.max(Integer.BYTES, valueBytes); // the object ID stays in the entry until it is removed
        entry.position = resize(entry.position, size, hasTtl(entry.position));
        if (id != NOT_OBJECT) {
            onObjectChanged(id);
            objects.remove(id);
        }
    }

    final boolean isObject(int position) {
        return kind(position) == OBJECT;
    }

    final int objectId(int position) {
        return Bytes.intLe(page(position), valueOffset(position));
    }

    final boolean isOffHeap(int position) {
        return kind(position) == OFF_HEAP;
    }

    final long handle(int position) {
        return Bytes.longLe(page(position), valueOffset(position)) & (1L << TYPE_SHIFT) - 1;
    }

    /** Replaces a value with its off-heap handle. */
    final void markOffHeap(int position, ValueType type, long handle) {
        int id = isObject(position) ? objectId(position) : NOT_OBJECT;
        long before = inlineRedisBytes(position);
        int to = resize(position, Long.BYTES, hasTtl(position));
        footprint.replace(before, 0);
        if (id != NOT_OBJECT) {
            objects.remove(id);
        }
        write(to, type, handle);
    }

    private void write(int position, ValueType type, long handle) {
        kind(position, OFF_HEAP);
        Bytes.putLongLe(page(position), valueOffset(position), (long) type.ordinal() << TYPE_SHIFT | handle);
    }

    /** Stores a value that was off-heap as an object and returns its ID. No entry moves. */
    final int moveToHeap(int position, Value value) {
        int id = objects.add(value);
        write(position, id);
        return id;
    }

    /** Returns the length of an inline string or collection, and 0 for any other value. */
    final int packedBytes(int position) {
        int kind = kind(position);
        return kind == INTEGER || kind == OBJECT || kind == OFF_HEAP
                ? 0
                : InlineBytes.length(page(position), valueOffset(position));
    }

    final int packedOffset(int position) {
        return InlineBytes.dataOffset(page(position), valueOffset(position));
    }

    @Override
    int valueBytes(int position) {
        int kind = kind(position);
        return kind == INTEGER || kind == OFF_HEAP
                ? Long.BYTES
                : kind == OBJECT
                        ? Integer.BYTES
                        : InlineBytes.encodedSize(InlineBytes.length(page(position), valueOffset(position)));
    }

    /** Returns the heap use of values that could be offloaded. */
    long offloadableBytes() {
        return 0;
    }

    /**
     * Offloads the least recently used values until {@link #offloadableBytes()} is at most {@code limitBytes}.
     *
     * @return false if the off-heap store is full
     */
    boolean offload(long limitBytes) {
        return true;
    }

    int offHeapCount() {
        return 0;
    }

    /** Discards the table. Its resources are released once no snapshot uses it. */
    final void discard() {
        discarded = true;
        if (snapshot == null) {
            onDiscarded();
        }
    }

    /** Called when neither a database nor a snapshot uses the table any more. */
    void onDiscarded() {}

    /** Prepares for {@link #write}. Returns false if the objects cannot be copied off-heap. */
    boolean copyObjectsOffHeap() {
        return false;
    }

    /** Visits the handles of all values that are off-heap only. */
    void forEachHandle(LongConsumer visitor) {}

    long memoryBytes() {
        return usedBytes() + objects.memoryBytes() + (fieldExpiries == null ? 0 : fieldExpiries.memoryBytes());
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
        return switch (kind(position)) {
            case OBJECT, OFF_HEAP -> 0;
            case INTEGER -> integerRedisBytes(Bytes.longLe(page(position), valueOffset(position)));
            case TEXT -> RedisSizes.string(InlineBytes.length(page(position), valueOffset(position)));
            default -> RedisSizes.packed(InlineBytes.length(page(position), valueOffset(position)));
        };
    }

    private static long integerRedisBytes(long integer) {
        return StringValue.isSmall(integer) ? KeyspaceFootprint.SMALL_INTEGER : RedisSizes.OBJECT;
    }

    /** Must be called before a value is modified in place. */
    final void beforeModify(int position) {
        if (isObject(position)) {
            onObjectChanged(objectId(position));
        }
    }

    /** Updates the recorded size of a value after it was modified in place. */
    void updateSize(KeyEntry entry) {
        if (isObject(entry.position)) {
            int id = objectId(entry.position);
            onObjectChanged(id);
            objects.updateSize(id);
        }
    }

    void remove(KeyEntry entry) {
        int position = entry.position;
        snapshotEntry(position);
        if (isObject(position)) {
            int id = objectId(position);
            onObjectChanged(id);
            objects.remove(id);
        }
        long before = inlineRedisBytes(position);
        footprint.resize(size(), expiringCount());
        beforeRemove(position);
        remove(position);
        footprint.replace(before, 0);
        footprint.resize(size(), expiringCount());
    }

    @Override
    void onMoved(int from, int to) {
        if (isObject(to)) {
            objects.setOwner(objectId(to), to);
        }
        super.onMoved(from, to);
    }

    @Override
    void beforeTtlChange(int position) {
        footprint.resize(size(), expiringCount());
        snapshotEntry(position);
    }

    /** Ensures that no entry carries a stale mark equal to that of the next snapshot. */
    void prepareSnapshot() {
        if (unfinished == MAX_UNFINISHED) {
            forEachWhile(position -> {
                mark(position);
                return true;
            });
            unfinished = 0;
        }
    }

    /** Starts a snapshot of the current entries. Each is passed to it before it changes, at the latest. */
    void beginSnapshot(KeyspaceSnapshot newSnapshot, Database database) {
        epoch = epoch + EPOCH_STEP & EPOCH_MASK;
        unfinished++;
        snapshot = newSnapshot;
        snapshotDatabase = database;
    }

    void endSnapshot(boolean complete) {
        snapshot = null;
        snapshotDatabase = null;
        if (discarded) {
            onDiscarded();
        }
        if (complete) {
            unfinished = 0;
        }
    }

    /** Runs one {@link #scanWhile} step that passes pending entries to the snapshot. */
    long snapshotStep(long cursor, BooleanSupplier shouldStop) {
        return scanWhile(cursor, position -> {
            boolean isNew = (flags(position) & EPOCH_MASK) != epoch;
            snapshotEntry(position);
            return !isNew || !shouldStop.getAsBoolean();
        });
    }

    /** Passes an entry to the running snapshot if it is still pending. Must be called before the entry changes. */
    final void snapshotEntry(int position) {
        if (snapshot != null && (flags(position) & EPOCH_MASK) != epoch) {
            emit(position, snapshot, snapshotDatabase);
        }
    }

    private void mark(int position) {
        setFlags(position, kind(position) | epoch);
    }

    private void emit(int position, KeyspaceSnapshot to, @Nullable Database database) {
        mark(position); // first, because the visitor reads the entry and would recurse
        if (database != null) {
            to.visit(database, position);
        }
    }

    /** Replaces an object ID that was read from a checkpoint with an off-heap handle. */
    final void replaceObject(int position, ValueType type, long handle) {
        kind(position, INTEGER); // the object does not exist, so the resize must not update its owner
        int to = resize(position, Long.BYTES, hasTtl(position));
        write(to, type, handle);
    }

    @Override
    void read(CheckpointReader in) {
        super.read(in);
        footprintUnknown = true;
        unfinished = MAX_UNFINISHED; // entries may carry any mark
    }

    /** Called after a checkpoint was read and verified. */
    void afterRead() {}
}
