package io.clusterjar.engine.store;

import java.util.Arrays;

/**
 * Computes the size of the radix tree ({@code rax}) that Redis would build for stream nodes, groups or pending entries.
 */
final class RadixTreeSize {
    private RadixTreeSize() {}

    /**
     * Returns the node count: one per unbranched run of bytes, branch and leaf, or 1 for an empty tree.
     *
     * @param keys sorted keys of equal length, of which the first {@code count} are used
     */
    static long nodes(byte[][] keys, int count) {
        return count == 0 ? 1 : nodes(keys, 0, count, 0);
    }

    private static long nodes(byte[][] keys, int from, int to, int depth) {
        if (to - from == 1) {
            return depth == keys[from].length ? 1 : 2;
        }
        int branch = Arrays.mismatch(keys[from], keys[to - 1]);
        long nodes = branch > depth ? 2 : 1;
        int begin = from;
        for (int i = from + 1; i <= to; i++) {
            if (i == to || keys[i][branch] != keys[begin][branch]) {
                nodes += nodes(keys, begin, i, branch + 1);
                begin = i;
            }
        }
        return nodes;
    }
}
