package io.clusterjar.engine.store;

import org.jspecify.annotations.Nullable;

/** A node of a quicklist: a listpack, possibly compressed, with links to its neighbours. */
final class ListNode {
    /** The content of a node. */
    sealed interface Pack permits Listpack, CompressedListpack {
        int count();

        /** Returns the uncompressed length. */
        int lengthBytes();
    }

    private Pack pack;
    /** The share of this node in the Redis size of its list. */
    int redisBytes;

    @Nullable
    ListNode previous;

    @Nullable
    ListNode next;

    ListNode(Pack pack) {
        this.pack = pack;
    }

    int count() {
        return pack.count();
    }

    int lengthBytes() {
        return pack.lengthBytes();
    }

    /** Returns the stored length, which is smaller if the node is compressed. */
    int storedBytes() {
        return pack instanceof CompressedListpack compressed ? compressed.compressedBytes() : pack.lengthBytes();
    }

    /** Returns the listpack for reading. A compressed node stays compressed. */
    Listpack readable() {
        return pack instanceof Listpack listpack ? listpack : ((CompressedListpack) pack).decompress();
    }

    /** Returns the listpack for writing, after decompressing the node if necessary. */
    Listpack writable() {
        if (pack instanceof CompressedListpack compressed) {
            pack = compressed.decompress();
        }
        return (Listpack) pack;
    }

    /** Compresses the node if that is worthwhile. */
    void compress() {
        if (pack instanceof Listpack listpack && CompressedListpack.isWorthCompressing(listpack)) {
            pack = new CompressedListpack(listpack);
        }
    }

    /** Releases unused capacity. */
    void trim() {
        if (pack instanceof Listpack listpack) {
            listpack.trim();
        }
    }

    ListNode copy() {
        return new ListNode(
                pack instanceof Listpack listpack ? listpack.copy() : pack); // a compressed listpack is immutable
    }

    /** Appends the elements of another node. */
    void appendAll(ListNode other) {
        Listpack listpack = writable();
        Listpack others = other.readable();
        for (int at = others.first(); at != Listpack.NONE; at = others.next(at)) {
            append(listpack, others, at);
        }
    }

    /** Moves the elements after (or before) {@code position} into a new, unlinked node. */
    ListNode split(int position, boolean after) {
        Listpack source = writable();
        Listpack lower = new Listpack(source.lengthBytes());
        Listpack upper = new Listpack(source.lengthBytes());
        boolean passed = false;
        for (int at = source.first(); at != Listpack.NONE; at = source.next(at)) {
            passed |= at == position && !after;
            append(passed ? upper : lower, source, at);
            passed |= at == position && after;
        }
        pack = after ? lower : upper;
        return new ListNode(after ? upper : lower);
    }

    private static void append(Listpack to, Listpack from, int position) {
        if (from.isInteger(position)) {
            to.append(from.integer(position));
        } else {
            to.append(from.array(), from.stringOffset(position), from.stringLength(position));
        }
    }
}
