package io.clusterjar.engine.store;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.time.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One numbered database: its keys and their TTLs. In cluster mode the keys of each slot are also linked, so that a slot
 * can be counted, listed and emptied without a full scan.
 *
 * <p>Expiry, notifications and hit statistics are the engine's responsibility. Used by the node's thread only.
 */
public final class Database {
    /** Key count at which the table outgrows the per-core CPU caches. */
    private static final int PREFETCH_MIN_KEYS = 1 << 15;

    private final int index;
    private final long hashSeed;
    final boolean bySlot;
    private final List<KeyTable> pendingInline;
    private final Memory memory;
    private @Nullable OffHeapStore offHeap;
    private KeyTable keys;
    private @Nullable KeyReferences references;

    /**
     * Creates an empty database.
     *
     * @param hashSeed determines the order of keys
     * @param bySlot true to link keys by slot
     */
    public Database(int index, long hashSeed, boolean bySlot) {
        this(index, hashSeed, bySlot, new ArrayList<>(), Memory.UNLIMITED);
    }

    /**
     * Creates a database of a keyspace, whose tables register in {@code pendingInline} when they need
     * {@link #inlineValues}.
     */
    Database(int index, long hashSeed, boolean bySlot, List<KeyTable> pendingInline, Memory memory) {
        this.index = index;
        this.hashSeed = hashSeed;
        this.bySlot = bySlot;
        this.pendingInline = pendingInline;
        this.memory = memory;
        keys = new KeyTable(hashSeed, bySlot, pendingInline);
        keys.preallocateIn(memory);
    }

    /** Returns an empty database with the same settings. */
    Database emptyCopy() {
        Database other = new Database(index, hashSeed, bySlot, pendingInline, memory);
        other.offHeap = offHeap;
        other.keys = other.newKeyTable();
        return other;
    }

    /** Replaces the keys with those of {@code other}, which has the same settings and is left empty. */
    void replaceWith(Database other) {
        keys.discard();
        keys = other.keys;
        other.keys = other.newKeyTable();
    }

    /** Returns a view of the current key table that is unaffected by a later flush or swap. */
    Database pinnedView() {
        Database view = new Database(index, hashSeed, bySlot, pendingInline, memory);
        view.keys = keys;
        return view;
    }

    /** Enables off-heap storage. The database must be empty. */
    void useOffHeap(OffHeapStore offHeap) {
        this.offHeap = offHeap;
        keys = newKeyTable();
    }

    /** Returns true if values can leave the heap without being changed. */
    public boolean usesOffHeap() {
        return offHeap != null;
    }

    private KeyTable newKeyTable() {
        KeyTable table = offHeap == null
                ? new KeyTable(hashSeed, bySlot, pendingInline)
                : new OffHeapKeyTable(hashSeed, bySlot, pendingInline, offHeap);
        table.preallocateIn(memory);
        return table;
    }

    public int index() {
        return index;
    }

    /** Starts calling {@link ModuleValue#onRemoved}. */
    public void trackReferences() {
        references = new KeyReferences(this);
    }

    /** Returns null unless a loaded module has values that refer to other keys. */
    public @Nullable KeyReferences references() {
        return references;
    }

    boolean copyObjects() {
        return keys.copyObjectsOffHeap();
    }

    void write(CheckpointWriter out) {
        out.number(bySlot ? 1 : 0);
        out.number(keys.seed());
        keys.write(out);
    }

    void read(CheckpointReader in, OffHeapStore offHeap) {
        if (in.number() != (bySlot ? 1 : 0)) {
            throw new CorruptCheckpointException(
                    "the checkpoint was written by a node " + (bySlot ? "without" : "with") + " cluster mode");
        }
        KeyTable read = new OffHeapKeyTable(in.number(), bySlot, pendingInline, offHeap);
        read.preallocateIn(memory);
        read.read(in);
        keys = read;
    }

    /** Returns the number of keys, including expired keys that are not deleted yet. */
    public int size() {
        return keys.size();
    }

    /** Returns the entry of a key, or null. Has no side effects. */
    public @Nullable KeyEntry find(byte[] key) {
        return find(key, 0, key.length);
    }

    /**
     * Returns the entry of a key, or null. Has no side effects. The buffer must not change while the entry is in use.
     */
    public @Nullable KeyEntry find(byte[] buffer, int offset, int length) {
        int position = keys.find(buffer, offset, length);
        return position == BucketTable.NONE ? null : new KeyEntry(this).bind(this, position, buffer, offset, length);
    }

    /** Like {@link #find(byte[], int, int)}, but reuses {@code entry} for the result. */
    public @Nullable KeyEntry find(byte[] buffer, int offset, int length, KeyEntry entry) {
        int position = keys.find(buffer, offset, length);
        return position == BucketTable.NONE ? null : entry.bind(this, position, buffer, offset, length);
    }

    /** Returns true if lookups usually miss the CPU cache, so that {@link #prefetch} is worthwhile. */
    public boolean isLarge() {
        return keys.size() >= PREFETCH_MIN_KEYS;
    }

    /**
     * Loads the first {@code count} keys into the CPU cache together, so that later lookups do not each stall on
     * memory.
     */
    public void prefetch(byte[] buffer, int[] offsets, int[] lengths, int count) {
        keys.prefetch(buffer, offsets, lengths, count);
    }

    /** Adds a key or replaces its value. The TTL is removed unless {@code keepTtl} is set. */
    public KeyEntry put(byte[] key, Value value, boolean keepTtl) {
        return put(key, 0, key.length, value, keepTtl);
    }

    /**
     * Adds a key or replaces its value. The TTL is removed unless {@code keepTtl} is set. A short string is copied; any
     * other value is stored by reference.
     */
    public KeyEntry put(byte[] buffer, int offset, int length, Value value, boolean keepTtl) {
        KeyEntry entry = find(buffer, offset, length);
        if (entry == null) {
            return add(buffer, offset, length, value);
        }
        replace(entry, value, keepTtl);
        return entry;
    }

    KeyEntry entry(int position) {
        byte[] key = keys.key(position);
        return new KeyEntry(this).bind(this, position, key, 0, key.length).markScanned();
    }

    /** Like {@link #entry}, but reuses an entry and its buffer. */
    KeyEntry bindCopy(KeyEntry entry, int position) {
        return entry.bindCopy(this, position, keys.page(position), keys.keyOffset(position), keys.keyLength(position));
    }

    KeyTable keys() {
        return keys;
    }

    /** Replaces the value of a key. The TTL is removed unless {@code keepTtl} is set. */
    public void replace(KeyEntry entry, Value value, boolean keepTtl) {
        Runnable onRemoved = references == null ? null : references.removalCallback(entry);
        KeyReferences.beforeStore(value, entry);
        boolean wasIndexed = mayBeIndexed(entry);
        keys.store(entry, value); // first: removing the TTL may move the entry, and the value may be in a page
        if (wasIndexed || value instanceof HashValue) {
            indexFieldTtls(entry, value);
        }
        if (!keepTtl) {
            clearExpire(entry);
        }
        if (onRemoved != null) {
            onRemoved.run();
        }
    }

    /** Adds a key that does not exist yet. */
    public KeyEntry add(byte[] buffer, int offset, int length, Value value) {
        return add(buffer, offset, length, value, false);
    }

    /** Adds a key that does not exist yet. The caller must not use the value afterwards. */
    public KeyEntry load(byte[] key, Value value) {
        return add(key, 0, key.length, value, true);
    }

    private KeyEntry add(byte[] buffer, int offset, int length, Value value, boolean complete) {
        KeyReferences.beforeStore(value, buffer, offset, length);
        int position = keys.add(buffer, offset, length, value, complete);
        KeyEntry entry = new KeyEntry(this).bind(this, position, buffer, offset, length);
        if (value instanceof HashValue) {
            indexFieldTtls(entry, value);
        }
        return entry;
    }

    /** Removes a key. Returns true if it existed. */
    public boolean remove(byte[] key) {
        return remove(key, 0, key.length);
    }

    /** Removes a key. Returns true if it existed. */
    public boolean remove(byte[] buffer, int offset, int length) {
        KeyEntry entry = find(buffer, offset, length);
        if (entry != null) {
            remove(entry);
        }
        return entry != null;
    }

    /** Removes a key. Afterwards only {@link KeyEntry#key()} may be called on the entry. */
    public void remove(KeyEntry entry) {
        Runnable onRemoved = references == null ? null : references.removalCallback(entry);
        if (mayBeIndexed(entry)) {
            fieldExpiries().update(entry.key(), KeyEntry.NEVER);
        }
        keys.remove(entry);
        if (onRemoved != null) {
            onRemoved.run();
        }
    }

    /** Removes all keys by replacing the table. */
    public void clear() {
        keys.discard();
        keys = newKeyTable();
    }

    /** Swaps all keys with {@code other}, as {@code SWAPDB} does. */
    public void swapContent(Database other) {
        if (bySlot || other.bySlot) {
            throw new IllegalArgumentException("databases cannot be swapped in cluster mode");
        }
        swapKeys(other);
    }

    void swapKeys(Database other) {
        KeyTable others = other.keys;
        other.keys = keys;
        keys = others;
    }

    /** Copies all keys into {@code other}, which must be empty. */
    void copyTo(Database other) {
        other.expand(size());
        forEachWhile(entry -> {
            KeyEntry copy =
                    other.add(entry.key(), 0, entry.key().length, entry.value().copy());
            copy.access(entry.access());
            if (entry.expireAtMs() != KeyEntry.NEVER) {
                other.setExpire(copy, entry.expireAtMs());
            }
            return true;
        });
    }

    /** Returns a roughly uniform random key, or null if the database is empty. */
    public @Nullable KeyEntry random(RandomSource random) {
        int position = keys.random(random);
        return position == BucketTable.NONE ? null : entry(position);
    }

    /**
     * Visits one page of about {@code count} keys. The visitor must not modify the database.
     *
     * @return the cursor of the next page, or 0 after the last page
     * @see TableScan
     */
    public long scan(long cursor, long count, Consumer<? super KeyEntry> visitor) {
        return TableScan.page(keys, cursor, count, position -> visitor.accept(entry(position)));
    }

    /** Visits every key, and returns false if the visitor stopped early. The visitor must not modify the database. */
    public boolean forEachWhile(Predicate<? super KeyEntry> visitor) {
        return keys.forEachWhile(position -> visitor.test(entry(position)));
    }

    /** Sizes an empty database for {@code count} keys. */
    public void expand(int count) {
        keys.expand(count);
    }

    /**
     * Moves up to {@code steps} keys to release memory. Call only between commands: it invalidates all entries.
     *
     * @return true if more work remains
     */
    public boolean compact(int steps) {
        return keys.compact(steps);
    }

    /**
     * Moves new or modified small collections into their entries. Call only between commands: it invalidates all
     * values.
     */
    public void inlineValues() {
        keys.inlineValues();
    }

    /** Returns the heap use of keys and values in constant time, accurate to a few percent. */
    public long memoryBytes() {
        return keys.memoryBytes();
    }

    /**
     * Returns the memory that Redis would use for key names and values, in constant time. It excludes the
     * {@link DatabaseFootprint} and values in off-heap storage.
     */
    public long redisDataBytes() {
        return keys.redisDataBytes();
    }

    /** Updates {@link #memoryBytes()} and the index of field TTLs after a value was modified in place. */
    public void updateSize(KeyEntry entry) {
        keys.updateSize(entry);
        if (keys.isObject(entry.position)
                && keys.objects.get(keys.objectId(entry.position)) instanceof HashValue hash) {
            indexFieldTtls(entry, hash);
        }
    }

    private boolean mayBeIndexed(KeyEntry entry) {
        return hashesWithFieldTtls() > 0 && entry.type() == ValueType.HASH;
    }

    private void indexFieldTtls(KeyEntry entry, Value value) {
        long earliestMs = value instanceof HashValue hash ? hash.earliestExpiryMs() : KeyEntry.NEVER;
        if (earliestMs != KeyEntry.NEVER || hashesWithFieldTtls() > 0) {
            fieldExpiries().update(entry.key(), earliestMs);
        }
    }

    FieldExpiryIndex fieldExpiries() {
        if (keys.fieldExpiries == null) {
            keys.fieldExpiries = new FieldExpiryIndex();
        }
        return keys.fieldExpiries;
    }

    /** Returns the number of hashes in which a field has a TTL. */
    public int hashesWithFieldTtls() {
        return keys.fieldExpiries == null ? 0 : keys.fieldExpiries.size();
    }

    /** Returns the key of the hash whose field expired first, or null. The caller must not modify the array. */
    public byte @Nullable [] hashWithExpiredField(long nowMs) {
        return keys.fieldExpiries == null ? null : keys.fieldExpiries.firstDue(nowMs);
    }

    /** Returns a histogram of keys per bucket, capped at 49, for {@code DEBUG HTSTATS}. */
    public int[] chainLengths() {
        return keys.chainLengths();
    }

    /** Returns the number of keys with a TTL. */
    public int expiresCount() {
        return keys.expiringCount();
    }

    /**
     * Returns a time before which no key or hash field expires, at most {@link Long#MAX_VALUE}. It is before
     * {@code nowMs} only if one has expired. Takes constant time until the previous result has passed.
     */
    public long earliestExpiryMs(long nowMs) {
        long keysMs = keys.earliestExpiryMs(this, nowMs);
        return keys.fieldExpiries == null ? keysMs : Math.min(keysMs, keys.fieldExpiries.earliestMs());
    }

    /** Returns the key that expired first, or null. Keeps an index until {@link #releaseExpiryQueue} is called. */
    public @Nullable KeyEntry firstExpired(long nowMs) {
        return keys.firstExpired(this, nowMs);
    }

    /** Frees the index that {@link #firstExpired} has built. */
    public void releaseExpiryQueue() {
        keys.releaseExpiryQueue();
    }

    /** Sets the expiry time of a key, in Unix milliseconds. */
    public void setExpire(KeyEntry entry, long expireAtMs) {
        keys.setExpire(entry, expireAtMs);
    }

    /** Removes the TTL of a key. Returns true if it had one. */
    public boolean clearExpire(KeyEntry entry) {
        boolean expires = keys.hasTtl(entry.position);
        if (expires) {
            keys.clearExpire(entry);
        }
        return expires;
    }

    /**
     * Returns key {@code i} of the {@link #expiresCount()} keys with a TTL, for the active expiry cycle. The order is
     * arbitrary. Removing a key moves the last one to its index.
     */
    public KeyEntry expiring(int i) {
        return entry(keys.expiring(i));
    }

    /** Returns a random key with a TTL, or null if there is none. */
    public @Nullable KeyEntry randomExpiring(RandomSource random) {
        return expiresCount() == 0 ? null : expiring(random.nextInt(expiresCount()));
    }

    /** Estimates the average TTL from a sample. Returns 0 if no key has a TTL. */
    public long averageTtlMs(long nowMs) {
        int sample = Math.min(expiresCount(), 20);
        long sum = 0;
        for (int i = 0; i < sample; i++) {
            sum += Math.max(
                    0, expiring((int) ((long) i * expiresCount() / sample)).expireAtMs() - nowMs);
        }
        return sample == 0 ? 0 : sum / sample;
    }

    /** Returns the number of keys in a slot. Always 0 unless keys are linked by slot. */
    public int countInSlot(int slot) {
        return keys.countInSlot(slot);
    }

    /** Returns up to {@code max} keys of a slot, newest first. */
    public List<byte[]> keysInSlot(int slot, int max) {
        List<byte[]> found = new ArrayList<>(Math.min(Math.max(max, 0), countInSlot(slot)));
        for (int at = keys.firstInSlot(slot); at != BucketTable.NONE && found.size() < max; at = keys.nextInSlot(at)) {
            found.add(keys.key(at));
        }
        return found;
    }

    /** Visits the keys of a slot, without moving their values to the heap. */
    public void forEachInSlot(int slot, Consumer<KeyEntry> visitor) {
        for (int at = keys.firstInSlot(slot); at != BucketTable.NONE; at = keys.nextInSlot(at)) {
            visitor.accept(entry(at));
        }
    }
}
