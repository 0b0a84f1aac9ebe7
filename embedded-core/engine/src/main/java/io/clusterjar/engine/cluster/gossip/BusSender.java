package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ClusterFeature;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds bus packets from the cluster state and sends them. */
final class BusSender {
    private static final int MIN_GOSSIP = 3;
    /** A larger buffer, which only a published message needs, is released after use. */
    private static final int MAX_RETAINED_BYTES = 1 << 16;

    private static final byte[] EMPTY = {};

    private final ClusterState state;
    private final GossipSettings settings;
    private final LocalNodeView local;
    private final RandomSource random;
    private final BusCounters counters;
    /** The gossip section of the ping being built. */
    private final List<KnownNode> gossipNodes = new ArrayList<>();

    private byte[] bytes = EMPTY;
    private long pings;

    BusSender(
            ClusterState state,
            GossipSettings settings,
            LocalNodeView local,
            RandomSource random,
            BusCounters counters) {
        this.state = state;
        this.settings = settings;
        this.local = local;
        this.random = random;
        this.counters = counters;
    }

    BusPacket newPacket(BusType type) {
        return newPacket(type, List.of());
    }

    private BusPacket newPacket(BusType type, List<KnownNode> gossiped) {
        KnownNode myself = state.myself();
        KnownNode owner = myself.isReplica() && myself.master() != null ? myself.master() : myself;
        BusPacket packet = new BusPacket(type, gossiped);
        packet.sender = myself.id();
        packet.currentEpoch = state.currentEpoch;
        packet.configEpoch = owner.configEpoch();
        packet.offset = local.replicationOffset();
        packet.slots = owner.slots();
        packet.master = myself.master() == null ? "" : myself.master().id();
        packet.ip = settings.announcedIp();
        packet.tls = settings.tlsCluster();
        packet.port = settings.announcedPort();
        packet.tlsPort = settings.announcedTlsPort();
        packet.busPort = settings.announcedBusPort();
        packet.flags = myself.flags() & ~NodeFlag.EXTENSIONS;
        if (owner.isFailed() && settings.has(ClusterFeature.FAST_ELECTIONS)) {
            packet.flags |= NodeFlag.MASTER_FAILED;
        }
        packet.down = !state.ok;
        if (myself.isMaster() && local.isManualFailoverActive()) {
            packet.messageFlags |= BusPacket.PAUSED;
        }
        return packet;
    }

    void sendPing(BusLink link, BusType type, long nowMs) {
        @Nullable KnownNode receiver = link.node();
        gossipNodes.clear();
        BusPacket packet = newPacket(type, gossipNodes);
        packet.messageFlags |= BusPacket.EXT_DATA;
        if (receiver != null && receiver.hasFlag(NodeFlag.EXTENSIONS)) {
            addExtensions(packet, nowMs);
        }
        if (receiver != null && !link.inbound() && type == BusType.PING) {
            receiver.setPingSentMs(nowMs);
        }
        selectGossipNodes(receiver);
        send(link, packet);
    }

    private void addExtensions(BusPacket packet, long nowMs) {
        packet.hostname = settings.announcedHostname().isEmpty() ? null : settings.announcedHostname();
        packet.nodename = settings.announcedNodename().isEmpty() ? null : settings.announcedNodename();
        packet.shardId = state.myself().shardId();
        packet.clientDetails = state.myself().clientDetails();
        for (Map.Entry<String, Long> entry :
                state.blacklist().remainingTtlsS(nowMs).entrySet()) {
            // The last second is rounded up, so nodes that keep meeting a forgotten one would renew it for ever.
            if (entry.getValue() > 1 || !settings.isSite()) {
                packet.forgotten.add(new BusPacket.Forgotten(entry.getKey(), entry.getValue()));
            }
        }
    }

    private void selectGossipNodes(@Nullable KnownNode receiver) {
        List<KnownNode> nodes = state.snapshot();
        pings++;
        int fresh = nodes.size() - 2;
        int wanted = Math.min(fresh, Math.max(MIN_GOSSIP, nodes.size() / 10));
        int attempts = wanted * 3;
        while (fresh > 0 && gossipNodes.size() < wanted && attempts-- > 0) {
            KnownNode node = nodes.get(random.nextInt(nodes.size()));
            if (node.isMyself() || node == receiver || node.hasFlag(NodeFlag.PFAIL)) {
                continue;
            }
            if (node.hasFlag(NodeFlag.HANDSHAKE | NodeFlag.NOADDR)
                    || node.link() == null && node.slots().count() == 0) {
                fresh--;
                continue;
            }
            if (node.markGossiped(pings)) {
                gossipNodes.add(node);
                fresh--;
            }
        }
        for (int i = 0; i < nodes.size() && state.pfailCount > 0; i++) {
            KnownNode node = nodes.get(i);
            if (node.hasFlag(NodeFlag.PFAIL) && !node.hasFlag(NodeFlag.HANDSHAKE | NodeFlag.NOADDR)) {
                gossipNodes.add(
                        node); // PFAIL nodes are always included, so that failure reports reach a quorum in time
            }
        }
    }

    void sendUpdate(BusLink link, KnownNode subject) {
        BusPacket packet = newPacket(BusType.UPDATE);
        packet.subject = subject.id();
        packet.subjectEpoch = subject.configEpoch();
        packet.subjectSlots = state.claimedSlots(subject);
        send(link, packet);
    }

    void send(BusLink link, BusPacket packet) {
        if (!link.closed()) {
            int length = write(packet);
            counters.countSent(packet.type, length);
            link.send(bytes, length, packet.type);
            trim();
        }
    }

    private void trim() {
        if (bytes.length > MAX_RETAINED_BYTES) {
            bytes = EMPTY;
        }
    }

    /** Encodes a packet into {@link #bytes} and returns its length. */
    private int write(BusPacket packet) {
        int length = BusCodec.lengthBytes(packet);
        if (bytes.length < length) {
            bytes = new byte[length];
        }
        BusCodec.write(packet, bytes, length);
        return length;
    }

    /** Sends a packet to all connected nodes that have completed the handshake. */
    void broadcast(BusPacket packet) {
        broadcast(packet, _ -> true);
    }

    /** Sends a packet to all connected nodes that match {@code filter}. */
    void broadcast(BusPacket packet, Predicate<KnownNode> filter) {
        int length = write(packet);
        for (KnownNode node : state.snapshot()) {
            BusLink link = node.link();
            if (link != null && !node.isMyself() && !node.inHandshake() && filter.test(node)) {
                counters.countSent(packet.type, length);
                link.send(bytes, length, packet.type);
            }
        }
        trim();
    }

    /** Sends a pong to all connected nodes. */
    void broadcastPong(long nowMs) {
        sendPongs(_ -> true, nowMs);
    }

    /** Sends a pong to the replicas of this node or of its master. */
    void pongLocalReplicas(long nowMs) {
        sendPongs(this::isLocalReplica, nowMs);
    }

    private void sendPongs(Predicate<KnownNode> filter, long nowMs) {
        for (KnownNode node : state.snapshot()) {
            BusLink link = node.link();
            if (link != null && !node.isMyself() && !node.inHandshake() && filter.test(node)) {
                sendPing(link, BusType.PONG, nowMs);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // the cluster state has one object per node
    private boolean isLocalReplica(KnownNode node) {
        KnownNode myself = state.myself();
        return node.master() != null && (node.master() == myself || node.master() == myself.master());
    }
}
