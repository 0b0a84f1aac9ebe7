package io.clusterjar.net.virtual;

import io.clusterjar.base.Fifo;
import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.LinkCut;
import io.clusterjar.net.StreamPlane;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One direction of one stream, owned by the receiver's loop. On a healthy link it costs a null check. On a faulty link
 * it queues segments in order until they are due and the link is not cut.
 */
public final class Pipe extends LinkWatcher {
    /** TCP's initial retransmission timeout in cluster time, and thus the delay after a single loss. */
    public static final long RETRANSMISSION_MS = 200;

    /** Bytes in flight that the sender does not count as queued. Models the kernel buffers of both ends. */
    public static final long WINDOW_BYTES = 128 * 1024;

    static final long RETRANSMISSION_NS = RETRANSMISSION_MS * 1_000_000;

    private static final Logger LOG = LazyLogger.of(Pipe.class);
    private static final MessageFilter[] NO_FILTERS = {};

    private final LinkId link;
    private final Lane lane;
    private final Sink sink;
    private final TcpTimes times;
    private final @Nullable NetworkObserver observer;
    /** True if delivered traffic is reported to the observer, which applies to bus links only. */
    private final boolean told;

    /** Allocated on demand, because there may be millions of pipes. */
    private @Nullable Fifo<Segment> waiting;

    private @Nullable Conditions conditions;
    private @Nullable LinkCut lastCut;
    private Lane.@Nullable Deadline deadline;
    private long lastDueNs = Long.MIN_VALUE;
    /** Time of the next retransmission after a black hole. No queued segment is delivered earlier. */
    private long sentAgainNs = Long.MIN_VALUE;

    private long queuedBytes;
    private boolean senderVanished;

    /** The receiving end of a pipe. Called on the pipe's loop. */
    public interface Sink {
        void arrive(Pipe pipe, byte[] bytes, int lengthBytes);

        /** Called at a safepoint when the link's conditions change. */
        default void linkChanged() {}

        /** Called at a safepoint or on the loop when a fault resets the stream. */
        void resetByFault();
    }

    /** The sink of a virtual stream, which also receives control segments. */
    interface SegmentSink extends Sink {
        @Override
        default void arrive(Pipe pipe, byte[] bytes, int lengthBytes) {
            throw new IllegalStateException("The link accepts only segments: " + pipe.link());
        }

        void arrive(Segment segment);

        void handle(Segment segment);

        /**
         * Called when a black hole blocks a segment sent at {@code sentNs}, so that the sender gets no acknowledgement.
         */
        void heldBack(long sentNs);

        /** Credits the sender with bytes that were handled or dropped. Negative for bytes added by duplication. */
        void taken(int lengthBytes);
    }

    Pipe(
            LinkId link,
            Lane lane,
            Sink sink,
            TcpTimes times,
            @Nullable Conditions conditions,
            @Nullable NetworkObserver observer) {
        this.times = times;
        this.observer = observer;
        this.told = observer != null && link.plane() == StreamPlane.BUS;
        this.link = link;
        this.lane = lane;
        this.sink = sink;
        this.conditions = conditions;
    }

    @Override
    public LinkId link() {
        return link;
    }

    Lane lane() {
        return lane;
    }

    TcpTimes times() {
        return times;
    }

    /** Returns true if data may bypass the pipe, because the link is healthy and nothing is queued. */
    public boolean isClear() {
        return conditions == null && isIdle();
    }

    /** Returns true if the link is cut until its conditions change. */
    public boolean isCut() {
        return conditions != null && conditions.isCutForGood(lane.nowNs());
    }

    /** Returns true if the link is cut in {@code RESET} mode. */
    public boolean isReset() {
        return conditions != null && conditions.cut(lane.nowNs()) == LinkCut.RESET;
    }

    private boolean isIdle() {
        return waiting == null || waiting.isEmpty();
    }

    private Fifo<Segment> queue() {
        if (waiting == null) {
            waiting = new Fifo<>();
        }
        return waiting;
    }

    boolean isFaulty() {
        return conditions != null;
    }

    /** Returns true if the link is black-holed until its conditions change. */
    public boolean isSilent() {
        Conditions current = conditions;
        if (current == null) {
            return false;
        }
        long nowNs = lane.nowNs();
        return current.cut(nowNs) == LinkCut.BLACKHOLE && current.cutEndsNs(nowNs) == Rule.NEVER;
    }

    public long queuedBytes() {
        return queuedBytes;
    }

    /** Reports data that bypasses a clear pipe to the observer, if this is a bus link. */
    public void goPast(byte[] bytes, int offset, int lengthBytes) {
        if (told) {
            byte[] packets = offset == 0 ? bytes : Arrays.copyOfRange(bytes, offset, offset + lengthBytes);
            tell(packets, lengthBytes, lane.nowNs());
        }
    }

    /** Sends a copy of the bytes. */
    public void enter(byte[] bytes, int offset, int lengthBytes) {
        Segment segment;
        try {
            segment = new Segment(
                    this, Segment.Kind.DATA, Arrays.copyOfRange(bytes, offset, offset + lengthBytes), lengthBytes);
        } catch (OutOfMemoryError e) {
            starved(e);
            return;
        }
        enter(segment);
    }

    /** Sends the end of the stream, which reaches the sink with length -1. */
    public void enterEnd() {
        enter(new Segment(this, Segment.Kind.FIN));
    }

    void enter(Segment segment) {
        try {
            Conditions current = conditions;
            if (current != null && current.hasFilters() && segment.kind == Segment.Kind.DATA) {
                enterPacketwise(segment, current);
            } else {
                enterPastFilters(segment);
            }
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    /** Passes a packet released by {@code holder} to the remaining filters. */
    void goOn(Segment packet, MessageFilter holder) {
        try {
            filter(packet, holder, conditions);
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    private void enterPastFilters(Segment segment) {
        if (conditions == null && isIdle()) {
            if (told) {
                tell(segment, lane.nowNs());
            }
            pass(segment);
        } else {
            detain(segment);
        }
    }

    /** Resets the stream, because dropping data would leave a gap in it. */
    private void starved(OutOfMemoryError error) {
        lane.awaitMemory();
        reset();
        Warnings.log(LOG, Level.WARNING, "", link, ": out of memory for data in transit; reset the connection", error);
    }

    /** Queues a segment on a faulty link or behind earlier segments. */
    private void detain(Segment segment) {
        long nowNs = lane.nowNs();
        if (observer != null && conditions != null) {
            tellStopped(conditions.cutBy(nowNs), segment);
        }
        if (conditions != null && conditions.cut(nowNs) == LinkCut.RESET) {
            sink.resetByFault();
            return;
        }
        boolean last = senderVanished || segment.kind == Segment.Kind.RST;
        if (last && conditions != null && conditions.cut(nowNs) == LinkCut.BLACKHOLE) {
            clear(); // a reset is sent only once, and the lost data is never retransmitted
            return;
        }
        segment.enter(nowNs, conditions);
        segment.dueNs = Math.max(segment.dueAloneNs(conditions), lastDueNs);
        lastDueNs = segment.dueNs;
        queue().add(segment);
        queuedBytes += segment.lengthBytes;
        if (queue().size() == 1 || segment.kind == Segment.Kind.FIN) {
            pump();
        }
    }

    private void enterPacketwise(Segment segment, Conditions current) {
        int offset = 0;
        while (offset < segment.lengthBytes) {
            int length = BusMessage.lengthAt(segment.bytes, offset, segment.lengthBytes);
            int end = length < 0 ? segment.lengthBytes : offset + length;
            byte[] packet = Arrays.copyOfRange(segment.bytes, offset, end);
            Segment part = new Segment(this, Segment.Kind.DATA, packet, packet.length);
            filter(part, null, length < 0 ? null : current);
            offset = end;
        }
    }

    /** Applies the filters after {@code last} in order, and sends the resulting copies. */
    private void filter(Segment packet, @Nullable MessageFilter last, @Nullable Conditions current) {
        for (MessageFilter filter : current == null ? NO_FILTERS : current.filters()) {
            if (last != null && !filter.isBehind(last)) {
                continue;
            }
            int copies = filter.copies(packet);
            if (copies == 0) {
                tellStopped(filter, packet);
                if (!filter.keeps()) {
                    lost(packet.lengthBytes);
                }
                return;
            }
            if (copies > 1) {
                lost(-packet.lengthBytes);
                filter(packet.copy(), filter, current);
            }
        }
        enterPastFilters(packet);
    }

    /** Credits the sender with bytes that a filter dropped. Negative for bytes that it added. */
    void lost(int lengthBytes) {
        if (lengthBytes != 0 && sink instanceof SegmentSink) {
            ((SegmentSink) sink).taken(lengthBytes);
        }
    }

    private void onTime() {
        try {
            pump();
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    /** Delivers all segments that are due. */
    private void pump() {
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
        while (!isIdle()) {
            long nowNs = lane.nowNs();
            LinkCut cut = conditions == null ? null : conditions.cut(nowNs);
            if (cut != null && conditions != null) {
                lastCut = cut;
                long endsNs = conditions.cutEndsNs(nowNs);
                if (cut == LinkCut.BLACKHOLE && endsNs == Rule.NEVER) {
                    tellHeldBack();
                }
                wake(endsNs);
                return;
            }
            if (lastCut == LinkCut.BLACKHOLE) {
                stall(nowNs);
            }
            lastCut = null;
            Segment head = queue().get(0);
            if (head.dueNs > nowNs) {
                wake(head.dueNs);
                return;
            }
            queue().remove();
            queuedBytes -= head.lengthBytes;
            if (told) {
                tell(head, head.enteredNs);
            }
            pass(head);
        }
        lastCut = null;
    }

    private long nextAttemptNs(Segment head, long nowNs) {
        if (head.opens()) {
            return times.nextSynNs(head.enteredNs, nowNs);
        }
        return times.nextNs(head.enteredNs, nowNs, queue().get(queue().size() - 1).kind == Segment.Kind.FIN);
    }

    private void tellHeldBack() {
        if (sink instanceof SegmentSink) {
            ((SegmentSink) sink).heldBack(queue().get(0).enteredNs);
        }
    }

    private void tell(Segment segment, long enteredNs) {
        if (segment.kind == Segment.Kind.DATA) {
            tell(segment.bytes, segment.lengthBytes, enteredNs);
        }
    }

    private void tell(byte[] packets, int lengthBytes, long enteredNs) {
        if (observer != null && BusMessage.lengthAt(packets, 0, lengthBytes) > 0) { // otherwise the data is encrypted
            try {
                observer.onPackets(link, packets, lengthBytes, enteredNs);
            } catch (OutOfMemoryError e) { // an observer must not break the stream
                Warnings.log(LOG, Level.WARNING, "", link, ": out of memory; traffic was not recorded", e);
            }
        }
    }

    private void tellStopped(@Nullable InjectedFault by, Segment segment) {
        if (observer != null && by != null) {
            observer.onStopped(by, link, segment.bytes, segment.lengthBytes);
        }
    }

    /**
     * Delays the queue until the next retransmission, because the sender is unaware that the link has healed. A real
     * socket's schedule is unknown, so it gets one retransmission timeout.
     */
    private void stall(long nowNs) {
        sentAgainNs = sink instanceof SegmentSink ? nextAttemptNs(queue().get(0), nowNs) : nowNs + RETRANSMISSION_NS;
        if (sentAgainNs == TcpTimes.NEVER) {
            tellHeldBack();
        }
        for (int i = 0; i < queue().size(); i++) {
            Segment segment = queue().get(i);
            segment.dueNs = Math.max(segment.dueNs, sentAgainNs);
        }
        lastDueNs = Math.max(lastDueNs, sentAgainNs);
    }

    private void wake(long atNs) {
        if (atNs != Rule.NEVER) {
            deadline = lane.schedule(atNs, this::onTime);
        }
    }

    private void pass(Segment segment) {
        if (sink instanceof SegmentSink) {
            segment.arrive();
            ((SegmentSink) sink).arrive(segment);
        } else {
            sink.arrive(this, segment.bytes, segment.kind == Segment.Kind.DATA ? segment.lengthBytes : -1);
        }
    }

    void handle(Segment segment) {
        ((SegmentSink) sink).handle(segment);
    }

    /** Discards all queued segments. */
    public void clear() {
        if (waiting != null) {
            waiting.clear();
        }
        queuedBytes = 0;
        lastCut = null;
        lastDueNs = Long.MIN_VALUE;
        sentAgainNs = Long.MIN_VALUE;
        if (deadline != null) {
            deadline.cancel();
            deadline = null;
        }
    }

    /** Discards black-holed data when the sender resets the stream. It is not retransmitted, even after healing. */
    void senderResets() {
        if (lastCut == LinkCut.BLACKHOLE || sentAgainNs > lane.nowNs()) {
            clear();
        }
    }

    /**
     * Discards black-holed data when the sender loses power. Data that is only delayed still arrives. Called at a
     * safepoint.
     */
    void senderVanished() {
        senderVanished = true;
        long nowNs = lane.nowNs();
        if (sentAgainNs > nowNs || conditions != null && conditions.cut(nowNs) == LinkCut.BLACKHOLE) {
            clear();
        }
    }

    /** Discards the last bytes, which had not left the sender's process when it died. */
    void forgetLast(long lengthBytes) {
        long excess = Math.min(lengthBytes, queuedBytes);
        queuedBytes -= excess;
        while (excess > 0) {
            Segment last = queue().removeLast();
            if (last.lengthBytes > excess) {
                queue().add(last.shortenedBy((int) excess));
            }
            excess -= Math.min(excess, last.lengthBytes);
        }
    }

    void reset() {
        clear();
        sink.resetByFault();
    }

    @Override
    public void refresh(@Nullable Conditions changed) {
        conditions = changed;
        long nowNs = lane.nowNs();
        LinkCut cut = changed == null ? null : changed.cut(nowNs);
        if (cut == LinkCut.RESET) {
            reset();
            return;
        }
        if (!isIdle()) {
            long dueNs = Math.max(nowNs, sentAgainNs);
            for (int i = 0; i < queue().size(); i++) { // drop the delays of healed faults
                Segment segment = queue().get(i);
                dueNs = Math.min(segment.dueNs, Math.max(dueNs, segment.dueAloneNs(changed)));
                segment.dueNs = dueNs;
            }
            lastDueNs = dueNs;
            if (cut != null) {
                lastCut = cut;
            }
            if (deadline != null) {
                deadline.cancel();
            }
            // Deliver in the next iteration, never during the change itself.
            deadline = lane.schedule(nowNs, this::onTime);
        }
        sink.linkChanged();
    }
}
