package io.clusterjar.runtime;

import io.clusterjar.engine.util.Fifo;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The timers of one loop, ordered by deadline and then by sequence. Entries store their index, so cancelling is O(log
 * n). The heap is 4-ary because a move costs more than a comparison. A timer wheel would be cheaper, but needs ticks
 * and loses the order within one.
 *
 * <p>Most timers are ticks of the nodes' crons. They have the same period, so they are added in the order of their
 * deadlines, and wait in a FIFO queue beside the heap. A tick thus costs the same for any number of nodes.
 */
final class TimerHeap {
    static final long NONE = Long.MAX_VALUE;

    private static final int INITIAL_CAPACITY = 64;
    private static final int CHILDREN = 4;

    /** The period of the crons. A later timer in the queue would force all ticks until its deadline into the heap. */
    private static final long MAX_TICK_NS = 100_000_000;

    /** Heartbeat timers in ascending order. */
    private final Fifo<ScheduledTask> ticks = new Fifo<>();

    private ScheduledTask[] heap = new ScheduledTask[INITIAL_CAPACITY];
    private int size;
    private long sequence;

    ScheduledTask add(ScheduledTask timer) {
        timer.sequence = sequence++;
        push(timer);
        return timer;
    }

    /** Adds a timer with {@link SkipPolicy#POSTPONE}. Faster than {@link #add} for a tick, which is rarely cancelled. */
    ScheduledTask addHeartbeat(ScheduledTask timer, long nowNs) {
        if (timer.atNs - nowNs > MAX_TICK_NS || !ticks.isEmpty() && timer.atNs < ticks.get(ticks.size() - 1).atNs) {
            return add(timer);
        }
        ticks.add(timer);
        timer.sequence = sequence++;
        timer.index = ScheduledTask.IN_TICKS;
        return timer;
    }

    /** Returns the earliest deadline, or {@link #NONE}. */
    long nextNs() {
        ScheduledTask first = first();
        return first == null ? NONE : first.atNs;
    }

    private @Nullable ScheduledTask first() {
        ScheduledTask tick = ticks.peek();
        return size > 0 && (tick == null || heap[0].isBefore(tick)) ? heap[0] : tick;
    }

    /**
     * Removes and returns the first timer if it is due and was added before {@code sequenceLimit}; otherwise returns
     * null.
     */
    @Nullable
    ScheduledTask pollDue(long nowNs, long sequenceLimit) {
        ScheduledTask first = first();
        if (first == null || first.atNs > nowNs || first.sequence >= sequenceLimit) {
            return null;
        }
        remove(first);
        return first;
    }

    /** Returns the sequence number of the next timer to be added. */
    long sequence() {
        return sequence;
    }

    int size() {
        return size + ticks.size();
    }

    void remove(ScheduledTask timer) {
        int index = timer.index;
        if (index == ScheduledTask.NOT_QUEUED) {
            return;
        }
        timer.index = ScheduledTask.NOT_QUEUED;
        if (index != ScheduledTask.IN_TICKS) {
            removeFromHeap(index);
        } else if (ticks.peek() == timer) {
            ticks.remove();
        } else {
            dropRemovedTicks();
        }
    }

    /** Drops the ticks that are marked as not queued, by rotating the queue once. Allocates nothing. */
    private void dropRemovedTicks() {
        for (int left = ticks.size(); left > 0; left--) {
            ScheduledTask tick = ticks.remove();
            if (tick.index == ScheduledTask.IN_TICKS) {
                ticks.add(tick);
            }
        }
    }

    private void removeFromHeap(int index) {
        size--;
        ScheduledTask last = heap[size];
        clear(size);
        if (index < size) {
            if (index > 0 && last.isBefore(heap[parent(index)])) {
                siftUp(last, index);
            } else {
                siftDown(last, index);
            }
        }
    }

    @SuppressWarnings("NullAway") // Slots past the size are never read.
    private void clear(int index) {
        heap[index] = null;
    }

    /** Removes all matching timers. Allocates nothing. */
    void removeIf(Predicate<ScheduledTask> predicate) {
        for (int i = 0; i < ticks.size(); i++) {
            if (predicate.test(ticks.get(i))) {
                ticks.get(i).index = ScheduledTask.NOT_QUEUED;
            }
        }
        dropRemovedTicks();
        int kept = 0;
        for (int i = 0; i < size; i++) {
            ScheduledTask timer = heap[i];
            if (predicate.test(timer)) {
                timer.index = ScheduledTask.NOT_QUEUED;
            } else {
                place(timer, kept++);
            }
        }
        for (int i = kept; i < size; i++) {
            clear(i);
        }
        size = kept;
        heapify();
    }

    private void heapify() {
        for (int i = size - 1; i >= 0; i--) {
            siftDown(heap[i], i);
        }
    }

    /** Returns the time that a skip must not reach, which is {@link Long#MIN_VALUE} if a timer prevents skipping. */
    long skipLimitNs() {
        long limitNs = NONE;
        for (int i = 0; i < size; i++) {
            if (heap[i].policy == SkipPolicy.PREVENT) {
                return Long.MIN_VALUE;
            } else if (heap[i].policy == SkipPolicy.END_BEFORE) {
                limitNs = Math.min(limitNs, heap[i].atNs);
            }
        }
        return limitNs;
    }

    /** Postpones the timers in heartbeat time after a skip. */
    void postponeHeartbeats(long durationNs) {
        for (ScheduledTask timer : snapshot()) {
            if (timer.policy == SkipPolicy.POSTPONE) {
                timer.postpone(durationNs);
            }
        }
        reorder();
    }

    /** Postpones the nodes' heartbeat timers after a stall. The network's time includes stalls. Allocates nothing. */
    void onStalled(long durationNs) {
        for (int i = 0; i < ticks.size(); i++) {
            ticks.get(i).onStalled(durationNs);
        }
        for (int i = 0; i < size; i++) {
            heap[i].onStalled(durationNs);
        }
        heapify();
    }

    /** Returns the timers in no particular order. Call {@link #reorder} after changing their deadlines. */
    List<ScheduledTask> snapshot() {
        List<ScheduledTask> all = new ArrayList<>(Arrays.asList(heap).subList(0, size));
        for (int i = 0; i < ticks.size(); i++) {
            all.add(ticks.get(i));
        }
        return all;
    }

    /** Restores the order after deadlines were changed, and moves the ticks to the heap. */
    void reorder() {
        List<ScheduledTask> all = snapshot();
        if (heap.length < all.size()) { // grow first, so that a failed allocation loses no timer
            heap = Arrays.copyOf(heap, all.size());
        }
        ticks.clear();
        size = 0;
        for (ScheduledTask timer : all) {
            push(timer);
        }
    }

    private void push(ScheduledTask timer) {
        if (size == heap.length) {
            heap = Arrays.copyOf(heap, size * 2);
        }
        siftUp(timer, size++);
    }

    private void place(ScheduledTask timer, int index) {
        heap[index] = timer;
        timer.index = index;
    }

    private static int parent(int index) {
        return (index - 1) / CHILDREN;
    }

    private void siftUp(ScheduledTask timer, int from) {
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

    private void siftDown(ScheduledTask timer, int from) {
        int index = from;
        while (true) {
            int first = CHILDREN * index + 1;
            int next = index;
            ScheduledTask earliest = timer;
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
