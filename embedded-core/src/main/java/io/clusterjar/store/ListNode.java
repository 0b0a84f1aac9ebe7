package io.clusterjar.store;

import org.jspecify.annotations.Nullable;

/** A node of a list: a listpack, which may be folded, and the nodes beside it. */
final class ListNode {
    /** What a node has. */
    sealed interface Pack permits Listpack, FoldedPack {
        /** How many elements. */
        int count();

        /** How long the listpack is, when it is not folded. */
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

    /** How many bytes the elements take. */
    int heldBytes() {
        return pack instanceof FoldedPack folded ? folded.foldedBytes() : pack.lengthBytes();
    }

    /** Its listpack, for reading only: what is folded stays so. */
    Listpack look() {
        return pack instanceof Listpack own ? own : ((FoldedPack) pack).unfold();
    }

    /** Its listpack, not folded any more. */
    Listpack open() {
        if (pack instanceof FoldedPack folded) {
            pack = folded.unfold();
        }
        return (Listpack) pack;
    }

    /** Folds its listpack if that makes it smaller. */
    void fold() {
        if (pack instanceof Listpack own && FoldedPack.isWorth(own)) {
            pack = new FoldedPack(own);
        }
    }

    /** Gives back room that is not used. */
    void trim() {
        if (pack instanceof Listpack own) {
            own.trim();
        }
    }

    /** A copy, without neighbours. */
    ListNode copy() {
        return new ListNode(pack instanceof Listpack own ? own.copy() : pack); // what is folded never changes
    }

    /** Adds the elements of another node. */
    void take(ListNode other) {
        Listpack own = open();
        Listpack others = other.look();
        for (int at = others.first(); at != Listpack.NONE; at = others.next(at)) {
            append(own, others, at);
        }
    }

    /** Moves all after (or before) {@code position} into the node that is returned, which is not linked yet. */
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
