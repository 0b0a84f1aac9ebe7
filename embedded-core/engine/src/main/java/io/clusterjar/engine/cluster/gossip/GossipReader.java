package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ClusterFeature;
import org.jspecify.annotations.Nullable;

/** Applies what a packet reports about other nodes ({@code clusterProcessGossipSection}). */
final class GossipReader {
    private static final long FUTURE_TOLERANCE_MS = 500;

    private final Membership membership;
    private final ClusterState state;
    private final GossipSettings settings;
    private final MembershipTrace trace;
    private final RandomSource random;

    GossipReader(
            Membership membership,
            ClusterState state,
            GossipSettings settings,
            MembershipTrace trace,
            RandomSource random) {
        this.membership = membership;
        this.state = state;
        this.settings = settings;
        this.trace = trace;
        this.random = random;
    }

    void read(BusPacket packet, byte[] bytes, @Nullable KnownNode from, long nowMs) {
        int at = packet.gossipOffset;
        @Nullable KnownNode[] found = state.lookupAll(bytes, at, packet.gossipCount);
        for (int i = 0; i < packet.gossipCount; i++, at += BusCodec.GOSSIP_BYTES) {
            KnownNode node = found[i];
            if (node != null) {
                applyGossip(node, packet, bytes, at, from, nowMs);
            } else if (from != null) {
                addGossipedNode(BusCodec.gossipAt(bytes, at, packet.tls), nowMs);
            }
        }
    }

    private void addGossipedNode(GossipEntry entry, long nowMs) {
        if ((entry.flags() & NodeFlag.NOADDR) == 0
                && NodeIds.isValid(entry.id())
                && NodeIds.isSafeText(entry.ip())
                && state.lookup(entry.id()) == null // an earlier entry of this packet may have added it
                && !state.blacklist().contains(entry.id(), nowMs)) {
            int flags = entry.flags() & ~(NodeFlag.MYSELF | NodeFlag.EXTENSIONS);
            KnownNode added = state.create(entry.id(), NodeIds.random(random), flags, nowMs);
            added.updateAddress(entry.ip(), entry.port(), entry.tlsPort(), entry.busPort());
        }
    }

    private void applyGossip(
            KnownNode node, BusPacket packet, byte[] bytes, int at, @Nullable KnownNode from, long nowMs) {
        int flags = BusCodec.gossipFlags(bytes, at);
        boolean failing = (flags & (NodeFlag.FAIL | NodeFlag.PFAIL)) != 0;
        if (from != null && !node.isMyself() && readsFailuresOf(from)) {
            if (failing) {
                if (membership.reportsFailures(from) && node.addFailureReport(from, nowMs)) {
                    trace.onFailureReport(from, node, true);
                }
                membership.markFailedIfQuorum(node, nowMs);
            } else if (node.removeFailureReport(from)) {
                trace.onFailureReport(from, node, false);
            }
        }
        if (!failing && node.pingSentMs() == 0 && node.countFailureReports(nowMs, settings.nodeTimeoutMs() * 2) == 0) {
            long pongMs = BusCodec.gossipPongS(bytes, at) * 1000;
            if (settings.sharesClock() && pongMs <= nowMs + FUTURE_TOLERANCE_MS) {
                node.onGossipedPong(pongMs);
            }
        }
        if (node.hasFlag(NodeFlag.FAIL | NodeFlag.PFAIL) && !failing && (flags & NodeFlag.NOADDR) == 0) {
            updateAddressFromGossip(node, BusCodec.gossipAt(bytes, at, packet.tls));
        }
    }

    /** In Valkey, a node that has lost its vote can still withdraw its reports. */
    private boolean readsFailuresOf(KnownNode from) {
        return from.isMaster() || settings.has(ClusterFeature.FAILURE_REPORTS_OF_VOTERS);
    }

    /** Updates the address of an unreachable node from a peer that can reach it. */
    private static void updateAddressFromGossip(KnownNode node, GossipEntry entry) {
        if (!NodeIds.isSafeText(entry.ip())) {
            return;
        }
        if (!node.ip().equalsIgnoreCase(entry.ip())
                || node.port() != entry.port()
                || node.tlsPort() != entry.tlsPort()
                || node.busPort() != entry.busPort()) {
            node.updateAddress(entry.ip(), entry.port(), entry.tlsPort(), entry.busPort());
        }
    }
}
