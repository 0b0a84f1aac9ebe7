package io.clusterjar.launch;

import java.util.ArrayList;
import java.util.List;

/** The current and the initial nodes of a deployment. Changed at safepoints and readable from any thread. */
final class Roster {
    private final List<Member> first = new ArrayList<>();
    private volatile List<Member> present = List.of();
    /** The next unused index. Indexes, and thus names, are never reused. */
    private int named;

    /** Returns the current nodes in the order in which they were added. */
    List<Member> present() {
        return present;
    }

    /** Returns the current nodes and the removed initial nodes, which a reset restores. */
    List<Member> everybody() {
        List<Member> all = new ArrayList<>(present);
        first.stream().filter(member -> !present.contains(member)).forEach(all::add);
        return all;
    }

    void addFirst(Member member) {
        first.add(member);
        add(member);
    }

    void add(Member member) {
        List<Member> all = new ArrayList<>(present);
        all.add(member);
        present = List.copyOf(all);
        named = Math.max(named, member.index() + 1);
    }

    void remove(Member member) {
        present = present.stream().filter(other -> other != member).toList();
    }

    boolean isFirst(Member member) {
        return first.contains(member);
    }

    boolean has(Member member) {
        return present.contains(member);
    }

    int nextIndex() {
        return named;
    }

    /** Restores the initial membership and returns the nodes that were added later. */
    List<Member> beginAnew() {
        List<Member> late =
                present.stream().filter(member -> !first.contains(member)).toList();
        present = List.copyOf(first);
        return late;
    }

    boolean isAsAtFirst() {
        return present.equals(first);
    }
}
