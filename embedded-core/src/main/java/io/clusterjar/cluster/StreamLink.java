package io.clusterjar.cluster;

import io.clusterjar.base.Warnings;
import io.clusterjar.gossip.BusFramer;
import io.clusterjar.gossip.BusType;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.Link;
import io.clusterjar.net.CloseCause;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.time.Clock;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A bus link implemented on a network stream. */
final class StreamLink extends Link implements StreamHandler {
    private final ClusterAgent agent;
    private final Clock clock;
    private final BusFramer framer = new BusFramer();
    private @Nullable Stream stream;

    /** Creates an outbound link to {@code node}, or an inbound link if it is null. */
    StreamLink(ClusterAgent agent, Clock clock, @Nullable KnownNode node) {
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
            agent.links().defer(this::opened);
        } else {
            opened();
        }
    }

    private void opened() {
        if (closed()) {
            return;
        }
        try {
            agent.brain().onConnected(this, clock.nowMs());
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    @Override
    public void onData(Stream stream, byte[] bytes, int offset, int length) {
        if (!agent.links().isDeferring()) {
            received(bytes, offset, length);
            return;
        }
        try {
            byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
            agent.links().defer(() -> received(copy, 0, length));
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    private void received(byte[] bytes, int offset, int length) {
        if (closed() || agent.isClosed()) {
            return;
        }
        try {
            take(bytes, offset, length);
        } catch (OutOfMemoryError e) {
            starved(e);
        }
    }

    /** Closes the link. Later packets on a new link repeat the lost information. */
    private void starved(OutOfMemoryError error) {
        agent.host().awaitMemory();
        drop();
        agent.brain().onClosed(this, clock.nowMs());
        agent.links().forget(this);
        Warnings.log(agent.engine().log(), "Out of memory on a cluster bus link; closing the link", error);
    }

    private void take(byte[] bytes, int offset, int length) {
        boolean packets = framer.accept(
                bytes,
                offset,
                length,
                (packet, at, count) -> agent.links().drops(packet, at)
                        || agent.brain().onPacket(this, packet, at, count, clock.nowMs()));
        if (!packets) {
            agent.brain().membership().onGarbage(this);
        }
    }

    @Override
    public void onClose(Stream stream, CloseCause cause) {
        try {
            if (agent.links().isDeferring()) {
                agent.links().defer(this::ended);
            } else {
                ended();
            }
        } catch (OutOfMemoryError e) { // retry, because the close event is not repeated
            agent.host().awaitMemory();
            ended();
        }
    }

    private void ended() {
        if (!closed() && !agent.isClosed()) {
            agent.brain().onClosed(this, clock.nowMs());
        }
        agent.links().forget(this);
    }

    @Override
    protected void send(byte[] packet, int length, BusType type) {
        if (stream != null) {
            stream.write(packet, 0, length);
        }
    }

    @Override
    protected void disconnect() {
        agent.links().forget(this);
        if (stream != null) {
            stream.reset();
        }
    }

    /** Resets the stream without notifying the state machine. */
    void drop() {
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
