package io.clusterjar.search.index;

import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A node's word lists for spell checking. They are not keys, and an empty one does not exist. */
public final class Dictionaries {
    private final SortedMap<String, SortedSet<String>> wordsByName = new TreeMap<>();

    /** Returns true if the word is new. */
    public boolean add(String name, String word) {
        return !word.isEmpty()
                && wordsByName.computeIfAbsent(name, _ -> new TreeSet<>()).add(word);
    }

    /** Returns true if the word existed. */
    public boolean remove(String name, String word) {
        SortedSet<String> words = wordsByName.get(name);
        if (words == null || !words.remove(word)) {
            return false;
        }
        if (words.isEmpty()) {
            wordsByName.remove(name);
        }
        return true;
    }

    public SortedSet<String> words(String name) {
        return wordsByName.getOrDefault(name, Collections.emptySortedSet());
    }

    public SortedMap<String, SortedSet<String>> entries() {
        return Collections.unmodifiableSortedMap(wordsByName);
    }

    public void clear() {
        wordsByName.clear();
    }
}
