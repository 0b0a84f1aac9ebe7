package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One end of an in-memory TCP connection. The data written in an iteration is sent as one segment when the iteration
 * ends. It is copied once; the receiver then returns the buffer to its own loop's pool.
 */
public final class VirtualStream extends AbstractStream implements Pipe.SegmentSink {
    private static final Logger LOG = LazyLogger.of(VirtualStream.class);

    private final VirtualNetwork network;
    final StreamOwner owner;
    final Pipe in;
    private final ListenerRegistry.@Nullable Entry listener;

    @Nullable
    VirtualStream peer;

    private @Nullable StreamHandler handler;
    /** Written on the owner's loop and also read by the peer. */
    volatile TcpState state;

    private final SendBuffer sendBuffer = new SendBuffer();
    /** Bytes that have reached this end's kernel but not its handler. */
    private long unreadBytes;

    final VirtualLiveness liveness = new VirtualLiveness(this);
    private Timers.@Nullable Timer connectDeadline;

    private VirtualStream(
            VirtualNetwork network,
            StreamOwner owner,
            StreamOwner other,
            StreamPlane plane,
            Address local,
            Address remote,
            ListenerRegistry.@Nullable Entry listener,
            @Nullable VirtualStream client) {
        super(owner, plane, local, remote);
        this.network = network;
        this.owner = owner;
        this.listener = listener;
        this.state = client == null ? TcpState.CONNECTING : TcpState.EXPECTED;
        LinkId link = new LinkId(other.endpoint(), owner.endpoint(), plane);
        this.in = network.pipe(link, client == null ? this : client, owner.eventLoop(), this);
    }

    /**
     * Connects {@code owner} to a listener in the same runtime. Called on the owner's loop.
     *
     * @param local the source address that the peer sees
     */
    public static VirtualStream connect(
            VirtualNetwork network,
            StreamOwner owner,
            Address local,
            ListenerRegistry.Entry listener,
            Address to,
            StreamPlane plane,
            StreamHandler handler) {
        VirtualStream client = new VirtualStream(network, owner, listener.owner(), plane, local, to, null, null);
        client.handler = handler;
        network.watch(client.in);
        network.replicationTransit.applyTo(client.in);
        owner.addStream(client);
        NetworkLoop loop = owner.eventLoop();
        client.connectDeadline = loop.schedule(loop.nowNs() + client.in.times().connectTimeoutNs(), new Runnable() {
            @Override
            public void run() {
                owner.deliver(client::connectTimedOut);
            }
        });
        client.sendSyn(listener);
        return client;
    }

    private void sendSyn(ListenerRegistry.Entry to) {
        Address target = remote();
        Address from = local();
        VirtualStream server = new VirtualStream(network, to.owner(), owner, plane(), target, from, to, this);
        peer = server;
        server.peer = this;
        server.administrative = handler != null && handler.connectsAsAdministrator();
        network.watch(server.in);
        send(new Segment(server.in, Segment.Kind.SYN));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        countInFlight(this, length);
        if (!isOpen() || length == 0) {
            return;
        }
        sendBuffer.append(owner.eventLoop(), bytes, offset, length);
        scheduleFlush();
    }

    @Override
    public void flush() {
        clearFlushPending();
        if (state == TcpState.CONNECTING || peer == null) {
            return;
        }
        boolean sends = state == TcpState.ENDING || !sendBuffer.isEmpty();
        if (!sendBuffer.isEmpty()) {
            send(sendBuffer.takeSegment(peer.in));
        }
        if (state == TcpState.ENDING) {
            Segment end = new Segment(peer.in, Segment.Kind.FIN); // first, because it may run out of memory
            transition(TcpState.Event.END_SENT);
            send(end);
        }
        if (sends && in.isFaulty() && in.isBlackholed()) {
            liveness.onUnacknowledged(owner.eventLoop().nowNs()); // the acknowledgement will not arrive
        }
    }

    @Override
    public long queuedBytes() {
        return sendBuffer.queuedBytes();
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
        scheduleFlush();
    }

    /** Ends the output and keeps receiving. Returns false, and does nothing, if the peer does not support that. */
    public boolean shutdownOutput() {
        if (peer == null || !(peer.handler instanceof HalfCloseHandler)) {
            return false;
        }
        if (state == TcpState.OPEN) {
            flush();
            send(new Segment(peer.in, Segment.Kind.SHUTDOWN));
        }
        return true;
    }

    @Override
    public void reset() {
        if (!isOpen()) {
            return;
        }
        end(TcpState.Event.OVER);
        sendBuffer.discard();
        if (peer != null) {
            Pipe out = peer.in;
            owner.eventLoop().submit(out.loop(), out::onSenderReset);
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
            sendBuffer.discard();
            discardQueued();
            end(TcpState.Event.CLOSE);
            flush();
        }
    }

    private void discardQueued() {
        long queued = queuedBytes();
        if (queued > 0 && peer != null) {
            Pipe out = peer.in;
            owner.eventLoop().submit(out.loop(), () -> out.discardLast(queued));
        }
    }

    @Override
    public void onPowerLoss() {
        sendBuffer.discard();
        if (peer != null) {
            peer.in.senderLostPower();
            if (state == TcpState.CONNECTING && peer.state == TcpState.EXPECTED) {
                peer.transition(TcpState.Event.OVER); // the answer to a SYN in flight would be lost
            }
        }
        if (state.isTerminated()) {
            transition(TcpState.Event.POWER_LOST);
        } else {
            end(TcpState.Event.POWER_LOST);
        }
    }

    @Override
    public void keepAlive(long idleMs, long intervalMs, int probes) {
        liveness.setKeepAlive(network.keepAlive(idleMs, intervalMs, probes));
    }

    /** Sets {@code TCP_USER_TIMEOUT}, the time for which data or a probe may remain unacknowledged. 0 disables it. */
    public void userTimeout(long timeoutMs) {
        liveness.setUserTimeoutMs(timeoutMs);
    }

    /** Makes the data of an established stream take time. Both ends must be on the calling loop. */
    public void setTransit(Transit outbound, Transit inbound) {
        Objects.requireNonNull(peer).in.setTransit(outbound);
        in.setTransit(inbound);
    }

    /** Returns true if a network fault applies in either direction. Both ends must be on the calling loop. */
    public boolean isFaulty() {
        return in.isFaulty() || (peer != null && peer.in.isFaulty());
    }

    @Override
    public String peerEndpoint() {
        return in.link().from();
    }

    /** Returns the owner of the other end, or null unless the stream is established. Thread-safe. */
    public @Nullable StreamOwner connectedPeer() {
        return state == TcpState.OPEN && peer != null ? peer.owner : null;
    }

    @Override
    public boolean isOpen() {
        return state.isWritable();
    }

    @Override
    public long sincePeerClosedNs() {
        return peer == null || peer.isOpen() ? -1 : 0;
    }

    /** Receives a segment at kernel level, even while the owner is paused. */
    @Override
    public void arrive(Segment segment) {
        if (segment.kind == Segment.Kind.SYN) {
            accept();
        } else if (state.isTerminated()) {
            refuse(segment);
        } else {
            unreadBytes += segment.lengthBytes;
            if (segment.kind == Segment.Kind.RST || segment.kind == Segment.Kind.FIN) {
                liveness.onEndDetected();
            }
            owner.deliver(segment);
        }
    }

    /** Answers a segment for a closed stream with a reset. */
    private void refuse(Segment segment) {
        owner.eventLoop().recycle(segment.bytes);
        if (segment.kind != Segment.Kind.RST && segment.kind != Segment.Kind.REFUSED) {
            answerWithReset();
        }
    }

    void answerWithReset() {
        if (peer != null && peer.state.acceptsSegments()) {
            send(new Segment(peer.in, Segment.Kind.RST));
        }
    }

    private void accept() {
        if (state != TcpState.EXPECTED || listener == null || peer == null) {
            return;
        }
        if (!listener.isOpen()) {
            transition(TcpState.Event.OVER);
            network.unwatch(in);
            VirtualStream caller = peer;
            ListenerRegistry.Entry successor = listener.successor();
            if (successor == null) {
                send(new Segment(caller.in, Segment.Kind.REFUSED));
            } else {
                owner.eventLoop().submit(caller.owner.eventLoop(), () -> caller.resendSyn(successor));
            }
            return;
        }
        transition(TcpState.Event.OPENED);
        owner.addStream(this);
        send(new Segment(peer.in, Segment.Kind.OPENED));
        Net.StreamAcceptor acceptor = listener.acceptor();
        owner.deliver(new Runnable() {
            @Override
            public void run() {
                if (state == TcpState.OPEN) {
                    runAcceptor(acceptor);
                }
            }
        });
    }

    private void runAcceptor(Net.StreamAcceptor acceptor) {
        try {
            handler = acceptor.onAccept(this);
        } catch (OutOfMemoryError e) {
            owner.eventLoop().awaitMemory();
            reset();
            SafeLog.log(LOG, Level.WARNING, "", owner.endpoint(), ": out of memory; reset a new connection", e);
        }
    }

    /** Connects to the listener that has since taken the address. */
    private void resendSyn(ListenerRegistry.Entry successor) {
        if (state != TcpState.CONNECTING) {
            return;
        }
        try {
            sendSyn(successor);
        } catch (OutOfMemoryError _) { // retry, or the connect would never be answered
            owner.eventLoop().awaitMemory();
            sendSyn(successor);
        }
    }

    @Override
    public void handle(Segment segment) {
        switch (segment.kind) {
            case DATA -> onData(segment);
            case OPENED -> onOpened();
            case REFUSED -> onEnd(CloseCause.REFUSED);
            case SHUTDOWN -> {
                if (state == TcpState.OPEN && handler instanceof HalfCloseHandler receiver) {
                    receiver.onInputEnd();
                }
            }
            case FIN -> onEnd(CloseCause.END_OF_STREAM);
            case RST -> onEnd(CloseCause.RESET);
            case SYN -> throw new IllegalStateException("Unexpected SYN on an existing connection");
        }
    }

    private void onData(Segment segment) {
        owner.eventLoop().trace(segment.bytes, segment.lengthBytes);
        unreadBytes -= segment.lengthBytes;
        acknowledge(segment.lengthBytes);
        if (state == TcpState.OPEN && handler != null) {
            countInFlight(peer, -segment.lengthBytes);
            handler.onData(this, segment.bytes, 0, segment.lengthBytes);
        }
        owner.eventLoop().recycle(segment.bytes);
    }

    @Override
    public void acknowledge(int lengthBytes) {
        VirtualStream sender = peer;
        if (sender != null && sender.sendBuffer.acknowledge(lengthBytes)) {
            owner.eventLoop().submit(sender.owner.eventLoop(), sender::notifyIfDrained);
        }
    }

    private void notifyIfDrained() {
        if (sendBuffer.pollDrained()) {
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
        transition(TcpState.Event.OPENED);
        cancelConnectDeadline();
        if (!sendBuffer.isEmpty()) {
            scheduleFlush();
        }
        handler.onOpen(this);
    }

    private void connectTimedOut() {
        if (state == TcpState.CONNECTING && peer != null) {
            VirtualStream other = peer;
            owner.eventLoop().submit(other.owner.eventLoop(), other::onPeerConnectTimeout);
            onEnd(CloseCause.TIMED_OUT);
        }
    }

    /** Called on the accepting end when the peer's connect has timed out. */
    private void onPeerConnectTimeout() {
        in.clear();
        if (state == TcpState.OPEN) {
            owner.deliver(() -> onEnd(CloseCause.RESET));
        } else {
            end(TcpState.Event.OVER);
        }
    }

    void onEnd(CloseCause cause) {
        if (state.isTerminated()) {
            return;
        }
        StreamHandler current = handler;
        end(TcpState.Event.OVER);
        sendBuffer.discard();
        if (current != null) {
            current.onClose(this, cause);
        }
    }

    private void transition(TcpState.Event event) {
        state = state.after(event);
    }

    private void end(TcpState.Event event) {
        transition(event);
        cancelConnectDeadline();
        liveness.stop();
        // While the peer considers the stream open, faults must still apply to its segments.
        if (peer == null || !peer.state.acceptsSegments()) {
            network.unwatch(in);
            if (peer != null) {
                network.unwatch(peer.in);
            }
        }
        owner.removeStream(this);
    }

    private void cancelConnectDeadline() {
        Timers.cancel(connectDeadline);
        connectDeadline = null;
    }

    private void send(Segment segment) {
        if (peer == null) {
            return;
        }
        if (segment.kind == Segment.Kind.DATA && plane() == StreamPlane.REPLICATION) {
            owner.eventLoop().submitReplication(peer.owner.eventLoop(), segment);
        } else {
            owner.eventLoop().submit(peer.owner.eventLoop(), segment);
        }
    }

    @Override
    public void onBlackholed(long sentNs) {
        VirtualStream sender = peer;
        if (sender != null) {
            owner.eventLoop().submit(sender.owner.eventLoop(), () -> sender.liveness.onUnacknowledged(sentNs));
        }
    }

    @Override
    public void linkChanged() {
        if (peer != null) {
            liveness.onLinkChanged(peer);
            peer.liveness.onLinkChanged(this);
        }
    }

    /** Resets both ends in their next iterations. */
    @Override
    public void resetByFault() {
        CloseCause cause = state.isOpening() ? CloseCause.REFUSED : CloseCause.RESET;
        abortBoth(cause, cause);
    }

    /** This end reads the end of the stream after the delivered data, and the sender is reset. */
    @Override
    public void closeByFault() {
        abortBoth(CloseCause.END_OF_STREAM, CloseCause.RESET);
    }

    @Override
    public void onDropped() {
        liveness.onDropped();
    }

    private void abortBoth(CloseCause cause, CloseCause peerCause) {
        owner.eventLoop().submit(owner.eventLoop(), () -> abort(cause));
        VirtualStream other = peer;
        if (other != null) {
            owner.eventLoop().submit(other.owner.eventLoop(), () -> other.abort(peerCause));
        }
    }

    private void abort(CloseCause cause) {
        in.clear();
        liveness.onEndDetected();
        owner.deliver(() -> onEnd(cause));
    }

    @Override
    public String toString() {
        return local() + " > " + remote() + " " + plane() + " " + Arrays.asList(state, sendBuffer);
    }
}
