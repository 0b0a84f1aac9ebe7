package io.clusterjar.gossip;

import io.clusterjar.config.Flaw;
import io.clusterjar.time.RandomSource;
import org.jspecify.annotations.Nullable;

/** Processes received bus packets ({@code clusterProcessPacket}). */
final class PacketRule {
    private static final long FUTURE_TOLERANCE_MS = 500;

    private final Membership membership;
    private final ClusterState state;
    private final GossipSettings settings;
    private final GossipActions actions;
    private final MembershipTrace trace;
    private final RandomSource random;
    private final BusSender sender;
    private final SlotRule slots;
    private final BusCounters counters;

    PacketRule(
            Membership membership,
            ClusterState state,
            GossipSettings settings,
            GossipActions actions,
            MembershipTrace trace,
            RandomSource random,
            BusSender sender,
            SlotRule slots,
            BusCounters counters) {
        this.membership = membership;
        this.state = state;
        this.settings = settings;
        this.actions = actions;
        this.trace = trace;
        this.random = random;
        this.sender = sender;
        this.slots = slots;
        this.counters = counters;
    }

    void handle(Link link, byte[] bytes, int offset, int length, long nowMs) {
        counters.countReceived(BusCodec.typeOf(bytes, offset));
        BusPacket packet = BusCodec.decodeInPlace(bytes, offset, length, settings.tlsCluster(), link.node());
        if (packet == null || !isSound(packet, link.node())) {
            return;
        }
        KnownNode from = senderOf(link, packet);
        if (from != null) {
            if ((packet.messageFlags & BusPacket.EXT_DATA) != 0) {
                from.knowsExtensions();
            }
            from.heard(nowMs);
            if (!from.inHandshake()) {
                readHeader(from, packet);
            }
        }
        if (packet.type.isPing()) {
            handlePing(link, packet, bytes, from, nowMs);
        } else if (from != null) {
            handleOther(packet, from, link, nowMs);
        }
    }

    /**
     * Returns true if the IDs and address are safe to persist. A corrupt {@code nodes.conf} would prevent a restart.
     */
    private static boolean isSound(BusPacket packet, @Nullable KnownNode likely) {
        return (likely != null && packet.sender.equals(likely.id()) || Ids.valid(packet.sender))
                && (packet.master.isEmpty() || Ids.valid(packet.master))
                && Ids.isPlain(packet.ip);
    }

    private @Nullable KnownNode senderOf(Link link, BusPacket packet) {
        KnownNode bound = link.node();
        if (bound != null && !bound.inHandshake()) {
            return bound;
        }
        KnownNode from = state.lookup(packet.sender);
        if (from != null && bound == null) {
            link.from(from);
        }
        return from;
    }

    private void readHeader(KnownNode from, BusPacket packet) {
        if (packet.currentEpoch > state.currentEpoch || settings.has(Flaw.BELIEVES_EVERY_EPOCH)) {
            state.currentEpoch = packet.currentEpoch;
        }
        if (packet.configEpoch > from.configEpoch()) {
            from.configEpoch(packet.configEpoch);
            state.todo(Todo.SAVE | Todo.FSYNC);
        }
        from.offset(packet.offset);
        if (state.myself().master() == from && (packet.messageFlags & BusPacket.PAUSED) != 0) {
            actions.onPausedMasterOffset(packet.offset);
        }
    }

    // ---- ping, pong, meet

    private void handlePing(Link link, BusPacket packet, byte[] bytes, @Nullable KnownNode from, long nowMs) {
        if (packet.type != BusType.PONG) {
            answer(link, packet, bytes, from, nowMs);
            if (link.closed()) {
                return;
            }
        }
        if (!link.inbound() && !checkIdentity(link, packet, from)) {
            return;
        }
        if (from != null) {
            from.noFailover((packet.flags & NodeFlag.NOFAILOVER) != 0);
            if (packet.type == BusType.PING && !from.inHandshake()) {
                updateAddress(from, link, packet);
            }
        }
        KnownNode bound = link.node();
        if (!link.inbound() && packet.type == BusType.PONG && bound != null) {
            bound.ponged(nowMs);
            recover(bound, nowMs);
        }
        if (from == null) {
            return;
        }
        readRole(from, packet);
        readSlots(from, packet);
        collide(from, packet);
        readGossip(packet, bytes, from, nowMs);
        readExtensions(packet, from, nowMs);
    }

    private void answer(Link link, BusPacket packet, byte[] bytes, @Nullable KnownNode from, long nowMs) {
        KnownNode myself = state.myself();
        if ((packet.type == BusType.MEET || myself.ip().isEmpty())
                && settings.announcedIp().isEmpty()
                && !link.localIp().equals(myself.ip())) {
            myself.ip(link.localIp());
            trace.log("IP address for this node updated to " + myself.ip());
            state.todo(Todo.SAVE);
        }
        if (from == null && packet.type == BusType.MEET) {
            KnownNode node = state.create(Ids.random(random), Ids.random(random), NodeFlag.HANDSHAKE, nowMs);
            String ip = packet.ip.isEmpty() ? link.peerIp() : packet.ip;
            node.movedTo(ip, packet.port, packet.tlsPort, packet.busPort);
            state.todo(Todo.SAVE);
            readGossip(packet, bytes, link.node(), nowMs);
        }
        sender.ping(link, BusType.PONG, nowMs);
    }

    /** Completes a handshake on an outbound link, or checks the sender's ID. Returns false to discard the packet. */
    private boolean checkIdentity(Link link, BusPacket packet, @Nullable KnownNode from) {
        KnownNode bound = link.node();
        if (bound == null) {
            return false;
        }
        if (bound.inHandshake()) {
            if (from != null) {
                updateAddress(from, link, packet);
                state.remove(bound);
                return false;
            }
            state.rename(bound, packet.sender);
            trace.log("Handshake with node " + bound.id() + " completed.");
            bound.introduced(packet.flags & (NodeFlag.MASTER | NodeFlag.REPLICA));
            if ((packet.messageFlags & BusPacket.EXT_DATA) != 0) {
                bound.knowsExtensions();
            }
            state.todo(Todo.SAVE);
        } else if (!bound.id().equals(packet.sender)) {
            bound.lostAddress();
            link.close();
            state.todo(Todo.SAVE);
            return false;
        }
        return true;
    }

    private void updateAddress(KnownNode node, Link link, BusPacket packet) {
        if (link == node.link()) {
            return;
        }
        String ip = packet.ip.isEmpty() ? link.peerIp() : packet.ip;
        if (node.port() == packet.port
                && node.busPort() == packet.busPort
                && node.tlsPort() == packet.tlsPort
                && node.ip().equals(ip)) {
            return;
        }
        node.movedTo(ip, packet.port, packet.tlsPort, packet.busPort);
        trace.log("Address updated for node " + node.id() + ", now " + ip + ":" + node.port());
        if (state.myself().master() == node) {
            actions.replicate(node);
        }
        state.todo(Todo.SAVE | Todo.STATE);
    }

    private void recover(KnownNode node, long nowMs) {
        if (node.is(NodeFlag.PFAIL)) {
            node.trusted();
            state.todo(Todo.SAVE | Todo.STATE);
            trace.onRecovered(node);
        } else if (node.isFailed()) {
            boolean old = nowMs - node.failMs() > settings.nodeTimeoutMs() * 2;
            if (node.isReplica() || node.slots().count() == 0 || old) {
                node.recovered();
                state.todo(Todo.SAVE | Todo.STATE);
                trace.onRecovered(node);
                trace.log("Clear FAIL state for node " + node.id() + " (" + node.nodename() + "):" + reachable(node));
            }
        }
    }

    private static String reachable(KnownNode node) {
        if (node.isReplica()) {
            return "replica is reachable again.";
        }
        return node.slots().count() == 0
                ? "master without slots is reachable again."
                : " is reachable again and nobody is serving its slots after some time.";
    }

    private void readRole(KnownNode from, BusPacket packet) {
        if (packet.master.isEmpty()) {
            state.makeMaster(from);
            return;
        }
        KnownNode known = from.master();
        KnownNode master = known != null && known.id().equals(packet.master) ? known : state.lookup(packet.master);
        if (from.isMaster()) {
            state.unbindAll(from);
            from.becomeReplica();
            state.todo(Todo.SAVE | Todo.STATE);
        }
        if (master != null && from.master() != master) {
            if (from.master() != null) {
                from.master().removeReplica(from);
            }
            master.addReplica(from);
            state.shardId(from, master.shardId());
            state.todo(Todo.SAVE);
        }
    }

    private void readSlots(KnownNode from, BusPacket packet) {
        KnownNode owner = from.isMaster() ? from : from.master();
        if (owner == null || owner.slots().equals(packet.slots)) {
            return;
        }
        if (from.isMaster()) {
            slots.claim(from, packet.configEpoch, packet.slots);
        }
        for (int slot = packet.slots.next(0); slot >= 0; slot = packet.slots.next(slot + 1)) {
            KnownNode current = state.owner(slot);
            if (current == null || current == from || state.unclaimed(slot)) {
                continue;
            }
            if (current.configEpoch() > packet.configEpoch) {
                if (from.link() != null && !settings.has(Flaw.SENDS_NO_UPDATE)) {
                    sender.update(from.link(), current);
                }
                break;
            }
        }
    }

    private void collide(KnownNode from, BusPacket packet) {
        KnownNode myself = state.myself();
        if (!myself.isMaster()
                || !from.isMaster()
                || packet.configEpoch != myself.configEpoch()
                || from.configEpoch() != myself.configEpoch()
                || from.id().compareTo(myself.id()) <= 0) {
            return;
        }
        state.takeEpoch();
        actions.saveConfig(true);
        trace.log("WARNING: configEpoch collision with node " + from.id() + ". configEpoch set to "
                + myself.configEpoch());
    }

    private void readGossip(BusPacket packet, byte[] bytes, @Nullable KnownNode from, long nowMs) {
        int at = packet.gossipAt;
        @Nullable KnownNode[] found = state.lookupAll(bytes, at, packet.gossipCount);
        for (int i = 0; i < packet.gossipCount; i++, at += BusCodec.GOSSIP_BYTES) {
            KnownNode node = found[i];
            if (node != null) {
                hear(node, packet, bytes, at, from, nowMs);
            } else if (from != null) {
                meet(BusCodec.gossipAt(bytes, at, packet.tls), nowMs);
            }
        }
    }

    private void meet(GossipEntry entry, long nowMs) {
        if ((entry.flags() & NodeFlag.NOADDR) == 0
                && Ids.valid(entry.id())
                && Ids.isPlain(entry.ip())
                && state.lookup(entry.id()) == null // an earlier entry of this packet may have added it
                && !state.forgotten().has(entry.id(), nowMs)) {
            int flags = entry.flags() & ~(NodeFlag.MYSELF | NodeFlag.EXTENSIONS);
            KnownNode added = state.create(entry.id(), Ids.random(random), flags, nowMs);
            added.movedTo(entry.ip(), entry.port(), entry.tlsPort(), entry.busPort());
        }
    }

    private void hear(KnownNode node, BusPacket packet, byte[] bytes, int at, @Nullable KnownNode from, long nowMs) {
        int flags = BusCodec.gossipFlags(bytes, at);
        boolean bad = (flags & (NodeFlag.FAIL | NodeFlag.PFAIL)) != 0;
        if (from != null && from.isMaster() && !node.isMyself()) {
            if (bad) {
                if (node.reportFailure(from, nowMs)) {
                    trace.onFailureReport(from, node, true);
                }
                membership.markFailedIfAgreed(node, nowMs);
            } else if (node.withdrawReport(from)) {
                trace.onFailureReport(from, node, false);
            }
        }
        if (!bad && node.pingSentMs() == 0 && node.failureReports(nowMs, settings.nodeTimeoutMs() * 2) == 0) {
            long pongMs = BusCodec.gossipPongS(bytes, at) * 1000;
            if (pongMs <= nowMs + FUTURE_TOLERANCE_MS) {
                node.othersHeardPong(pongMs);
            }
        }
        if (node.is(NodeFlag.FAIL | NodeFlag.PFAIL) && !bad && (flags & NodeFlag.NOADDR) == 0) {
            move(node, BusCodec.gossipAt(bytes, at, packet.tls));
        }
    }

    /** Updates the address of an unreachable node from a peer that can reach it. */
    private static void move(KnownNode node, GossipEntry entry) {
        if (!Ids.isPlain(entry.ip())) {
            return;
        }
        if (!node.ip().equalsIgnoreCase(entry.ip())
                || node.port() != entry.port()
                || node.tlsPort() != entry.tlsPort()
                || node.busPort() != entry.busPort()) {
            node.movedTo(entry.ip(), entry.port(), entry.tlsPort(), entry.busPort());
        }
    }

    private void readExtensions(BusPacket packet, KnownNode from, long nowMs) {
        KnownNode myself = state.myself();
        for (BusPacket.Forgotten gone : packet.forgotten) {
            KnownNode node = state.lookup(gone.id());
            if (node != null && node != myself && myself.master() != node && node != from) {
                state.forgotten().add(gone.id(), nowMs, gone.ttlS() * 1000);
                state.remove(node);
                state.todo(Todo.STATE | Todo.SAVE);
            }
        }
        if (from.called(plain(packet.hostname), plain(packet.nodename))) {
            state.todo(Todo.SAVE);
        }
        if (packet.shardId != null) {
            if (packet.shardId.equals(from.shardId()) || Ids.valid(packet.shardId)) {
                state.shardId(from, packet.shardId);
            }
        } else if (from.master() != null) {
            state.shardId(from, from.master().shardId());
        }
    }

    private static String plain(@Nullable String name) {
        return name != null && Ids.isPlain(name) ? name : "";
    }

    // ---- all other packets

    private void handleOther(BusPacket packet, KnownNode from, Link link, long nowMs) {
        switch (packet.type) {
            case FAIL -> fail(from, state.lookup(packet.about), nowMs);
            case PUBLISH, PUBLISHSHARD ->
                actions.deliver(packet.channel, packet.message, packet.type == BusType.PUBLISHSHARD);
            case AUTH_REQUEST -> actions.onVoteRequest(from, packet, nowMs);
            case AUTH_ACK -> {
                if (from.isMaster() && from.slots().count() > 0) {
                    actions.onVote(from, packet.currentEpoch);
                }
            }
            case MFSTART -> {
                if (from.master() == state.myself()) {
                    actions.onManualFailoverStart(from, nowMs);
                    sender.ping(link, BusType.PING, nowMs);
                }
            }
            case UPDATE -> update(packet);
            case MODULE, PING, PONG, MEET -> {}
        }
    }

    private void fail(KnownNode from, @Nullable KnownNode node, long nowMs) {
        if (node != null && !node.is(NodeFlag.FAIL | NodeFlag.MYSELF)) {
            node.failed(nowMs);
            state.todo(Todo.SAVE | Todo.STATE);
            trace.onFailed(node, false);
            trace.log("FAIL message received from " + from.id() + " (" + from.nodename() + ") about " + node.id() + " ("
                    + node.nodename() + ")");
        }
    }

    private void update(BusPacket packet) {
        KnownNode node = state.lookup(packet.about);
        if (node == null || node.configEpoch() >= packet.aboutEpoch) {
            return;
        }
        if (node.isReplica()) {
            state.makeMaster(node);
        }
        node.configEpoch(packet.aboutEpoch);
        state.todo(Todo.SAVE | Todo.FSYNC);
        slots.claim(node, packet.aboutEpoch, packet.aboutSlots);
    }
}
