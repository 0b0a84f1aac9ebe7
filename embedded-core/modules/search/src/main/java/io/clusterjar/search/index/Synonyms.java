package io.clusterjar.search.index;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The synonym groups of one index. Terms are lower-case byte strings. Owned by the node's thread. */
public final class Synonyms {
    private final SortedMap<String, List<String>> groupsByTerm = new TreeMap<>();

    /** Each term once for each of its groups, in the order of joining. */
    private final List<String> additions = new ArrayList<>();

    /** Adds lower-case terms to a group. */
    public void add(String group, List<String> terms) {
        for (String term : terms) {
            List<String> groups = groupsByTerm.computeIfAbsent(term, _ -> new ArrayList<>());
            if (!groups.contains(group)) {
                additions.add(term);
                groups.add(group);
            }
        }
    }

    int additionCount() {
        return additions.size();
    }

    /** Returns the terms that have joined a group since {@link #additionCount} had a value. */
    List<String> additionsSince(int count) {
        return List.copyOf(additions.subList(count, additions.size()));
    }

    /** Returns the IDs of a term's groups, in the order in which it joined them. */
    public List<String> groupsOf(String term) {
        return groupsByTerm.getOrDefault(term, List.of());
    }

    /** Returns the groups of every term. */
    public SortedMap<String, List<String>> entries() {
        return Collections.unmodifiableSortedMap(groupsByTerm);
    }
}
