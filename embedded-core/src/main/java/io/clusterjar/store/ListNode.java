package io.clusterjar.store;

import org.jspecify.annotations.Nullable;

/** A node of a quicklist: a listpack, possibly compressed, with links to its neighbours. */
final class ListNode {
    /** The content of a node. */
    sealed interface Pack permits Listpack, FoldedPack {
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
    int heldBytes() {
        return pack instanceof FoldedPack folded ? folded.foldedBytes() : pack.lengthBytes();
    }

    /** Returns the listpack for reading. A compressed node stays compressed. */
    Listpack look() {
        return pack instanceof Listpack own ? own : ((FoldedPack) pack).unfold();
    }

    /** Returns the listpack for writing, after decompressing the node if necessary. */
    Listpack open() {
        if (pack instanceof FoldedPack folded) {
            pack = folded.unfold();
        }
        return (Listpack) pack;
    }

    /** Compresses the node if that is worthwhile. */
    void fold() {
        if (pack instanceof Listpack own && FoldedPack.isWorth(own)) {
            pack = new FoldedPack(own);
        }
    }

    /** Releases unused capacity. */
    void trim() {
        if (pack instanceof Listpack own) {
            own.trim();
        }
    }

    ListNode copy() {
        return new ListNode(pack instanceof Listpack own ? own.copy() : pack); // a compressed listpack is immutable
    }

    /** Appends the elements of another node. */
    void take(ListNode other) {
        Listpack own = open();
        Listpack others = other.look();
        for (int at = others.first(); at != Listpack.NONE; at = others.next(at)) {
            append(own, others, at);
        }
    }

    /** Moves the elements after (or before) {@code position} into a new, unlinked node. */
    ListNode split(int position, boolean after) {
        Listpack whole = open();
        Listpack lower = new Listpack(whole.lengthBytes());
        Listpack upper = new Listpack(whole.lengthBytes());
        boolean passed = false;
        for (int at = whole.first(); at != Listpack.NONE; at = whole.next(at)) {
            passed |= at == position && !after;
            append(passed ? upper : lower, whole, at);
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
