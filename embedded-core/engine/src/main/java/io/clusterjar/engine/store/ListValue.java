package io.clusterjar.engine.store;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A list: one listpack while it is small, then a linked list of listpacks (a quicklist). Both ends are accessible in
 * constant time, and index access skips whole nodes. As in Redis 7.2, the list becomes a quicklist before it would
 * exceed {@code list-max-listpack-size}, and converts back when one node of half that size remains.
 *
 * <p>Interior nodes are compressed ({@link CompressedListpack}) until they are modified. Used by the node's thread
 * only.
 */
public final class ListValue extends Value {
    private static final int ENTRY_OVERHEAD_BYTES = 8;
    private static final int PACK_OVERHEAD_BYTES = 7;
    private static final int OBJECT_BYTES = 64;
    /** Heap overhead of a node, its listpack and the array header. */
    private static final int NODE_BYTES = 32 + 32 + 16;
    /** Uncompressed nodes at each end, where most access happens. */
    private static final int UNCOMPRESSED_NODES = 2;

    private int nodeLimit;
    private ListNode head;
    private ListNode tail;
    private int nodeCount = 1;
    private long storedBytes; // sum over all nodes
    private long size;
    /** The memory that Redis would use for the listpacks of all nodes. */
    private long redisPackBytes;

    private boolean quicklist;

    /** Creates an empty list. {@code nodeLimit} is {@code list-max-listpack-size}. */
    public ListValue(int nodeLimit) {
        this.nodeLimit = nodeLimit;
        head = new ListNode(new Listpack());
        tail = head;
        storedBytes = head.storedBytes();
        recount(head);
    }

    /**
     * Creates a list from listpacks without copying them. A single one within the limit gives the listpack encoding.
     *
     * @param packs at least one listpack, none of them empty
     */
    public static ListValue of(Iterable<Listpack> packs, int nodeLimit) {
        ListValue list = new ListValue(nodeLimit);
        for (Listpack pack : packs) {
            list.appendNode(new ListNode(pack));
        }
        list.quicklist = list.isLarge();
        return list;
    }

    /** Creates a list and chooses its encoding only after all elements are added. */
    public static ListValue fromElements(List<byte[]> elements, int nodeLimit) {
        ListValue list = new ListValue(nodeLimit);
        list.quicklist = true;
        elements.forEach(element -> list.push(false, element, 0, element.length));
        list.quicklist = list.isLarge();
        return list;
    }

    private boolean isLarge() {
        return nodeCount > 1 || !ListNodeLimit.isWithin(nodeLimit, head.lengthBytes(), head.count());
    }

    private void appendNode(ListNode node) {
        if (size == 0) {
            head = node;
            tail = node;
            storedBytes = node.storedBytes();
            redisPackBytes = 0;
            recount(node);
        } else {
            insertNode(tail, node, true);
        }
        size += node.count();
    }

    @Override
    public ValueType type() {
        return ValueType.LIST;
    }

    @Override
    public String encoding() {
        return quicklist ? "quicklist" : "listpack";
    }

    public long size() {
        return size;
    }

    ListNode head() {
        return head;
    }

    public int nodeCount() {
        return nodeCount;
    }

    @Override
    long redisBytes() {
        long chain = quicklist ? RedisSizes.QUICKLIST + (long) nodeCount * RedisSizes.QUICKLIST_NODE : 0;
        return RedisSizes.OBJECT + chain + redisPackBytes;
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + storedBytes + (long) nodeCount * NODE_BYTES;
    }

    @Override
    public ListValue copy() {
        ListValue copy = new ListValue(nodeLimit);
        for (ListNode node = head; node != null; node = node.next) {
            copy.appendNode(node.copy());
        }
        copy.quicklist = quicklist;
        return copy;
    }

    /**
     * Converts to a quicklist if {@code count} more elements, {@code bytes} in total, would exceed the limit. Must be
     * called before they are added.
     */
    public void beforeGrow(long bytes, int count, int nodeLimit) {
        if (!quicklist) {
            this.nodeLimit = nodeLimit;
            quicklist = ListNodeLimit.isExceeded(nodeLimit, head.lengthBytes() + bytes, head.count() + (long) count);
        }
    }

    /**
     * Converts back to a listpack if the list is small enough for the current limit. Called after elements were
     * removed.
     */
    public void afterShrink(int nodeLimit) {
        if (quicklist && nodeCount == 1 && ListNodeLimit.isBelowHalf(nodeLimit, head.lengthBytes(), head.count())) {
            quicklist = false;
        }
    }

    public void push(boolean atHead, byte[] source, int offset, int length) {
        ListNode end = atHead ? head : tail;
        if (quicklist && end.count() > 0 && !canInsert(end, length)) { // an empty node accepts any element
            ListNode node = new ListNode(new Listpack());
            insertNode(end, node, !atHead);
            end.trim();
            end = node;
        }
        Listpack pack = writable(end);
        int before = pack.lengthBytes();
        pushInto(pack, atHead, source, offset, length);
        storedBytes += pack.lengthBytes() - before;
        recount(end);
        size++;
    }

    /** Removes and returns the element at one end, or returns null if the list is empty. */
    public byte @Nullable [] pop(boolean atHead) {
        if (size == 0) {
            return null;
        }
        ListNode end = atHead ? head : tail;
        Listpack pack = writable(end);
        int position = atHead ? pack.first() : pack.last();
        byte[] element = pack.get(position);
        removeAt(end, position, 1);
        return element;
    }

    /** Returns the element at {@code index}, or null. A negative index counts from the end. */
    public byte @Nullable [] get(long index) {
        Cursor cursor = cursor(index, false);
        return cursor.hasElement() ? cursor.get() : null;
    }

    /**
     * Replaces the element at {@code index}, and returns false if there is none. A negative index counts from the end.
     */
    public boolean set(long index, byte[] source, int offset, int length) {
        return set(index, source, offset, length, Listpack.SAFE_BYTES);
    }

    /** Replaces an element, using another node if its own would exceed {@code maxNodeBytes}. */
    boolean set(long index, byte[] source, int offset, int length, int maxNodeBytes) {
        Cursor cursor = cursor(index, false);
        if (!cursor.hasElement()) {
            return false;
        }
        if (quicklist && (long) cursor.node().lengthBytes() + length > maxNodeBytes) {
            long at = index < 0 ? index + size : index;
            cursor.insert(true, source, offset, length);
            cursor(at, false).remove();
            return true;
        }
        Listpack pack = writable(cursor.node());
        int before = pack.lengthBytes();
        pack.replace(cursor.position, source, offset, length);
        storedBytes += pack.lengthBytes() - before;
        recount(cursor.node());
        return true;
    }

    /** Removes {@code count} elements, starting at a non-negative index. */
    public void removeRange(long index, long count) {
        long left = Math.min(count, size - index);
        if (left <= 0) {
            return;
        }
        Location first = locate(index);
        ListNode node = first.node;
        long skip = first.index;
        while (node != null && left > 0) {
            ListNode next = node.next;
            int here = (int) Math.min(left, node.count() - skip);
            if (here == node.count() && nodeCount > 1) {
                size -= here;
                unlink(node);
            } else {
                removeAt(node, writable(node).seek(skip), here);
            }
            left -= here;
            skip = 0;
            node = next;
        }
    }

    /** Visits up to {@code count} elements, starting at {@code index}. */
    public void forRange(long index, long count, boolean reverse, Consumer<byte[]> visitor) {
        Cursor cursor = cursor(index, reverse);
        for (long left = count; left > 0 && cursor.hasElement(); left--) {
            visitor.accept(cursor.get());
            cursor.advance();
        }
    }

    /** Visits every element in order, and returns false if the visitor stopped early. */
    public boolean forEachWhile(Predicate<byte[]> visitor) {
        for (Cursor cursor = cursor(0, false); cursor.hasElement(); cursor.advance()) {
            if (!visitor.test(cursor.get())) {
                return false;
            }
        }
        return true;
    }

    /** Returns a cursor at {@code index}. A negative index counts from the end. */
    public Cursor cursor(long index, boolean reverse) {
        long at = index < 0 ? index + size : index;
        if (at < 0 || at >= size) {
            return new Cursor(null, Listpack.NONE, reverse);
        }
        Location location = locate(at);
        Cursor cursor = new Cursor(location.node, Listpack.NONE, reverse);
        cursor.position = cursor.pack.seek(location.index);
        return cursor;
    }

    private record Location(ListNode node, long index) {}

    /** Locates an existing element, searching from the nearer end. */
    private Location locate(long index) {
        if (index < size / 2) {
            long at = index;
            ListNode node = head;
            while (at >= node.count() && node.next != null) {
                at -= node.count();
                node = node.next;
            }
            return new Location(node, at);
        }
        long fromEnd = size - 1 - index;
        ListNode node = tail;
        while (fromEnd >= node.count() && node.previous != null) {
            fromEnd -= node.count();
            node = node.previous;
        }
        return new Location(node, node.count() - 1 - fromEnd);
    }

    /** A position in the list that moves in one direction. */
    public final class Cursor {
        private @Nullable ListNode node;
        private Listpack pack; // the content of node; meaningless while that is null
        private int position;
        private final boolean reverse;

        private Cursor(@Nullable ListNode node, int position, boolean reverse) {
            this.node = node;
            this.pack = readable(node == null ? head : node);
            this.position = position;
            this.reverse = reverse;
        }

        public boolean hasElement() {
            return node != null;
        }

        public byte[] get() {
            node();
            return pack.get(position);
        }

        public boolean matches(byte[] other, int offset, int length) {
            return pack.matches(position, other, offset, length);
        }

        public void advance() {
            ListNode at = node();
            position = reverse ? pack.previous(position) : pack.next(position);
            if (position == Listpack.NONE) {
                enter(reverse ? at.previous : at.next);
            }
        }

        /** Removes the current element and advances. */
        public void remove() {
            ListNode at = node();
            ListNode other = reverse ? at.previous : at.next;
            pack = writable(at);
            if (reverse) {
                int before = pack.previous(position);
                removeAt(at, position, 1);
                position = before;
            } else {
                position = removeAt(at, position, 1);
            }
            if (position == Listpack.NONE) {
                enter(other);
            }
        }

        /** Inserts an element before or after the current one, and invalidates the cursor. */
        public void insert(boolean after, byte[] source, int offset, int length) {
            insertAt(node(), position, after, source, offset, length);
        }

        private void enter(@Nullable ListNode next) {
            node = next;
            if (next != null) {
                pack = readable(next);
                position = reverse ? pack.last() : pack.first();
            }
        }

        private ListNode node() {
            ListNode at = node;
            if (at == null) {
                throw new IllegalStateException("cursor is not positioned on an element");
            }
            return at;
        }
    }

    /** Returns a node's listpack for writing. */
    private Listpack writable(ListNode node) {
        int before = node.storedBytes();
        Listpack pack = node.writable();
        storedBytes += node.storedBytes() - before;
        return pack;
    }

    /** Returns a node's listpack for reading. An end node stays decompressed, because it is likely to be read again. */
    private Listpack readable(ListNode node) {
        return node == head || node == tail ? writable(node) : node.readable();
    }

    /** Updates {@link #redisPackBytes} after a node was added or its length changed. */
    private void recount(ListNode node) {
        int bytes = (int) Math.min(Integer.MAX_VALUE, RedisSizes.allocated(node.lengthBytes()));
        redisPackBytes += bytes - node.redisBytes;
        node.redisBytes = bytes;
    }

    private void compress(ListNode node) {
        int before = node.storedBytes();
        node.compress();
        storedBytes += node.storedBytes() - before;
    }

    private boolean canInsert(ListNode node, int length) {
        long bytes = (long) node.lengthBytes() + length + ENTRY_OVERHEAD_BYTES;
        return !ListNodeLimit.isExceeded(nodeLimit, bytes, node.count() + 1L);
    }

    private void insertAt(ListNode node, int position, boolean after, byte[] source, int offset, int length) {
        size++;
        Listpack pack = writable(node);
        int before = pack.lengthBytes();
        if (!quicklist || canInsert(node, length)) {
            insertInto(pack, position, after, source, offset, length);
            storedBytes += pack.lengthBytes() - before;
            recount(node);
            return;
        }
        boolean atEdge = position == (after ? pack.last() : pack.first());
        ListNode neighbour = after ? node.next : node.previous;
        if (atEdge && neighbour != null && canInsert(neighbour, length)) {
            Listpack other = writable(neighbour);
            before = other.lengthBytes();
            pushInto(other, after, source, offset, length);
            storedBytes += other.lengthBytes() - before;
            recount(neighbour);
        } else if (atEdge) {
            Listpack fresh = new Listpack();
            fresh.append(source, offset, length);
            insertNode(node, new ListNode(fresh), after);
        } else {
            ListNode part = node.split(position, after);
            storedBytes += node.storedBytes() - before;
            recount(node);
            pushInto(part.writable(), after, source, offset, length);
            insertNode(node, part, after);
            mergeAround(node);
        }
    }

    private static void insertInto(Listpack pack, int position, boolean after, byte[] source, int offset, int length) {
        if (after) {
            pack.insertAfter(position, source, offset, length);
        } else {
            pack.insertBefore(position, source, offset, length);
        }
    }

    private static void pushInto(Listpack pack, boolean atHead, byte[] source, int offset, int length) {
        if (atHead) {
            pack.prepend(source, offset, length);
        } else {
            pack.append(source, offset, length);
        }
    }

    /** Merges adjacent nodes around {@code center} where two fit into one. */
    private void mergeAround(ListNode center) {
        ListNode previous = center.previous;
        if (previous != null && previous.previous != null) {
            merge(previous.previous, previous);
        }
        ListNode next = center.next;
        if (next != null && next.next != null) {
            merge(next, next.next);
        }
        ListNode target = center;
        ListNode before = center.previous;
        if (before != null && merge(before, center)) {
            target = before;
        }
        if (target.next != null) {
            merge(target, target.next);
        }
    }

    private boolean merge(ListNode first, ListNode second) {
        long bytes = (long) first.lengthBytes() + second.lengthBytes() - PACK_OVERHEAD_BYTES;
        if (ListNodeLimit.isExceeded(nodeLimit, bytes, (long) first.count() + second.count())) {
            return false;
        }
        int before = first.storedBytes();
        first.appendAll(second);
        storedBytes += first.storedBytes() - before;
        recount(first);
        unlink(second);
        return true;
    }

    private int removeAt(ListNode node, int position, int count) {
        Listpack pack = writable(node);
        int before = pack.count();
        int bytesBefore = pack.lengthBytes();
        int next = pack.delete(position, count);
        storedBytes += pack.lengthBytes() - bytesBefore;
        recount(node);
        size -= before - pack.count();
        if (pack.isEmpty() && nodeCount > 1) {
            unlink(node);
        }
        return next;
    }

    private void insertNode(ListNode neighbour, ListNode node, boolean after) {
        ListNode left = after ? neighbour : neighbour.previous;
        ListNode right = after ? neighbour.next : neighbour;
        node.previous = left;
        node.next = right;
        if (left == null) {
            head = node;
        } else {
            left.next = node;
        }
        if (right == null) {
            tail = node;
        } else {
            right.previous = node;
        }
        nodeCount++;
        recount(node);
        storedBytes += node.storedBytes();
        if (nodeCount > 2 * UNCOMPRESSED_NODES && (left == null || right == null)) {
            compressInterior(node);
        }
    }

    /** Compresses the node that became interior when {@code end} was added. */
    private void compressInterior(ListNode end) {
        ListNode node = end;
        for (int i = 0; i < UNCOMPRESSED_NODES && node != null; i++) {
            node = end == tail ? node.previous : node.next;
        }
        if (node != null) {
            compress(node);
        }
    }

    private void unlink(ListNode node) {
        ListNode left = node.previous;
        ListNode right = node.next;
        if (left != null) {
            left.next = right;
        } else if (right != null) {
            head = right;
        }
        if (right != null) {
            right.previous = left;
        } else if (left != null) {
            tail = left;
        }
        nodeCount--;
        storedBytes -= node.storedBytes();
        redisPackBytes -= node.redisBytes;
    }
}
