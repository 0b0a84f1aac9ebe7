package io.clusterjar.engine.store;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.profile.RdbDialect;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a key in a {@link Database}, with access to its value and TTL. It is valid for the command that looked
 * it up: until the key is changed or removed through another entry, or the database is compacted.
 */
public final class KeyEntry {
    /** The {@link #expireAtMs()} of a key without a TTL. */
    public static final long NEVER = -1;

    private static final int SPARE_KEY_BYTES = 16;

    private Database database;
    int position;
    private byte[] key = Bytes.EMPTY;
    private int offset;
    private int length;
    /** Reusable view of a string value that is stored in a page. */
    private @Nullable StringValue string;
    /** True if the entry comes from an iteration or sample, not from a lookup. */
    private boolean scanned;

    /** Creates an unbound entry for reuse with {@link Database#find(byte[], int, int, KeyEntry)}. */
    public KeyEntry(Database database) {
        this.database = database;
    }

    /**
     * Binds this object to the entry at {@code position}. Unchanged references are not stored again, because the write
     * barrier is expensive under some collectors.
     */
    KeyEntry bind(Database database, int position, byte[] buffer, int offset, int length) {
        if (this.database != database) {
            this.database = database;
        }
        if (this.key != buffer) {
            this.key = buffer;
        }
        this.position = position;
        this.offset = offset;
        this.length = length;
        return this;
    }

    /** Like {@link #bind}, with a copy of the key. The buffer is longer than the key, so {@link #key} never exposes it. */
    KeyEntry bindCopy(Database database, int position, byte[] buffer, int offset, int length) {
        byte[] copy = key.length > Math.max(length, this.length) ? key : new byte[length + SPARE_KEY_BYTES];
        System.arraycopy(buffer, offset, copy, 0, length);
        return bind(database, position, copy, 0, length);
    }

    /** Returns the string view. It is reused until the string is modified in place and becomes an object. */
    StringValue string() {
        StringValue view = string;
        if (view == null) {
            view = new StringValue(this);
            string = view;
        }
        return view;
    }

    /** Drops the reference to the key's buffer, which may be a large request. */
    public void releaseKey() {
        key = Bytes.EMPTY;
        offset = 0;
        length = 0;
    }

    /** Marks the entry as part of an iteration, so that reading an off-heap value does not move it to the heap. */
    KeyEntry markScanned() {
        scanned = true;
        return this;
    }

    boolean isScanned() {
        return scanned;
    }

    /** Detaches the string view, which has become an independent value. */
    void detachString() {
        string = null;
    }

    /** Returns the key. The caller must not modify the array. */
    public byte[] key() {
        if (length != key.length) {
            key = Arrays.copyOfRange(key, offset, offset + length);
            offset = 0;
        }
        return key;
    }

    /** Writes the key without copying it. */
    public void writeKey(RdbEncoder out) {
        out.string(key, offset, length);
    }

    /** Writes the RDB type, the key and the value, and returns true, if the value is a collection that needs no decoding. */
    public boolean writeIfInline(RdbDialect dialect, RdbEncoder out) {
        KeyTable table = keys();
        int type = EntryKind.rdbType(table.kind(position), dialect);
        if (type == EntryKind.NO_RDB_TYPE) {
            return false;
        }
        out.raw(type);
        writeKey(out);
        out.string(table.page(position), table.packedOffset(position), table.packedBytes(position));
        return true;
    }

    private KeyTable keys() {
        return database.keys();
    }

    public Value value() {
        return keys().value(this);
    }

    /** Returns the type of the value without loading it. */
    public ValueType type() {
        return keys().type(position);
    }

    /** Returns the name that {@code TYPE} replies with. Only a module's value is loaded for it. */
    public String typeName() {
        ValueType type = type();
        return type == ValueType.MODULE ? value().typeName() : type.label();
    }

    /** Returns true if the value is stored off-heap only. */
    public boolean isOffHeap() {
        return keys().isOffHeap(position);
    }

    /** Returns true for an off-heap value that {@link OffHeapStore#hasParts has parts}. */
    public boolean isStoredInParts() {
        return isOffHeap() && ((OffHeapKeyTable) keys()).isStoredInParts(position);
    }

    /** Opens a value that {@link #isOffHeap}, in the format of {@link OffHeapStore#open}. */
    public ByteSource openStored() {
        return ((OffHeapKeyTable) keys()).openStored(position);
    }

    /** Must be called before the value is modified in place. */
    public void beforeModify() {
        keys().beforeModify(position);
    }

    /** Returns the value in a form that stays valid after this key is removed. */
    public Value valueToMove() {
        Value value = value();
        return value.isInPage() ? value.copy() : value;
    }

    void store(long integer) {
        keys().store(this, integer);
    }

    void store(Value value) {
        keys().store(this, value);
    }

    /** Returns the entry's page, valid until the next change. */
    byte[] page() {
        return keys().page(position);
    }

    /** Returns the expiry time in Unix milliseconds, or {@link #NEVER}. */
    public long expireAtMs() {
        return keys().expireAtMs(position);
    }

    public boolean isExpired(long nowMs) {
        return keys().hasTtl(position) && nowMs > keys().expireAtMs(position);
    }

    /**
     * Returns the time of the last access in unsigned Unix seconds, or the {@link LfuCounter} state under an LFU
     * policy.
     */
    public int access() {
        return keys().access(position);
    }

    public void access(int access) {
        keys().access(position, access);
    }

    /** Returns true if this entry was looked up in {@code in} with the key at {@code offset} of {@code buffer}. */
    public boolean wasFoundIn(Database in, byte[] buffer, int offset) {
        return key == buffer && this.offset == offset && database == in;
    }

    /** Returns true if both entries refer to the same key of the same database. */
    public boolean isSameAs(KeyEntry other) {
        return database == other.database && position == other.position;
    }
}
