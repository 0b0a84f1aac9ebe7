package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.BusLink;
import io.clusterjar.engine.cluster.gossip.BusType;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An in-memory bus link that delivers packets after a fixed latency, unless its nodes are partitioned. */
final class MemoryLink extends BusLink {
    private final SimulatedBus bus;
    private final SimulatedBus.FakeNode owner;

    @Nullable
    MemoryLink peer;

    /** Size of the buffer that held the last sent packet. */
    int bufferBytes;

    MemoryLink(SimulatedBus bus, SimulatedBus.FakeNode owner, @Nullable KnownNode node, long createdMs) {
        super(node, createdMs);
        this.bus = bus;
        this.owner = owner;
    }

    @Override
    protected void send(byte[] bytes, int length, BusType type) {
        bufferBytes = bytes.length;
        byte[] packet = Arrays.copyOf(bytes, length);
        bus.packetListener.accept(packet);
        MemoryLink to = peer;
        if (to == null) {
            return;
        }
        bus.schedule(SimulatedBus.LATENCY_MS, () -> {
            if (!to.closed() && to.owner.up && !to.owner.unreachable.contains(owner)) {
                to.owner.stateMachine.onPacket(to, packet, 0, packet.length, bus.nowMs);
            }
        });
    }

    void closePeer() {
        MemoryLink other = peer;
        if (other != null) {
            bus.schedule(SimulatedBus.LATENCY_MS, () -> {
                if (!other.closed() && other.owner.up && !other.owner.unreachable.contains(owner)) {
                    other.owner.links.remove(other);
                    other.owner.stateMachine.onClosed(other, bus.nowMs);
                }
            });
        }
    }

    @Override
    protected void disconnect() {
        owner.links.remove(this);
        closePeer();
    }

    @Override
    public long queuedBytes() {
        return owner.queuedBytes;
    }

    @Override
    public String localIp() {
        return owner.ip;
    }

    @Override
    public String peerIp() {
        return peer == null ? "" : peer.owner.ip;
    }
}
