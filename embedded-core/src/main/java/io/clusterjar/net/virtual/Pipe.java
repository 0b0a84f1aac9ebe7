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
 * One direction of one stream, owned by the receiver's lane. On a healthy link it costs a null check; on a faulty one
 * it keeps what is on its way, in order, until it is due and the link is not cut.
 */
public final class Pipe extends LinkWatcher {
    /**
     * Cluster time after which TCP sends lost bytes again for the first time: how late they are after a single loss.
     */
    public static final long RETRANSMISSION_MS = 200;

    /** Bytes that may be on their way without counting as queued by the sender: what two kernels would hold. */
    public static final long WINDOW_BYTES = 128 * 1024;

    static final long RETRANSMISSION_NS = RETRANSMISSION_MS * 1_000_000;

    private static final Logger LOG = LazyLogger.of(Pipe.class);
    private static final MessageFilter[] NO_FILTERS = {};

    private final LinkId link;
    private final Lane lane;
    private final Sink sink;
    private final TcpTimes times;
    private final @Nullable NetworkObserver observer;
    /** Whether all that comes through is told: of bus links only. */
    private final boolean told;

    /** Null until something had to wait: there may be millions of pipes. */
    private @Nullable Fifo<Segment> waiting;

    private @Nullable Conditions conditions;
    private @Nullable LinkCut lastCut;
    private Lane.@Nullable Deadline deadline;
    private long lastDueNs = Long.MIN_VALUE;
    /** When what a black hole swallowed is sent again; nothing that is queued comes through before. */
    private long sentAgainNs = Long.MIN_VALUE;

    private long queuedBytes;
    private boolean senderVanished;

    /** The receiving end of a pipe; called on its lane. */
    public interface Sink {
        /** Something came through. */
        void arrive(Pipe pipe, byte[] bytes, int lengthBytes);

        /** The conditions of the link changed; called while every lane stands still. */
        default void linkChanged() {}

        /** A fault reset the stream; called while every lane stands still, or on the lane. */
        void resetByFault();
    }

    /** The sink of a stream inside the world, which also hears of openings and ends. */
    interface SegmentSink extends Sink {
        @Override
        default void arrive(Pipe pipe, byte[] bytes, int lengthBytes) {
            throw new IllegalStateException("The link accepts only segments: " + pipe.link());
        }

        void arrive(Segment segment);

        void handle(Segment segment);

        /**
         * A black hole keeps a segment that entered the pipe at {@code sentNs}: its sender hears nothing of it, as far
         * as is known.
         */
        void heldBack(long sentNs);

        /**
         * So many bytes are nothing that the sender has to wait for any more: they were handled, or never will be. Below
         * zero where more will be handled than it has sent.
         */
        void taken(int lengthBytes);
    }

    /** A pipe that feeds {@code sink} on {@code lane}, on a link in these conditions. */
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

    /** Whether bytes may go past it: no fault, nothing on its way. */
    public boolean isClear() {
        return conditions == null && isIdle();
    }

    /** Whether nothing is to be moved over the link until its conditions change. */
    public boolean isCut() {
        return conditions != null && conditions.isCutForGood(lane.nowNs());
    }

    /** Whether whatever enters is answered with a reset. */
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

    /** Whether there is anything wrong with the link. */
    boolean isFaulty() {
        return conditions != null;
    }

    /** Whether all that enters disappears, until the link's conditions change. */
    public boolean isSilent() {
        Conditions current = conditions;
        if (current == null) {
            return false;
        }
        long nowNs = lane.nowNs();
        return current.cut(nowNs) == LinkCut.BLACKHOLE && current.cutEndsNs(nowNs) == Rule.NEVER;
    }

    /** Bytes on their way. */
    public long queuedBytes() {
        return queuedBytes;
    }

    /** Bytes go past it, for it is clear; packets of the cluster bus are told all the same. */
    public void goPast(byte[] bytes, int offset, int lengthBytes) {
        if (told) {
            byte[] packets = offset == 0 ? bytes : Arrays.copyOfRange(bytes, offset, offset + lengthBytes);
            tell(packets, lengthBytes, lane.nowNs());
        }
    }

    /** Sends a copy of bytes down the pipe. */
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

    /** Sends the end of the stream down the pipe; the sink sees it as an arrival of length -1. */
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

    /** A packet that {@code holder} has held goes on to those filters that it has not met yet. */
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

    /** There is no memory for what is on its way. A stream with a hole would be a lie, so it ends with a reset. */
    private void starved(OutOfMemoryError error) {
        lane.awaitMemory();
        reset();
        Warnings.log(LOG, Level.WARNING, "", link, ": out of memory for data in transit; reset the connection", error);
    }

    /** On a link that has faults, or behind others. */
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
            clear(); // it is said once, and what was swallowed before is sent again by nobody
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

    /** Lets a packet meet all filters behind {@code last}, in their order; what is left of it enters the pipe. */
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

    /** A filter has dropped bytes that the sender takes for queued; below zero where it has added some. */
    void lost(int lengthBytes) {
        if (lengthBytes != 0 && sink instanceof SegmentSink) {
            ((SegmentSink) sink).taken(lengthBytes);
        }
    }

    /** Its time has come, or the link has changed. */
    private void onTime() {
        try {
            pump();
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    /** Lets through all that is due. */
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
        if (observer != null && BusMessage.lengthAt(packets, 0, lengthBytes) > 0) { // else it is encrypted
            try {
                observer.onPackets(link, packets, lengthBytes, enteredNs);
            } catch (OutOfMemoryError e) { // who only looks on must not end what he looks at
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
     * The sender knows nothing of the healing: it sends again when its next attempt is due. A real socket is another
     * kernel's, whose attempts are not known here.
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

    /** Forgets all that is on its way. */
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

    /** The sender resets the stream: nobody sends again what was swallowed, also when the link has healed. */
    void senderResets() {
        if (lastCut == LinkCut.BLACKHOLE || sentAgainNs > lane.nowNs()) {
            clear();
        }
    }

    /**
     * The sender's machine is gone: what is on the wire arrives, but what was swallowed is sent again by nobody. At a
     * safepoint.
     */
    void senderVanished() {
        senderVanished = true;
        long nowNs = lane.nowNs();
        if (sentAgainNs > nowNs || conditions != null && conditions.cut(nowNs) == LinkCut.BLACKHOLE) {
            clear();
        }
    }

    /** The last bytes had not left the sender's process, and go with it. */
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

    /** A fault resets the stream, once. */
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
            for (int i = 0; i < queue().size(); i++) { // what a healed fault delayed comes sooner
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
            // Delivered from the lane's next turn on, never from inside the change.
            deadline = lane.schedule(nowNs, this::onTime);
        }
        sink.linkChanged();
    }
}
