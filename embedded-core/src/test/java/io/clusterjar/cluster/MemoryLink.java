package io.clusterjar.cluster;

import io.clusterjar.gossip.BusType;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.Link;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An in-memory bus link that delivers packets after a fixed latency, unless its nodes are partitioned. */
final class MemoryLink extends Link {
    private final BusWorld world;
    private final BusWorld.Member owner;

    @Nullable
    MemoryLink pair;

    /** Size of the buffer that held the last sent packet. */
    int bufferBytes;

    MemoryLink(BusWorld world, BusWorld.Member owner, @Nullable KnownNode node, long createdMs) {
        super(node, createdMs);
        this.world = world;
        this.owner = owner;
    }

    @Override
    protected void send(byte[] bytes, int length, BusType type) {
        bufferBytes = bytes.length;
        byte[] packet = Arrays.copyOf(bytes, length);
        world.tap.accept(packet);
        MemoryLink to = pair;
        if (to == null) {
            return;
        }
        world.after(BusWorld.LATENCY_MS, () -> {
            if (!to.closed() && to.owner.up && !to.owner.cut.contains(owner)) {
                to.owner.brain.onPacket(to, packet, 0, packet.length, world.nowMs);
            }
        });
    }

    void breakPair() {
        MemoryLink other = pair;
        if (other != null) {
            world.after(BusWorld.LATENCY_MS, () -> {
                if (!other.closed() && other.owner.up && !other.owner.cut.contains(owner)) {
                    other.owner.links.remove(other);
                    other.owner.brain.onClosed(other, world.nowMs);
                }
            });
        }
    }

    @Override
    protected void disconnect() {
        owner.links.remove(this);
        breakPair();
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
        return pair == null ? "" : pair.owner.ip;
    }
}
