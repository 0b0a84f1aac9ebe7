package io.clusterjar.runtime.virtualnet;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * A fault that holds, drops or duplicates matching cluster bus packets. Other packets overtake held ones. It acts on
 * complete packets only, so the stream stays parseable.
 */
public final class MessageFilter extends RegisteredFault {
    /** The action for matching packets. */
    public enum Action {
        HOLD,
        DROP,
        DUPLICATE
    }

    private final VirtualNetwork network;
    private final Predicate<BusMessage> predicate;
    private final Action action;
    private final Queue<Segment> held = new ConcurrentLinkedQueue<>();
    private final AtomicLong matched = new AtomicLong();
    /** Position in the network's filter order, or 0 before activation. */
    private int order;

    MessageFilter(
            VirtualNetwork network, Links links, Predicate<BusMessage> predicate, Action action, String description) {
        super(links, description);
        this.network = network;
        this.predicate = predicate;
        this.action = action;
    }

    /** Activates the filter. Called at a safepoint. */
    void activate(int position) {
        order = position;
    }

    /** Returns true if packets pass {@code other} before this filter. */
    boolean isAfter(MessageFilter other) {
        return order > other.order;
    }

    public long matched() {
        return matched.get();
    }

    public int held() {
        return held.size();
    }

    /** Delivers the held packets. The filter stays active. */
    public void release() {
        network.atSafepoint(this::releaseHeld);
    }

    /** Discards the held packets. The filter stays active. */
    public void drop() {
        network.atSafepoint(this::discardHeld);
    }

    /** Delivers the held packets and removes the filter. */
    @Override
    public void close() {
        network.remove(this);
    }

    /** Discards the held packets. */
    @Override
    void abandon() {
        super.abandon();
        discardHeld();
    }

    private void discardHeld() {
        for (Segment segment = held.poll(); segment != null; segment = held.poll()) {
            segment.pipe.creditSender(segment.lengthBytes);
        }
    }

    /** Returns true if this filter would hold or drop the packet. */
    boolean stops(BusMessage message) {
        return action != Action.DUPLICATE && predicate.test(message);
    }

    boolean holdsPackets() {
        return action == Action.HOLD;
    }

    @Override
    void onHealed() {
        super.onHealed();
        releaseHeld();
    }

    private void releaseHeld() {
        Queue<Segment> released = new ArrayDeque<>(held);
        held.clear();
        for (Segment segment : released) {
            segment.pipe.loop().submit(segment.pipe.loop(), () -> segment.pipe.resumeFiltering(segment, this));
        }
    }

    /** Applies the filter to one complete packet and returns the number of copies to forward now: 0, 1 or 2. */
    int apply(Segment segment) {
        if (!predicate.test(new BusMessage(segment.bytes))) {
            return 1;
        }
        matched.incrementAndGet();
        switch (action) {
            case HOLD:
                held.add(segment);
                return 0;
            case DROP:
                return 0;
            default:
                return 2;
        }
    }
}
