package io.clusterjar.net.virtual;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.Address;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One end of an in-memory TCP connection. The data written in an iteration is sent as one segment when the iteration
 * ends. It is copied once; the receiver then returns the buffer to its own loop's pool.
 */
public final class VirtualStream extends StreamSide implements Pipe.SegmentSink {
    private static final Logger LOG = LazyLogger.of(VirtualStream.class);

    private final VirtualNetwork network;
    private final Party owner;
    final Pipe in;
    private final Directory.@Nullable Door door;
    @Nullable
    VirtualStream peer;

    private @Nullable StreamHandler handler;
    /** Written on the owner's loop and also read by the peer. */
    volatile TcpState state;

    private final SendBuffer written = new SendBuffer();
    /** Bytes that have reached this end's kernel but not its handler. */
    private long unreadBytes;

    private final Unheard unheard = new Unheard(this);
    private Lane.@Nullable Deadline connectDeadline;

    private VirtualStream(
            VirtualNetwork network,
            Party owner,
            Party other,
            StreamPlane plane,
            Address local,
            Address remote,
            Directory.@Nullable Door door,
            TcpState state) {
        super(owner, plane, local, remote);
        this.network = network;
        this.owner = owner;
        this.door = door;
        this.state = state;
        LinkId link = new LinkId(other.endpoint(), owner.endpoint(), plane);
        this.in = network.pipe(link, owner.lane(), this);
    }

    /**
     * Connects {@code owner} to a listener in the same runtime. Called on the owner's loop.
     *
     * @param local the source address that the peer sees
     */
    public static Stream connect(
            VirtualNetwork network,
            Party owner,
            Address local,
            Directory.Door door,
            Address to,
            StreamPlane plane,
            StreamHandler handler) {
        VirtualStream here =
                new VirtualStream(network, owner, door.party(), plane, local, to, null, TcpState.CONNECTING);
        here.handler = handler;
        network.watch(here.in);
        owner.adopt(here);
        Lane lane = owner.lane();
        here.connectDeadline = lane.schedule(
                lane.nowNs() + here.in.times().connectPatienceNs(), () -> owner.deliver(here::connectTimedOut));
        here.dial(door);
        return here;
    }

    private void dial(Directory.Door to) {
        Party caller = owner;
        Address dialled = remote();
        Address from = local();
        VirtualStream there =
                new VirtualStream(network, to.party(), caller, plane(), dialled, from, to, TcpState.EXPECTED);
        peer = there;
        there.peer = this;
        there.administrative = handler != null && handler.connectsAsAdministrator();
        network.watch(there.in);
        send(new Segment(there.in, Segment.Kind.SYN));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (!isOpen() || length == 0) {
            return;
        }
        written.append(owner.lane(), bytes, offset, length);
        flushAtEndOfTurn();
    }

    @Override
    public void flush() {
        flushBegins();
        if (state == TcpState.CONNECTING || peer == null) {
            return;
        }
        boolean sends = state == TcpState.ENDING || !written.isEmpty();
        if (!written.isEmpty()) {
            send(written.takeFor(peer.in));
        }
        if (state == TcpState.ENDING) {
            Segment end = new Segment(peer.in, Segment.Kind.FIN); // first, because it may run out of memory
            change(TcpState.Event.END_SENT);
            send(end);
        }
        if (sends && in.isFaulty() && in.isSilent()) {
            unheard.since(owner.lane().nowNs()); // the data may arrive, but its acknowledgement will not
        }
    }

    @Override
    public long queuedBytes() {
        return written.queuedBytes();
    }

    @Override
    public void close() {
        if (!isOpen()) {
            return;
        }
        if (state == TcpState.CONNECTING) {
            reset();
            return;
        }
        end(TcpState.Event.CLOSE);
        flushAtEndOfTurn();
    }

    @Override
    public void reset() {
        if (!isOpen()) {
            return;
        }
        end(TcpState.Event.OVER);
        written.drop();
        if (peer != null) {
            Pipe out = peer.in;
            owner.lane().hand(out.lane(), out::senderResets);
            send(new Segment(out, Segment.Kind.RST));
        }
    }

    /** Closes the stream as the kernel does when its process is killed or calls {@code close(2)}. */
    @Override
    public void abandon() {
        if (state == TcpState.ENDING) {
            flush();
        } else if (state == TcpState.CONNECTING || unreadBytes > 0) {
            reset();
        } else if (isOpen()) {
            written.drop();
            forgetQueued();
            end(TcpState.Event.CLOSE);
            flush();
        }
    }

    private void forgetQueued() {
        long queued = queuedBytes();
        if (queued > 0 && peer != null) {
            Pipe out = peer.in;
            owner.lane().hand(out.lane(), () -> out.forgetLast(queued));
        }
    }

    @Override
    public void vanish() {
        written.drop();
        if (peer != null) {
            peer.in.senderVanished();
            if (state == TcpState.CONNECTING && peer.state == TcpState.EXPECTED) {
                peer.change(TcpState.Event.OVER); // the answer to a SYN in flight would be lost
            }
        }
        if (state.isOver()) {
            change(TcpState.Event.POWER_LOST);
        } else {
            end(TcpState.Event.POWER_LOST);
        }
    }

    @Override
    public void keepAlive(long idleMs, long intervalMs, int probes) {
        unheard.keepAlive(network.keepAlive(idleMs, intervalMs, probes));
    }

    @Override
    public String other() {
        return in.link().from();
    }

    @Override
    public boolean isOpen() {
        return state.isWritable();
    }

    /** Receives a segment at kernel level, even while the owner is paused. */
    @Override
    public void arrive(Segment segment) {
        if (segment.kind == Segment.Kind.SYN) {
            accept();
        } else if (state.isOver()) {
            refuse(segment);
        } else {
            unreadBytes += segment.lengthBytes;
            owner.deliver(segment);
        }
    }

    /** Answers a segment for a closed stream with a reset. */
    private void refuse(Segment segment) {
        owner.lane().recycle(segment.bytes);
        if (segment.kind != Segment.Kind.RST
                && segment.kind != Segment.Kind.REFUSED
                && peer != null
                && peer.state.isKnown()) {
            send(new Segment(peer.in, Segment.Kind.RST));
        }
    }

    private void accept() {
        if (state != TcpState.EXPECTED || door == null || peer == null) {
            return;
        }
        if (!door.isOpen()) {
            change(TcpState.Event.OVER);
            network.forget(in);
            VirtualStream caller = peer;
            Directory.Door now = door.successor();
            if (now == null) {
                send(new Segment(caller.in, Segment.Kind.REFUSED));
            } else {
                owner.lane().hand(caller.owner.lane(), () -> caller.redial(now));
            }
            return;
        }
        change(TcpState.Event.OPENED);
        owner.adopt(this);
        send(new Segment(peer.in, Segment.Kind.OPENED));
        Net.StreamAcceptor acceptor = door.acceptor();
        owner.deliver(() -> {
            if (state == TcpState.OPEN) {
                acceptBy(acceptor);
            }
        });
    }

    private void acceptBy(Net.StreamAcceptor acceptor) {
        try {
            handler = acceptor.onAccept(this);
        } catch (OutOfMemoryError e) {
            owner.lane().awaitMemory();
            reset();
            Warnings.log(LOG, Level.WARNING, "", owner.endpoint(), ": out of memory; reset a new connection", e);
        }
    }

    /** Connects to the listener that has since taken the address. */
    private void redial(Directory.Door now) {
        if (state != TcpState.CONNECTING) {
            return;
        }
        try {
            dial(now);
        } catch (OutOfMemoryError e) { // retry, or the connect would never be answered
            owner.lane().awaitMemory();
            dial(now);
        }
    }

    @Override
    public void handle(Segment segment) {
        switch (segment.kind) {
            case DATA -> onData(segment);
            case OPENED -> onOpened();
            case REFUSED -> onEnd(CloseCause.REFUSED);
            case FIN -> onEnd(CloseCause.END_OF_STREAM);
            case RST -> onEnd(CloseCause.RESET);
            case SYN -> throw new IllegalStateException("Unexpected SYN on an existing connection");
        }
    }

    private void onData(Segment segment) {
        owner.lane().trace(segment.bytes, segment.lengthBytes);
        unreadBytes -= segment.lengthBytes;
        taken(segment.lengthBytes);
        if (state == TcpState.OPEN && handler != null) {
            handler.onData(this, segment.bytes, 0, segment.lengthBytes);
        }
        owner.lane().recycle(segment.bytes);
    }

    @Override
    public void taken(int lengthBytes) {
        VirtualStream sender = peer;
        if (sender != null && sender.written.taken(lengthBytes)) {
            owner.lane().hand(sender.owner.lane(), sender::offerDrained);
        }
    }

    private void offerDrained() {
        if (written.isDrained()) {
            owner.deliver(() -> {
                if (isOpen() && handler != null) {
                    handler.onDrained(this);
                }
            });
        }
    }

    private void onOpened() {
        if (state != TcpState.CONNECTING || handler == null) {
            return;
        }
        change(TcpState.Event.OPENED);
        cancelConnectDeadline();
        if (!written.isEmpty()) {
            flushAtEndOfTurn();
        }
        handler.onOpen(this);
    }

    private void connectTimedOut() {
        if (state == TcpState.CONNECTING && peer != null) {
            VirtualStream other = peer;
            owner.lane().hand(other.owner.lane(), other::giveUp);
            onEnd(CloseCause.TIMED_OUT);
        }
    }

    /** Called on the accepting end when the peer's connect has timed out. */
    private void giveUp() {
        in.clear();
        if (state == TcpState.OPEN) {
            owner.deliver(() -> onEnd(CloseCause.RESET));
        } else {
            end(TcpState.Event.OVER);
        }
    }

    private void onEnd(CloseCause cause) {
        if (state.isOver()) {
            return;
        }
        StreamHandler hears = handler;
        end(TcpState.Event.OVER);
        written.drop();
        if (hears != null) {
            hears.onClose(this, cause);
        }
    }

    private void change(TcpState.Event event) {
        state = state.after(event);
    }

    private void end(TcpState.Event event) {
        change(event);
        cancelConnectDeadline();
        unheard.stop();
        // While the peer considers the stream open, faults must still apply to its segments.
        if (peer == null || !peer.state.isKnown()) {
            network.forget(in);
            if (peer != null) {
                network.forget(peer.in);
            }
        }
        owner.release(this);
    }

    private void cancelConnectDeadline() {
        if (connectDeadline != null) {
            connectDeadline.cancel();
            connectDeadline = null;
        }
    }

    private void send(Segment segment) {
        if (peer != null) {
            owner.lane().hand(peer.owner.lane(), segment);
        }
    }


    @Override
    public void heldBack(long sentNs) {
        if (peer != null) {
            VirtualStream sender = peer;
            owner.lane().hand(sender.owner.lane(), () -> sender.unheard.since(sentNs));
        }
    }

    /** Called when the retransmission or keepalive timeout expires. */
    void giveUpSending() {
        if (peer != null) {
            owner.lane().hand(peer.owner.lane(), peer.in::clear);
        }
        owner.deliver(() -> onEnd(CloseCause.TIMED_OUT));
    }

    @Override
    public void linkChanged() {
        if (peer != null) {
            unheard.look(peer);
            peer.unheard.look(this);
        }
    }

    /** Resets both ends in their next iterations. */
    @Override
    public void resetByFault() {
        CloseCause cause = state.isOpening() ? CloseCause.REFUSED : CloseCause.RESET;
        Lane lane = owner.lane();
        lane.hand(lane, () -> cutOff(cause));
        if (peer != null) {
            VirtualStream other = peer;
            lane.hand(other.owner.lane(), () -> other.cutOff(cause));
        }
    }

    private void cutOff(CloseCause cause) {
        in.clear();
        owner.deliver(() -> onEnd(cause));
    }

    @Override
    public String toString() {
        return local() + " > " + remote() + " " + plane() + " " + Arrays.asList(state, written);
    }
}
