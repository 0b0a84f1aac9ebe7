package io.clusterjar.search.index;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The synonym groups of one index. Terms are lower-case byte strings. Owned by the node's thread. */
public final class Synonyms {
    private final SortedMap<String, List<String>> groupsByTerm = new TreeMap<>();

    /** Adds lower-case terms to a group. */
    public void add(String group, List<String> terms) {
        for (String term : terms) {
            List<String> groups = groupsByTerm.computeIfAbsent(term, key -> new ArrayList<>());
            if (!groups.contains(group)) {
                groups.add(group);
            }
        }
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
