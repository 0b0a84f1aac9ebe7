package io.clusterjar.base;

import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * First in, first out, on one thread. An {@link java.util.ArrayDeque} adds before it makes room, and takes itself for
 * empty when there is no memory for that: all that was queued is lost. This makes room first, so an addition that fails
 * changes nothing, and whoever wanted it hears the error.
 */
public class Fifo<T> {
    /** A power of two, as all sizes: a place is found by masking. */
    private static final int FIRST_ROOM = 16;

    private @Nullable Object[] items = new Object[FIRST_ROOM];
    private int first;
    private int size;

    /** Whether there is nothing in it. */
    public final boolean isEmpty() {
        return size == 0;
    }

    /** How many are in it. */
    public final int size() {
        return size;
    }

    /** Adds it at the end; when there is no memory for it, this throws, and all is as it was. */
    public final void add(T item) {
        if (size == items.length) {
            grow();
        }
        items[place(size)] = item;
        size++;
    }

    private int place(int index) {
        return (first + index) & (items.length - 1);
    }

    private void grow() {
        @Nullable Object[] larger = room(items.length * 2);
        int head = items.length - first;
        System.arraycopy(items, first, larger, 0, head);
        System.arraycopy(items, 0, larger, head, first);
        items = larger;
        first = 0;
    }

    /** Room for so many; tests have none. */
    protected @Nullable Object[] room(int count) {
        return new Object[count];
    }

    /** The one that is {@code index} behind the first. */
    @SuppressWarnings("unchecked") // only add() puts something here
    public final T get(int index) {
        if (index < 0 || index >= size) {
            throw new NoSuchElementException("index=" + index + " is out of range for size=" + size);
        }
        return (T) items[place(index)];
    }

    /** The first, which stays; null when there is none. */
    public final @Nullable T peek() {
        return size == 0 ? null : get(0);
    }

    /** Takes the first; null when there is none. */
    public final @Nullable T poll() {
        return size == 0 ? null : remove();
    }

    /** Takes the first. */
    public final T remove() {
        T item = get(0);
        items[first] = null;
        first = place(1);
        size--;
        return item;
    }

    /** Takes the last. */
    public final T removeLast() {
        T item = get(size - 1);
        size--;
        items[place(size)] = null;
        return item;
    }

    /** Takes all. Needs no memory. */
    public final void clear() {
        while (size > 0) {
            removeLast();
        }
    }
}
