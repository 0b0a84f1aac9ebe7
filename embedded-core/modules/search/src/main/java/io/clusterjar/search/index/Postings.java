package io.clusterjar.search.index;

import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * At most one entry per document, in the order of document IDs. IDs only grow, so entries are appended. A removal
 * leaves a gap, and the gaps are closed when they outnumber the entries.
 */
public final class Postings<E> implements PostingList<E>, Iterable<E> {
    private final @Nullable Map<?, ?> owner;
    private final @Nullable Object key;
    private int[] ids = new int[1];
    private @Nullable Object[] entries = new Object[1];
    private int end;
    private int size;

    Postings() {
        this(null, null);
    }

    private Postings(@Nullable Map<?, ?> owner, @Nullable Object key) {
        this.owner = owner;
        this.key = key;
    }

    /** Returns the list of a key in a map, adding one if necessary. The list leaves the map when it becomes empty. */
    static <K, E> Postings<E> in(Map<K, Postings<E>> map, K key) {
        return map.computeIfAbsent(key, _ -> new Postings<>(map, key));
    }

    @Override
    public int size() {
        return size;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    @Override
    public @Nullable E find(int id) {
        int at = search(id);
        return at < 0 ? null : entry(at);
    }

    /** Works like {@link Arrays#binarySearch}, but first tries the place that the ID has if no IDs are missing. */
    private int search(int id) {
        int guess = end == 0 ? -1 : id - ids[0];
        return guess >= 0 && guess < end && ids[guess] == id ? guess : Arrays.binarySearch(ids, 0, end, id);
    }

    @Override
    public int nextId(int id) {
        int found = search(id);
        for (int at = found < 0 ? -found - 1 : found; at < end; at++) {
            if (entries[at] != null) {
                return ids[at];
            }
        }
        return Integer.MAX_VALUE;
    }

    /** Appends an entry, and returns false if the document already has one. */
    boolean add(int id, E entry) {
        if (end > 0 && ids[end - 1] == id) {
            return false;
        }
        if (end == ids.length) {
            resize(end + end / 2 + 1);
        }
        ids[end] = id;
        entries[end++] = entry;
        size++;
        return true;
    }

    /** Removes the entry of a document, which must have one. */
    void remove(int id) {
        entries[search(id)] = null;
        size--;
        if (size == 0 && owner != null) {
            owner.remove(key);
        }
        if (end - size > size) {
            closeGaps();
        }
    }

    private void closeGaps() {
        int kept = 0;
        for (int at = 0; at < end; at++) {
            if (entries[at] != null) {
                ids[kept] = ids[at];
                entries[kept++] = entries[at];
            }
        }
        end = kept;
        resize(kept);
    }

    private void resize(int capacity) {
        int[] newIds = Arrays.copyOf(ids, capacity); // Allocate both arrays before replacing either.
        entries = Arrays.copyOf(entries, capacity);
        ids = newIds;
    }

    @SuppressWarnings("unchecked") // Only add() stores entries.
    private @Nullable E entry(int at) {
        return (E) entries[at];
    }

    /** Returns the entries in ID order. The index must not change during the iteration. */
    @Override
    public Iterator<E> iterator() {
        return new Iterator<>() {
            private int at;

            @Override
            public boolean hasNext() {
                while (at < end && entries[at] == null) {
                    at++;
                }
                return at < end;
            }

            @Override
            public E next() {
                E entry = hasNext() ? entry(at++) : null;
                if (entry == null) {
                    throw new NoSuchElementException();
                }
                return entry;
            }
        };
    }
}
