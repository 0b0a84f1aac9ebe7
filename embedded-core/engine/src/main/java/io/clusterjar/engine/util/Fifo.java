package io.clusterjar.engine.util;

import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue that survives a failed allocation. Not thread-safe.
 *
 * <p>{@link java.util.ArrayDeque} grows after inserting, so an {@link OutOfMemoryError} makes it appear empty and loses
 * its elements. This queue grows first, so a failed insertion changes nothing.
 */
public class Fifo<T> {
    /** Capacities are powers of two, so that indexes can be masked. */
    private static final int INITIAL_CAPACITY = 16;

    private @Nullable Object[] items = new Object[INITIAL_CAPACITY];
    private int first;
    private int size;

    public final boolean isEmpty() {
        return size == 0;
    }

    public final int size() {
        return size;
    }

    /** Appends an element. The queue is unchanged if this throws {@link OutOfMemoryError}. */
    public final void add(T item) {
        if (size == items.length) {
            grow();
        }
        items[arrayIndex(size)] = item;
        size++;
    }

    private int arrayIndex(int index) {
        return (first + index) & (items.length - 1);
    }

    private void grow() {
        @Nullable Object[] larger = allocate(items.length * 2);
        int head = items.length - first;
        System.arraycopy(items, first, larger, 0, head);
        System.arraycopy(items, 0, larger, head, first);
        items = larger;
        first = 0;
    }

    /** Allocates the backing array. Tests override this to simulate memory exhaustion. */
    protected @Nullable Object[] allocate(int count) {
        return new Object[count];
    }

    /** Returns the element at {@code index}, counted from the head. */
    @SuppressWarnings("unchecked") // only add() stores elements
    public final T get(int index) {
        if (index < 0 || index >= size) {
            throw new NoSuchElementException("index=" + index + " is out of range for size=" + size);
        }
        return (T) items[arrayIndex(index)];
    }

    /** Returns the head without removing it, or null if the queue is empty. */
    public final @Nullable T peek() {
        return size == 0 ? null : get(0);
    }

    /** Removes and returns the head, or returns null if the queue is empty. */
    public final @Nullable T poll() {
        return size == 0 ? null : remove();
    }

    public final T remove() {
        T item = get(0);
        items[first] = null;
        first = arrayIndex(1);
        size--;
        return item;
    }

    public final T removeLast() {
        T item = get(size - 1);
        size--;
        items[arrayIndex(size)] = null;
        return item;
    }

    /** Removes all elements without allocating. */
    public final void clear() {
        while (size > 0) {
            removeLast();
        }
    }
}
