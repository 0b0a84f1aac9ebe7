package io.clusterjar.internal.launch;

import java.util.ArrayList;
import java.util.List;

/** The current and the initial nodes of a deployment. Changed at safepoints and readable from any thread. */
final class NodeRoster {
    private final List<ManagedNode> initial = new ArrayList<>();
    private volatile List<ManagedNode> present = List.of();
    /** The next unused index. Indexes, and thus names, are never reused. */
    private int nextIndex;

    /** Returns the current nodes in the order in which they were added. */
    List<ManagedNode> present() {
        return present;
    }

    /** Returns the current nodes and the removed initial nodes, which a reset restores. */
    List<ManagedNode> includingRemoved() {
        List<ManagedNode> all = new ArrayList<>(present);
        for (ManagedNode node : initial) {
            if (!present.contains(node)) {
                all.add(node);
            }
        }
        return all;
    }

    void addInitial(ManagedNode node) {
        initial.add(node);
        add(node);
    }

    void add(ManagedNode node) {
        List<ManagedNode> all = new ArrayList<>(present);
        all.add(node);
        present = List.copyOf(all);
        nextIndex = Math.max(nextIndex, node.index() + 1);
    }

    void remove(ManagedNode node) {
        present = present.stream().filter(other -> other != node).toList();
    }

    boolean isInitial(ManagedNode node) {
        return initial.contains(node);
    }

    boolean contains(ManagedNode node) {
        return present.contains(node);
    }

    int nextIndex() {
        return nextIndex;
    }

    /** Restores the initial membership and returns the nodes that were added later. */
    List<ManagedNode> reset() {
        List<ManagedNode> added =
                present.stream().filter(node -> !initial.contains(node)).toList();
        present = List.copyOf(initial);
        return added;
    }

    boolean isUnchanged() {
        return present.equals(initial);
    }
}
