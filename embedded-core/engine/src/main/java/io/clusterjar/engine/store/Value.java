package io.clusterjar.engine.store;

import org.jspecify.annotations.Nullable;

/**
 * The value of a key. It is either an independent object or a view of bytes in its entry's page. Modified in place by
 * the node's thread only. {@link TypeOps} has the other operations of each type, and the steps to add one.
 */
public abstract sealed class Value
        permits StringValue, ListValue, SetValue, HashValue, SortedSetValue, StreamValue, ArrayValue, ModuleValue {
    /** The entry that this value is a view of, or null for an independent object. */
    private @Nullable KeyEntry owner;

    public abstract ValueType type();

    /** Returns the name that {@code TYPE} replies with. */
    public String typeName() {
        return type().label();
    }

    /** Returns the encoding as {@code OBJECT ENCODING} reports it. */
    public abstract String encoding();

    /**
     * Returns the heap use in constant time, accurate to a few percent. It is less accurate for lists and streams whose
     * elements vary greatly in length.
     */
    public abstract long memoryBytes();

    /** Returns the memory that Redis would allocate for this value. Takes constant time. */
    abstract long redisBytes();

    final void owner(@Nullable KeyEntry entry) {
        owner = entry;
    }

    final @Nullable KeyEntry owner() {
        return owner;
    }

    /** Returns true for a view of page bytes, which the next write to the database may overwrite. */
    boolean isInPage() {
        return owner != null;
    }

    /**
     * Must be called before any modification. A view copies its bytes out of the page and becomes the entry's object.
     */
    public void makeWritable() {
        KeyEntry entry = owner;
        if (entry != null) {
            owner = null;
            copyFromPage();
            entry.store(this);
        }
    }

    /** Copies the bytes out of the page. */
    void copyFromPage() {}

    /** Returns the encoded bytes if the value can be stored inline, otherwise null. */
    @Nullable
    Slice packed() {
        return null;
    }

    /** Returns the {@link EntryKind} that stores the bytes of {@link #packed()}. */
    int packedKind() {
        throw new IllegalStateException("a " + type().label() + " cannot be stored inline");
    }

    /** Returns a histogram of elements per bucket, or null unless the value is a hash table. */
    public int @Nullable [] chainLengths() {
        return null;
    }

    /**
     * Returns the value as {@code COPY}, {@code DUMP} and {@code MIGRATE} transfer it: without its references to other
     * keys. The result can share data with this value, so it must not be modified or stored.
     */
    public Value withoutReferences() {
        return this;
    }

    /** Returns an independent copy in the same encoding. */
    public abstract Value copy();
}
