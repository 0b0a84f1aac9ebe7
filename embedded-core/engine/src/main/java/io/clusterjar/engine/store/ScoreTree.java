package io.clusterjar.engine.store;

import org.jspecify.annotations.Nullable;

/**
 * A counted B+ tree that orders the members of a large sorted set by score, then by bytes. It replaces Redis' skip
 * list. A leaf holds up to {@value #WIDTH} members in primitive arrays, and an inner node stores the size and last
 * member of each child. Lookups by order and by rank take logarithmic time, and dozens of members share one node.
 *
 * <p>Members are represented by their positions in {@link SortedSetTable}.
 */
final class ScoreTree {
    private static final int WIDTH = 64;
    /** A node with fewer entries is merged with a neighbour if both fit with capacity to spare. */
    private static final int MERGE_BELOW = WIDTH / 4;

    private static final int MAX_MERGED = WIDTH * 3 / 4;

    private static final int NODE_BYTES = 900;

    private final SortedSetTable members;
    private int nodes = 1;
    private Node root = new Node(false);

    ScoreTree(SortedSetTable members) {
        this.members = members;
    }

    long capacityBytes() {
        return (long) nodes * NODE_BYTES;
    }

    /** A leaf holds members. An inner node holds each child with its last member and size. */
    private static final class Node {
        final double[] scores = new double[WIDTH];
        final int[] members = new int[WIDTH];
        final @Nullable Node @Nullable [] children;
        final int @Nullable [] sizes;
        int count;

        Node(boolean hasChildren) {
            children = hasChildren ? new Node[WIDTH] : null;
            sizes = hasChildren ? new int[WIDTH] : null;
        }

        int size() {
            if (sizes == null) {
                return count;
            }
            int size = 0;
            for (int i = 0; i < count; i++) {
                size += sizes[i];
            }
            return size;
        }

        Node child(int at) {
            Node child = children == null ? null : children[at];
            if (child == null) {
                throw new IllegalStateException("no child " + at + " of " + count);
            }
            return child;
        }

        void set(int at, double score, int member) {
            scores[at] = score;
            members[at] = member;
        }

        /** Stores a child with its current last member and size. */
        void set(int at, Node child) {
            set(at, child.scores[child.count - 1], child.members[child.count - 1]);
            if (children != null && sizes != null) {
                children[at] = child;
                sizes[at] = child.size();
            }
        }

        /** Copies a range of entries within this node or to another. */
        void move(int from, Node target, int to, int moved) {
            System.arraycopy(scores, from, target.scores, to, moved);
            System.arraycopy(members, from, target.members, to, moved);
            if (children != null && sizes != null && target.children != null && target.sizes != null) {
                System.arraycopy(children, from, target.children, to, moved);
                System.arraycopy(sizes, from, target.sizes, to, moved);
            }
        }

        void openGap(int at) {
            move(at, this, at + 1, count - at);
            count++;
        }

        void removeAt(int at) {
            move(at + 1, this, at, count - at - 1);
            count--;
            if (children != null) {
                children[count] = null;
            }
        }
    }

    private boolean isBefore(Node node, int at, double score, int member) {
        double here = node.scores[at];
        return here < score
                || here == score && node.members[at] != member && members.compare(node.members[at], member) < 0;
    }

    /** Returns the index of the first entry that is not before the given member. */
    private int lowerBound(Node node, double score, int member) {
        int low = 0;
        int high = node.count;
        while (low < high) {
            int middle = low + high >>> 1;
            if (isBefore(node, middle, score, member)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Adds a member that is not in the tree. */
    void add(double score, int member) {
        Node right = add(root, score, member);
        if (right != null) {
            Node top = new Node(true);
            nodes++;
            top.count = 2;
            top.set(0, root);
            top.set(1, right);
            root = top;
        }
    }

    /** Adds a member to a subtree. Returns the new right sibling if {@code node} was split. */
    private @Nullable Node add(Node node, double score, int member) {
        int at = lowerBound(node, score, member);
        if (node.children == null) {
            return insert(node, at, score, member, null);
        }
        at = Math.min(at, node.count - 1);
        Node child = node.child(at);
        Node right = add(child, score, member);
        node.set(at, child);
        return right == null ? null : insert(node, at + 1, 0, 0, right);
    }

    private @Nullable Node insert(Node node, int at, double score, int member, @Nullable Node child) {
        Node right = node.count < WIDTH ? null : split(node, at);
        Node target = node;
        int index = at;
        if (right != null && at >= node.count && node.count > 0) {
            target = right;
            index = at - node.count;
        }
        target.openGap(index);
        if (child == null) {
            target.set(index, score, member);
        } else {
            target.set(index, child);
        }
        return right;
    }

    /**
     * Splits a full node in the middle. For an insertion at either end it splits there, so that one node stays full.
     */
    private Node split(Node node, int at) {
        int keep = at == 0 ? 0 : at == WIDTH ? WIDTH : WIDTH / 2;
        Node right = new Node(node.children != null);
        nodes++;
        node.move(keep, right, 0, WIDTH - keep);
        right.count = WIDTH - keep;
        while (node.count > keep) {
            node.removeAt(node.count - 1);
        }
        return right;
    }

    void remove(double score, int member) {
        remove(root, score, member);
        while (root.children != null && root.count == 1) {
            root = root.child(0);
            nodes--;
        }
        if (root.count == 0 && root.children != null) {
            root = new Node(false);
        }
    }

    private void remove(Node node, double score, int member) {
        int at = lowerBound(node, score, member);
        if (at == node.count) {
            throw new IllegalArgumentException("no such member");
        }
        if (node.children == null) {
            node.removeAt(at);
            return;
        }
        Node child = node.child(at);
        remove(child, score, member);
        if (child.count == 0) {
            node.removeAt(at);
            nodes--;
            return;
        }
        node.set(at, child);
        if (child.count < MERGE_BELOW && node.count > 1) {
            merge(node, Math.max(0, at - 1));
        }
    }

    private void merge(Node node, int at) {
        Node left = node.child(at);
        Node right = node.child(at + 1);
        if (left.count + right.count <= MAX_MERGED) {
            right.move(0, left, left.count, right.count);
            left.count += right.count;
            node.removeAt(at + 1);
            nodes--;
            node.set(at, left);
        }
    }

    /** Updates a score in place if the member certainly keeps its rank. Returns true if it did. */
    boolean updateInPlace(double old, int member, double score) {
        Node node = root;
        int at = lowerBound(node, old, member);
        while (node.children != null) {
            node = node.child(at);
            at = lowerBound(node, old, member);
        }
        boolean keepsRank = at > 0
                && at < node.count - 1 // the last entry is also stored in the parent
                && isBefore(node, at - 1, score, member)
                && !isBefore(node, at + 1, score, member);
        if (keepsRank) {
            node.scores[at] = score;
        }
        return keepsRank;
    }

    /** Updates the position of a member that has moved. Both positions must be readable. */
    void replace(double score, int from, int to) {
        Node node = root;
        while (true) {
            int at = lowerBound(node, score, from);
            if (node.members[at] == from) {
                node.members[at] = to;
            }
            if (node.children == null) {
                return;
            }
            node = node.child(at);
        }
    }

    /** A monotonic predicate: true for all members below some bound, and false for the rest. */
    @FunctionalInterface
    interface Below {
        boolean test(double score, int member);
    }

    /** Returns the number of members below a bound. */
    int count(Below below) {
        Node node = root;
        int count = 0;
        while (true) {
            int low = 0;
            int high = node.count;
            while (low < high) {
                int middle = low + high >>> 1;
                if (below.test(node.scores[middle], node.members[middle])) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            if (node.sizes == null) {
                return count + low;
            }
            for (int i = 0; i < low; i++) {
                count += node.sizes[i];
            }
            if (low == node.count) {
                return count;
            }
            node = node.child(low);
        }
    }

    /** Returns the number of members before this one. */
    int rank(double score, int member) {
        return count((here, other) ->
                here < score || here == score && other != member && members.compare(other, member) < 0);
    }

    /** Receives members, and returns false to stop. */
    @FunctionalInterface
    interface Visitor {
        boolean visit(int member, double score);
    }

    /**
     * Visits up to {@code count} members, starting at {@code rank}. A visitor that modifies the tree must return false.
     */
    void forRange(int rank, long count, boolean reverse, Visitor visitor) {
        int size = root.size();
        int at = rank;
        long left = count;
        while (left > 0 && at >= 0 && at < size) {
            Node node = root;
            int index = at;
            while (node.sizes != null) {
                int child = 0;
                while (index >= node.sizes[child]) {
                    index -= node.sizes[child++];
                }
                node = node.child(child);
            }
            int end = reverse ? -1 : node.count;
            int step = reverse ? -1 : 1;
            for (; index != end && left > 0; index += step, at += step, left--) {
                if (!visitor.visit(node.members[index], node.scores[index])) {
                    return;
                }
            }
        }
    }
}
