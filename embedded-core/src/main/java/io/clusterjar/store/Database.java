package io.clusterjar.store;

import io.clusterjar.base.Memory;
import io.clusterjar.time.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One numbered database of a node: keys, and which of them expire. In cluster mode the keys of each slot are chained as
 * well, so that a slot is counted, listed and emptied without looking at the others.
 *
 * <p>Nothing here expires by itself, notifies or counts hits: that is the engine's. The node's own thread only.
 */
public final class Database {
    /** So many keys take more than the caches that are a processor's own. */
    private static final int LARGE = 1 << 15;

    private final int index;
    private final long hashSeed;
    private final boolean bySlot;
    private final List<Keys> unsettled;
    private final Memory memory;
    private @Nullable Cellar cellar;
    private Keys keys;

    /**
     * An empty database.
     *
     * @param index its number
     * @param hashSeed the order of its keys follows from it
     * @param bySlot whether keys are chained by slot
     */
    public Database(int index, long hashSeed, boolean bySlot) {
        this(index, hashSeed, bySlot, new ArrayList<>(), Memory.PLENTY);
    }

    /** One of several, of which {@code unsettled} are those that {@link #settle} has to look at. */
    Database(int index, long hashSeed, boolean bySlot, List<Keys> unsettled, Memory memory) {
        this.index = index;
        this.hashSeed = hashSeed;
        this.bySlot = bySlot;
        this.unsettled = unsettled;
        this.memory = memory;
        keys = new Keys(hashSeed, bySlot, unsettled);
        keys.makeIn(memory);
    }

    /** An empty one that was made alike. */
    Database emptyTwin() {
        Database twin = new Database(index, hashSeed, bySlot, unsettled, memory);
        twin.cellar = cellar;
        twin.keys = twin.noKeys();
        return twin;
    }

    /** Has the keys of {@code twin}, which was made alike, in the place of its own. */
    void take(Database twin) {
        keys.leave();
        keys = twin.keys;
        twin.keys = twin.noKeys();
    }

    /** The keys that this one has now, whatever it will have later. */
    Database withSameKeys() {
        Database same = new Database(index, hashSeed, bySlot, unsettled, memory);
        same.keys = keys;
        return same;
    }

    /** Lets values be in {@code cellar} that the heap has no room for; while there are no keys. */
    void useCellar(Cellar cellar) {
        this.cellar = cellar;
        keys = noKeys();
    }

    private Keys noKeys() {
        Keys none = cellar == null
                ? new Keys(hashSeed, bySlot, unsettled)
                : new CellarKeys(hashSeed, bySlot, unsettled, cellar);
        none.makeIn(memory);
        return none;
    }

    /** Its number. */
    public int index() {
        return index;
    }

    // ---- as an image

    boolean copyObjects() {
        return keys.copyObjects();
    }

    void write(ImageOut out) {
        out.number(bySlot ? 1 : 0);
        out.number(keys.seed());
        keys.write(out);
    }

    void read(ImageIn in, Cellar cellar) {
        if (in.number() != (bySlot ? 1 : 0)) {
            throw new CorruptImage(
                    "the checkpoint was written by a node " + (bySlot ? "without" : "with") + " cluster mode");
        }
        Keys read = new CellarKeys(in.number(), bySlot, unsettled, cellar);
        read.makeIn(memory);
        read.read(in);
        keys = read;
    }

    // ---- keys

    /** How many keys, those whose time has come included. */
    public int size() {
        return keys.size();
    }

    /** The entry of {@code key}, or null. Without any effect. */
    public @Nullable KeyEntry find(byte[] key) {
        return find(key, 0, key.length);
    }

    /**
     * The entry of the key that is a part of {@code buffer}, or null. Without any effect. The buffer must stay as it is
     * while the entry is in use.
     */
    public @Nullable KeyEntry find(byte[] buffer, int offset, int length) {
        int position = keys.find(buffer, offset, length);
        return position == Buckets.NONE ? null : new KeyEntry(this).turnTo(this, position, buffer, offset, length);
    }

    /** As {@link #find(byte[], int, int)}, but {@code entry} is turned to the key when there is one, and returned. */
    public @Nullable KeyEntry find(byte[] buffer, int offset, int length, KeyEntry entry) {
        int position = keys.find(buffer, offset, length);
        return position == Buckets.NONE ? null : entry.turnTo(this, position, buffer, offset, length);
    }

    /** Whether there are so many keys that one of them is mostly far from the processor, and {@link #bringNear} pays. */
    public boolean isLarge() {
        return keys.size() >= LARGE;
    }

    /**
     * Looks where {@link #find} will look for keys that will be asked for soon, for all at once: the processor waits for
     * memory once instead of several times for each. Without any effect but that.
     *
     * @param count how many of the offsets and lengths count
     */
    public void bringNear(byte[] buffer, int[] offsets, int[] lengths, int count) {
        keys.bringNear(buffer, offsets, lengths, count);
    }

    /** Adds a key or replaces its value. A time to live is forgotten unless {@code keepTtl}. */
    public KeyEntry put(byte[] key, Value value, boolean keepTtl) {
        return put(key, 0, key.length, value, keepTtl);
    }

    /**
     * Adds a key that is a part of {@code buffer}, or replaces its value. A time to live is forgotten unless
     * {@code keepTtl}.
     *
     * <p>Short strings are copied; any other value is kept, and changed by whoever changes it.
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
        return new KeyEntry(this).turnTo(this, position, key, 0, key.length).inPassing();
    }

    Keys keys() {
        return keys;
    }

    /** Gives a key another value. Its time to live is forgotten unless {@code keepTtl}. */
    public void replace(KeyEntry entry, Value value, boolean keepTtl) {
        keys.store(entry, value); // first, for the entry may move when it gets smaller, and the value may be in a page
        if (!keepTtl) {
            clearExpire(entry);
        }
    }

    /** Adds a key, which is a part of {@code buffer} and not there yet. */
    public KeyEntry add(byte[] buffer, int offset, int length, Value value) {
        int position = keys.add(buffer, offset, length, value);
        return new KeyEntry(this).turnTo(this, position, buffer, offset, length);
    }

    /** Removes a key; whether it was there. */
    public boolean remove(byte[] key) {
        return remove(key, 0, key.length);
    }

    /** Removes the key that is a part of {@code buffer}; whether it was there. */
    public boolean remove(byte[] buffer, int offset, int length) {
        KeyEntry entry = find(buffer, offset, length);
        if (entry != null) {
            remove(entry);
        }
        return entry != null;
    }

    /** Removes an entry of this database, of which only the key is good afterwards. */
    public void remove(KeyEntry entry) {
        keys.remove(entry);
    }

    /** Forgets all keys at once; their number does not matter. */
    public void clear() {
        keys.leave();
        keys = noKeys();
    }

    /** Exchanges all keys with {@code other}, which was made alike; both keep their numbers. */
    public void swapContent(Database other) {
        if (bySlot || other.bySlot) {
            throw new IllegalArgumentException("databases cannot be swapped in cluster mode");
        }
        exchange(other);
    }

    void exchange(Database other) {
        Keys others = other.keys;
        other.keys = keys;
        keys = others;
    }

    /** Adds copies of all keys to {@code other}, which has none. */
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

    /** Any key, all about equally likely; null when there is none. */
    public @Nullable KeyEntry random(RandomSource random) {
        int position = keys.random(random);
        return position == Buckets.NONE ? null : entry(position);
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

    /** Every key until the visit says false; whether it never did. The database must not be changed meanwhile. */
    public boolean forEachWhile(Predicate<? super KeyEntry> visitor) {
        return keys.forEachWhile(position -> visitor.test(entry(position)));
    }

    /** Makes room for {@code count} keys when there is none yet. */
    public void expand(int count) {
        keys.expand(count);
    }

    /**
     * Moves up to {@code steps} keys so that all take less room, for the engine's idle time between commands: no entry
     * that was found before is good afterwards.
     *
     * @return whether there is more to move
     */
    public boolean tidy(int steps) {
        return keys.tidy(steps);
    }

    /**
     * Puts small collections that were made or changed beside their keys: to be called between commands, for no value
     * that was found before is good afterwards.
     */
    public void settle() {
        keys.settle();
    }

    /** What keys and values take in this JVM, in bytes: right to some percent, and told at once. */
    public long memoryBytes() {
        return keys.memoryBytes();
    }

    /**
     * Returns the memory that Redis would use for key names and values, in constant time. Tables, {@linkplain
     * #smallIntegers() small integers} and values in off-heap storage are not included.
     */
    public long redisDataBytes() {
        return keys.redisDataBytes();
    }

    /** Returns how many values are integers that Redis may share between keys. */
    public int smallIntegers() {
        return keys.footprint().smallIntegers();
    }

    /** Returns the memory that Redis would use for the main hash table. */
    public long redisKeyTableBytes() {
        return keys.footprint().keyTableBytes(size());
    }

    /** Returns the memory that Redis would use for the hash table of TTLs. */
    public long redisExpiryTableBytes() {
        return keys.footprint().expiryTableBytes(expiresCount());
    }

    /** Returns the memory that Redis would use to link the keys of each slot. */
    public long redisSlotLinkBytes() {
        return bySlot ? (long) size() * RedisSizes.SLOT_LINKS : 0;
    }

    /** Says that the value of a key was changed in place, so that {@link #memoryBytes()} is right again. */
    public void weigh(KeyEntry entry) {
        keys.weigh(entry);
    }

    /** How many buckets hold how many keys, for {@code DEBUG HTSTATS}; over 49 count as 49. */
    public int[] chains() {
        return keys.chains();
    }

    // ---- time to live

    /** How many keys expire. */
    public int expiresCount() {
        return keys.expiringCount();
    }

    /** Sets when a key expires, wall time in milliseconds. */
    public void setExpire(KeyEntry entry, long expireAtMs) {
        keys.expireAt(entry, expireAtMs);
    }

    /** Lets a key live for ever; whether it would have expired. */
    public boolean clearExpire(KeyEntry entry) {
        boolean expires = keys.expires(entry.position);
        if (expires) {
            keys.expireNever(entry);
        }
        return expires;
    }

    /**
     * The key at {@code i} among those that expire, in no particular order, for the cycle that looks for expired ones.
     * Removing it puts the last one into its place.
     *
     * @param i 0 to {@link #expiresCount()} - 1
     */
    public KeyEntry expiring(int i) {
        return entry(keys.expiring(i));
    }

    /** Any key that expires; null when none does. */
    public @Nullable KeyEntry randomExpiring(RandomSource random) {
        return expiresCount() == 0 ? null : expiring(random.nextInt(expiresCount()));
    }

    /**
     * The mean time to live of the keys that expire, estimated from some of them, in milliseconds; 0 when none does.
     */
    public long averageTtlMs(long nowMs) {
        int sample = Math.min(expiresCount(), 20);
        long sum = 0;
        for (int i = 0; i < sample; i++) {
            sum += Math.max(
                    0, expiring((int) ((long) i * expiresCount() / sample)).expireAtMs() - nowMs);
        }
        return sample == 0 ? 0 : sum / sample;
    }

    // ---- slots

    /** How many keys {@code slot} holds; only when keys are chained by slot. */
    public int countInSlot(int slot) {
        return keys.countInSlot(slot);
    }

    /** Up to {@code max} keys of {@code slot}, those added last first. */
    public List<byte[]> keysInSlot(int slot, int max) {
        List<byte[]> found = new ArrayList<>(Math.min(Math.max(max, 0), countInSlot(slot)));
        for (int at = keys.firstInSlot(slot); at != Buckets.NONE && found.size() < max; at = keys.nextInSlot(at)) {
            found.add(keys.key(at));
        }
        return found;
    }
}
