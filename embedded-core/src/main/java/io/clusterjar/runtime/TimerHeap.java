package io.clusterjar.runtime;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one loop, ordered by deadline and then by sequence. Entries store their index, so cancelling is O(log
 * n). The heap is 4-ary because a move costs more than a comparison. A timer wheel would be cheaper, but needs ticks
 * and loses the order within one.
 */
final class TimerHeap {
    static final long NONE = Long.MAX_VALUE;

    private static final int FIRST_CAPACITY = 64;
    private static final int CHILDREN = 4;

    private Scheduled[] heap = new Scheduled[FIRST_CAPACITY];
    private int size;
    private long sequence;

    Scheduled add(Scheduled timer) {
        timer.sequence = sequence++;
        push(timer);
        return timer;
    }

    /** Returns the earliest deadline, or {@link #NONE}. */
    long nextNs() {
        return size == 0 ? NONE : heap[0].atNs;
    }

    /**
     * Removes and returns the first timer if it is due and was added before {@code sequenceLimit}; otherwise returns
     * null.
     */
    @Nullable
    Scheduled pollDue(long nowNs, long sequenceLimit) {
        if (size == 0 || heap[0].atNs > nowNs || heap[0].sequence >= sequenceLimit) {
            return null;
        }
        Scheduled first = heap[0];
        remove(first);
        return first;
    }

    /** Returns the sequence number of the next timer to be added. */
    long sequence() {
        return sequence;
    }

    int size() {
        return size;
    }

    void remove(Scheduled timer) {
        int index = timer.index;
        if (index == Scheduled.NOT_QUEUED) {
            return;
        }
        timer.index = Scheduled.NOT_QUEUED;
        size--;
        Scheduled last = heap[size];
        clear(size);
        if (index < size) {
            if (index > 0 && last.isBefore(heap[parent(index)])) {
                rise(last, index);
            } else {
                sink(last, index);
            }
        }
    }

    @SuppressWarnings("NullAway") // Slots past the size are never read.
    private void clear(int index) {
        heap[index] = null;
    }

    /** Removes all matching timers. Allocates nothing. */
    void removeIf(Predicate<Scheduled> predicate) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            Scheduled timer = heap[i];
            if (predicate.test(timer)) {
                timer.index = Scheduled.NOT_QUEUED;
            } else {
                place(timer, kept++);
            }
        }
        for (int i = kept; i < size; i++) {
            clear(i);
        }
        size = kept;
        for (int i = size - 1; i >= 0; i--) {
            sink(heap[i], i);
        }
    }

    /** Returns the timers in no particular order. Call {@link #reorder} after changing their deadlines. */
    List<Scheduled> snapshot() {
        return new ArrayList<>(Arrays.asList(heap).subList(0, size));
    }

    /** Restores the order after deadlines were changed. */
    void reorder() {
        List<Scheduled> all = snapshot();
        size = 0;
        all.forEach(this::push);
    }

    private void push(Scheduled timer) {
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, size * 2);
        }
        rise(timer, size++);
    }

    private void place(Scheduled timer, int index) {
        heap[index] = timer;
        timer.index = index;
    }

    private static int parent(int index) {
        return (index - 1) / CHILDREN;
    }

    private void rise(Scheduled timer, int from) {
        int index = from;
        while (index > 0) {
            int parent = parent(index);
            if (!timer.isBefore(heap[parent])) {
                break;
            }
            place(heap[parent], index);
            index = parent;
        }
        place(timer, index);
    }

    private void sink(Scheduled timer, int from) {
        int index = from;
        while (true) {
            int first = CHILDREN * index + 1;
            int next = index;
            Scheduled earliest = timer;
            for (int child = first; child < size && child < first + CHILDREN; child++) {
                if (heap[child].isBefore(earliest)) {
                    earliest = heap[child];
                    next = child;
                }
            }
            if (next == index) {
                break;
            }
            place(earliest, index);
            index = next;
        }
        place(timer, index);
    }
}
