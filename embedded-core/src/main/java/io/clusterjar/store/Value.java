package io.clusterjar.store;

import org.jspecify.annotations.Nullable;

/** What a key holds. Changed in place by the node's own thread. */
public abstract sealed class Value permits StringValue, ListValue, SetValue, HashValue, SortedSetValue, StreamValue {
    /** The entry that shows it, null when it stands for itself. */
    private @Nullable KeyEntry home;

    /** Its type. */
    public abstract ValueType type();

    /** Its encoding as {@code OBJECT ENCODING} names it. */
    public abstract String encoding();

    /**
     * What it takes in this JVM, in bytes, told at once whatever its size: right to some percent, and a little behind for
     * lists and streams whose elements are of very different lengths.
     */
    public abstract long memoryBytes();

    /** Returns the memory that Redis would allocate for this value. Takes constant time. */
    abstract long redisBytes();

    /** Says that it shows what {@code entry} holds in its page; null when it stands for itself from now on. */
    final void home(@Nullable KeyEntry entry) {
        home = entry;
    }

    final @Nullable KeyEntry home() {
        return home;
    }

    /** Whether it shows bytes in a page, where they may be overwritten when something is stored. */
    boolean isInPage() {
        return home != null;
    }

    /**
     * To be called before any change: what shows bytes in a page gets its own, and from then on its entry holds this
     * very object.
     */
    public void edit() {
        KeyEntry entry = home;
        if (entry != null) {
            home = null;
            ownBytes();
            entry.store(this);
        }
    }

    /** Copies its bytes out of the page. */
    void ownBytes() {}

    /** Its bytes if it can be kept in a page as they are, null when not. */
    @Nullable
    Slice packed() {
        return null;
    }

    /** An independent value that shows the same, in the same encoding. */
    public abstract Value copy();
}
