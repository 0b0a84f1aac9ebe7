package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.BusCodec;
import io.clusterjar.engine.cluster.gossip.BusFramer;
import io.clusterjar.engine.cluster.gossip.BusLink;
import io.clusterjar.engine.cluster.gossip.BusType;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.Membership;
import io.clusterjar.engine.port.net.CloseCause;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.util.SafeLog;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A bus link implemented on a network stream. */
final class StreamBusLink extends BusLink implements StreamHandler, BusFramer.Sink {
    private final ClusterAgent agent;
    private final Clock clock;
    private final BusFramer framer = new BusFramer();
    private @Nullable Stream stream;

    /** Creates an outbound link to {@code node}, or an inbound link if it is null. */
    StreamBusLink(ClusterAgent agent, Clock clock, @Nullable KnownNode node) {
        super(node, clock.nowMs());
        this.agent = agent;
        this.clock = clock;
    }

    void stream(Stream stream) {
        this.stream = stream;
    }

    @Override
    public void onOpen(Stream stream) {
        if (agent.links().isDeferring()) {
            agent.links().defer(this::handleOpen);
        } else {
            handleOpen();
        }
    }

    private void handleOpen() {
        if (closed()) {
            return;
        }
        try {
            agent.stateMachine().onConnected(this, clock.nowMs());
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
        }
    }

    @Override
    public void onData(Stream stream, byte[] bytes, int offset, int length) {
        if (!agent.links().isDeferring()) {
            handleData(bytes, offset, length);
            return;
        }
        try {
            byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
            agent.links().defer(() -> handleData(copy, 0, length));
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
        }
    }

    private void handleData(byte[] bytes, int offset, int length) {
        if (closed() || agent.isClosed()) {
            return;
        }
        try {
            processPackets(bytes, offset, length);
        } catch (OutOfMemoryError e) {
            onOutOfMemory(e);
        }
    }

    /** Closes the link. Later packets on a new link repeat the lost information. */
    private void onOutOfMemory(OutOfMemoryError error) {
        agent.host().awaitMemory();
        reset();
        agent.stateMachine().onClosed(this, clock.nowMs());
        agent.links().remove(this);
        SafeLog.log(agent.env().log(), "Out of memory on a cluster bus link; closing the link", error);
    }

    private void processPackets(byte[] bytes, int offset, int length) {
        if (!framer.accept(bytes, offset, length, this)) {
            agent.env()
                    .log()
                    .fault("Bad message length or signature received on the Cluster bus"
                            + (stream == null ? "" : " from " + stream.remote()));
            agent.stateMachine().membership().onProtocolError(this);
        }
    }

    @Override
    public boolean packet(byte[] bytes, int offset, int length) {
        int type = BusCodec.typeOf(bytes, offset);
        if (!agent.debugging().drops(type)) {
            return agent.stateMachine().onPacket(this, bytes, offset, length, clock.nowMs());
        }
        Membership membership = agent.stateMachine().membership();
        membership.counters().countReceived(type, length);
        if (agent.debugging().closesLinkOnDrop()) {
            membership.onProtocolError(this);
        }
        return !closed();
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        try {
            if (agent.links().isDeferring()) {
                agent.links().defer(this::handleClose);
            } else {
                handleClose();
            }
        } catch (OutOfMemoryError _) { // retry, because the close event is not repeated
            agent.host().awaitMemory();
            handleClose();
        }
    }

    private void handleClose() {
        if (!closed() && !agent.isClosed()) {
            agent.stateMachine().onClosed(this, clock.nowMs());
        }
        agent.links().remove(this);
    }

    @Override
    protected void send(byte[] packet, int length, BusType type) {
        if (stream != null) {
            stream.write(packet, 0, length);
        }
    }

    @Override
    protected void disconnect() {
        agent.links().remove(this);
        if (stream != null) {
            stream.reset();
        }
    }

    /** Resets the stream without notifying the state machine. */
    void reset() {
        if (stream != null) {
            stream.reset();
        }
    }

    @Override
    public long queuedBytes() {
        return stream == null ? 0 : stream.queuedBytes();
    }

    @Override
    public String localIp() {
        return stream == null ? "" : stream.local().host();
    }

    @Override
    public String peerIp() {
        return stream == null ? "" : stream.remote().host();
    }
}
