package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.ClusterFeature;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The gossip state machine of one node. It keeps a link to every peer, sends pings, detects failures and resolves slot
 * ownership. Events carry the current time, and actions go to {@link GossipActions}. Confined to the node's thread.
 */
public final class Membership {

    /** The interval between calls of {@link #onCron}. */
    public static final long CRON_PERIOD_MS = 100;

    private static final long MIN_HANDSHAKE_TIMEOUT_MS = 1000;
    private static final int TICKS_PER_RANDOM_PING = 10;
    private static final int DIAL_BACKOFF_TICKS = 10;
    private static final int THROTTLED_DIALS_PER_TIMEOUT = 20;
    private static final int RANDOM_PING_SAMPLE = 5;

    private final ClusterState state;
    private final GossipSettings settings;
    private final LocalNodeView local;
    private final GossipActions actions;
    private final MembershipTrace trace;
    private final RandomSource random;
    private final NodeCheckSchedule schedule;
    private final BusCounters counters = new BusCounters();
    private final BusSender sender;
    private final SlotClaims slots;
    private final ClusterHealth health;
    private final ReplicaMigration migration;
    private final PacketProcessor packets;
    private long ticks;
    /** The value of {@code cluster-announce-ip} at the last refresh, or empty. */
    private String announcedIp = "";

    public Membership(
            ClusterState state,
            GossipSettings settings,
            LocalNodeView local,
            GossipActions actions,
            MembershipTrace trace,
            RandomSource random) {
        this.state = state;
        this.settings = settings;
        this.local = local;
        this.actions = actions;
        this.trace = trace;
        this.random = random;
        schedule = state.schedule;
        sender = new BusSender(state, settings, local, random, counters);
        slots = new SlotClaims(state, settings, local, actions, trace);
        health = new ClusterHealth(state, settings, local, trace);
        migration = new ReplicaMigration(state, settings, slots);
        packets = new PacketProcessor(this, state, settings, actions, trace, random, sender, slots, counters);
        refreshMyself();
    }

    public BusCounters counters() {
        return counters;
    }

    // ---- events

    /** Handles the establishment of a link opened by {@link GossipActions#connect}. */
    public void onConnected(BusLink link, long nowMs) {
        KnownNode node = link.node();
        if (link.closed() || node == null) {
            return;
        }
        if (node.takeSkipInitialPing()) {
            return;
        }
        long pendingMs = node.pingSentMs();
        sender.sendPing(link, node.hasFlag(NodeFlag.MEET) ? BusType.MEET : BusType.PING, nowMs);
        if (pendingMs != 0) {
            node.setPingSentMs(pendingMs); // a reconnect must not reset the failure detection timer
        }
        if (!node.inHandshake() || !settings.has(ClusterFeature.REPEATED_MEET)) {
            node.clearMeet();
        }
    }

    /**
     * Handles a failed connection attempt or a broken link. In Redis, that does not start the node timeout. The next
     * regular ping does, which the cron queues on a link that is still connecting. A site does not wait for that ping.
     */
    public void onClosed(BusLink link, long nowMs) {
        KnownNode node = link.node();
        boolean current = node != null && node.link() == link;
        link.detach();
        if (settings.isSite() && current && node != null && node.pingSentMs() == 0 && settings.reconnects()) {
            node.setPingSentMs(nowMs);
        }
    }

    /** Handles a complete packet. Returns true if the link is still open. */
    public boolean onPacket(BusLink link, byte[] bytes, int offset, int length, long nowMs) {
        packets.handle(link, bytes, offset, length, nowMs);
        return !link.closed();
    }

    public void onProtocolError(BusLink link) {
        link.close();
    }

    /** Performs the periodic work of {@code clusterCron}. */
    public void onCron(long nowMs) {
        refreshMyself();
        String failoverReplicaId = state.myself().isMaster() ? local.manualFailoverReplica() : null;
        long sendLimitBytes = settings.linkSendBufferLimitBytes();
        startRound(nowMs, sendLimitBytes != 0 || failoverReplicaId != null);
        connect(sendLimitBytes, nowMs);
        if (ticks++ % TICKS_PER_RANDOM_PING == 0 && settings.pingsRandomNodes()) {
            pingRandomNode(nowMs);
        }
        boolean suspected = checkNodes(failoverReplicaId, nowMs);
        KnownNode myself = state.myself();
        KnownNode master = myself.master();
        if (master != null
                && !local.isReplicating()
                && !master.hasFlag(NodeFlag.NOADDR)
                && !master.ip().isEmpty()) {
            actions.replicate(master);
        }
        if (myself.isReplica()) {
            migration.cron(nowMs);
        }
        if (suspected || !state.ok) {
            health.update(nowMs);
        }
    }

    /** Returns true while this restarted master waits to learn whether it was failed over. */
    public boolean isStarting(long nowMs) {
        return health.isStarting(nowMs);
    }

    public void updateHealth(long nowMs) {
        health.update(nowMs);
    }

    /**
     * Starts as a member of a converged cluster: without the start-up delay or initial pings, and with random last pong
     * times. Otherwise all nodes would ping each other in lockstep every half node timeout, which is a million
     * simultaneous pings with 1,000 nodes.
     */
    public void startConverged(long nowMs) {
        health.skipStartDelay();
        health.update(nowMs);
        for (KnownNode node : state.nodes()) {
            if (!node.isMyself()) {
                markConverged(node, nowMs);
            }
        }
        connectAll(nowMs);
    }

    /** Treats {@code node} as an established peer whose first link needs no initial ping. */
    public void markConverged(KnownNode node, long nowMs) {
        node.markExtensionsSupported();
        int maxAgeMs = (int) Math.min(settings.nodeTimeoutMs() / 2, Integer.MAX_VALUE - 1);
        node.markConverged(nowMs - random.nextInt(maxAgeMs + 1));
    }

    /** Lets a master serve immediately. The caller must know that it has not been failed over. */
    public void skipStartDelay() {
        health.skipStartDelay();
    }

    /** Re-reads the announced address and names from the configuration. */
    public void refreshAnnouncement() {
        refreshMyself();
    }

    /** Lists nodes of the same machine at the IP address that this node announces, if it announces one. */
    public void listAtAnnouncedIp(List<String> ids) {
        refreshMyself();
        for (String id : ids) {
            KnownNode node = state.lookup(id);
            if (node != null && !announcedIp.isEmpty() && !node.ip().isEmpty() && !announcedIp.equals(node.ip())) {
                node.updateAddress(announcedIp, node.port(), node.tlsPort(), node.busPort());
                state.defer(ClusterTodo.SAVE);
            }
        }
    }

    private void refreshMyself() {
        KnownNode myself = state.myself();
        myself.ports(settings.announcedPort(), settings.announcedTlsPort(), settings.announcedBusPort());
        String ip = settings.announcedIp();
        if (!ip.isEmpty()) {
            myself.ip(ip);
        } else if (!announcedIp.isEmpty()) {
            myself.ip(""); // learned again from the next ping
        }
        announcedIp = ip;
        if (myself.setNames(settings.announcedHostname(), settings.announcedNodename())) {
            state.defer(ClusterTodo.SAVE);
        }
        if (myself.setClientDetails(settings.clientDetails())) {
            state.defer(ClusterTodo.SAVE);
        }
        myself.setNoFailover(settings.replicaNoFailover());
    }

    /** Opens all missing links. */
    public void connectAll(long nowMs) {
        startRound(nowMs, true);
        connect(settings.linkSendBufferLimitBytes(), nowMs);
    }

    private void startRound(long nowMs, boolean checkAll) {
        schedule.startRound(state.snapshot(), settings.nodeTimeoutMs(), settings.pingIntervalMs(), nowMs, checkAll);
    }

    private void connect(long sendLimitBytes, long nowMs) {
        int pfailCount = 0;
        for (int i = schedule.nextDue(0); i >= 0; i = schedule.nextDue(i + 1)) {
            KnownNode node = schedule.node(i);
            if (sendLimitBytes != 0) {
                closeIfOverLimit(node.link(), sendLimitBytes);
                closeIfOverLimit(node.inboundLink(), sendLimitBytes);
            }
            if (node.hasFlag(NodeFlag.MYSELF | NodeFlag.NOADDR)) {
                continue;
            }
            if (node.hasFlag(NodeFlag.PFAIL)) {
                pfailCount++;
            }
            if (!settings.reconnects()) {
                continue;
            }
            if (node.inHandshake() && nowMs - node.createdMs() > handshakeTimeoutMs()) {
                state.remove(node);
            } else if (node.link() == null) {
                dialIfDue(node, nowMs);
            } else if (settings.has(ClusterFeature.REPEATED_MEET)) {
                meetIfForgotten(node, node.link(), nowMs);
            }
        }
        state.pfailCount = pfailCount;
    }

    private void dialIfDue(KnownNode node, long nowMs) {
        if (!backsOff(node, nowMs) || ticks >= node.nextDialTick()) {
            node.setNextDialTick(ticks + (settings.isSite() ? DIAL_BACKOFF_TICKS : throttledDialTicks()));
            node.setLink(actions.connect(node, node.ip(), node.busPort(), nowMs));
        }
    }

    /**
     * Redis dials in every cron run. A site backs off after the node timeout, which does not delay failure detection.
     * Valkey 9 backs off at once, unless the cluster is too large to dial one node per run in half a node timeout.
     */
    private boolean backsOff(KnownNode node, long nowMs) {
        if (settings.isSite()) {
            return node.pingSentMs() != 0 && nowMs - node.pingSentMs() > settings.nodeTimeoutMs();
        }
        return settings.has(ClusterFeature.THROTTLED_RECONNECTS)
                && node.inboundLink() == null
                && state.nodes().size() * CRON_PERIOD_MS < settings.nodeTimeoutMs() / 2;
    }

    private long throttledDialTicks() {
        return Math.ceilDiv(settings.nodeTimeoutMs() / THROTTLED_DIALS_PER_TIMEOUT, CRON_PERIOD_MS);
    }

    long handshakeTimeoutMs() {
        return Math.max(MIN_HANDSHAKE_TIMEOUT_MS, settings.nodeTimeoutMs());
    }

    /** Meets a reachable peer that does not connect back: its handshake has timed out, or it was reset. */
    private void meetIfForgotten(KnownNode node, BusLink link, long nowMs) {
        if (!node.hasFlag(NodeFlag.HANDSHAKE | NodeFlag.PFAIL | NodeFlag.FAIL)
                && node.pollInboundOverdue(nowMs, handshakeTimeoutMs())) {
            sender.sendPing(link, BusType.MEET, nowMs);
        }
    }

    private void closeIfOverLimit(@Nullable BusLink link, long limitBytes) {
        if (link != null && link.queuedBytes() > limitBytes) {
            counters.bufferLimitExceeded++;
            trace.onSendBufferExceeded(link.queuedBytes());
            link.close();
        }
    }

    private void pingRandomNode(long nowMs) {
        List<KnownNode> nodes = state.snapshot();
        KnownNode oldest = null;
        for (int i = 0; i < RANDOM_PING_SAMPLE; i++) {
            KnownNode node = nodes.get(random.nextInt(nodes.size()));
            if (node.link() == null || node.pingSentMs() != 0 || node.hasFlag(NodeFlag.MYSELF | NodeFlag.HANDSHAKE)) {
                continue;
            }
            if (oldest == null || oldest.pongReceivedMs() > node.pongReceivedMs()) {
                oldest = node;
            }
        }
        if (oldest != null && oldest.link() != null) {
            sender.sendPing(oldest.link(), BusType.PING, nowMs);
        }
    }

    private boolean checkNodes(@Nullable String failoverReplicaId, long nowMs) {
        boolean suspected = false;
        for (int i = schedule.nextDue(0); i >= 0; i = schedule.nextDue(i + 1)) {
            KnownNode node = schedule.node(i);
            if (!node.hasFlag(NodeFlag.MYSELF | NodeFlag.NOADDR | NodeFlag.HANDSHAKE)) {
                suspected |= checkNode(node, failoverReplicaId, nowMs);
            }
            schedule.reschedule(i);
        }
        return suspected;
    }

    /** Reconnects, pings or flags one node as needed. Returns true if it was newly marked as PFAIL. */
    private boolean checkNode(KnownNode node, @Nullable String failoverReplicaId, long nowMs) {
        long timeoutMs = settings.nodeTimeoutMs();
        long pingDelayMs = nowMs - node.pingSentMs();
        BusLink link = node.link();
        // Behind a firewall, a node of a site still sends, but is of no use as a master.
        boolean needsPong = settings.isSite() && pingDelayMs > timeoutMs;
        long dataDelayMs = needsPong ? pingDelayMs : nowMs - node.dataReceivedMs();
        if (link != null
                && node.pingSentMs() != 0
                && nowMs - link.createdMs() > timeoutMs
                && pingDelayMs > timeoutMs / 2
                && dataDelayMs > timeoutMs / 2) {
            link.close(); // the connection may be stuck although the node is healthy
        }
        link = node.link();
        if (link != null && node.pingSentMs() == 0 && nowMs - node.pongReceivedMs() > settings.pingIntervalMs()) {
            sender.sendPing(link, BusType.PING, nowMs);
            return false;
        }
        if (link != null && failoverReplicaId != null && node.id().equals(failoverReplicaId)) {
            sender.sendPing(link, BusType.PING, nowMs);
            return false;
        }
        if (node.pingSentMs() == 0) {
            return false;
        }
        if (Math.min(pingDelayMs, dataDelayMs) > timeoutMs && !node.hasFlag(NodeFlag.PFAIL | NodeFlag.FAIL)) {
            node.markPfail();
            trace.onSuspected(node);
            if (state.myself().isMaster() && state.size() == 1) {
                markFailedIfQuorum(node, nowMs); // there is no other master to confirm the failure
            }
            return true;
        }
        return false;
    }

    void markFailedIfQuorum(KnownNode node, long nowMs) {
        if (!node.hasFlag(NodeFlag.PFAIL) || node.isFailed()) {
            return;
        }
        int failures = node.countFailureReports(nowMs, settings.nodeTimeoutMs() * 2);
        if (reportsFailures(state.myself())) {
            failures++;
        }
        if (failures >= state.quorum()) {
            markFailed(node, "quorum reached", nowMs);
        }
    }

    /** Returns true if the suspicions of {@code node} count towards the quorum. */
    boolean reportsFailures(KnownNode node) {
        return settings.has(ClusterFeature.FAILURE_REPORTS_OF_VOTERS) ? node.isVoter() : node.isMaster();
    }

    /** Marks a node as FAIL and broadcasts that. */
    void markFailed(KnownNode node, String reason, long nowMs) {
        packets.markFail(node, nowMs);
        trace.onFailed(node, true);
        trace.log("Marking node " + node.id() + " (" + node.nodename() + ") as failing (" + reason + ").");
        BusPacket packet = sender.newPacket(BusType.FAIL);
        packet.subject = node.id();
        sender.broadcast(packet);
    }

    // ---- operations for commands and elections

    /**
     * Starts a handshake with the node at an address.
     *
     * @param port the client port; the TLS port with {@code tls-cluster}
     * @return false if a handshake with that address is already in progress
     */
    public boolean meet(String ip, int port, int busPort, long nowMs) {
        for (KnownNode node : state.nodes()) {
            if (node.inHandshake() && node.ip().equalsIgnoreCase(ip) && node.busPort() == busPort) {
                return false;
            }
        }
        KnownNode node =
                state.create(NodeIds.random(random), NodeIds.random(random), NodeFlag.HANDSHAKE | NodeFlag.MEET, nowMs);
        boolean tls = settings.tlsCluster();
        node.updateAddress(ip, tls ? 0 : port, tls ? port : 0, busPort);
        return true;
    }

    /** Moves all timestamps with the wall clock. */
    public void onClockShifted(long deltaMs) {
        for (KnownNode node : state.nodes()) {
            node.onClockShifted(deltaMs);
        }
        state.blacklist().onClockShifted(deltaMs);
        health.onClockShifted(deltaMs);
    }

    /** Replaces the link to a node that seems healthy, so that it is flagged if it accepts no new connection. */
    public void redial(KnownNode node, long nowMs) {
        if (node.pingSentMs() == 0) {
            node.closeLink();
            node.setPingSentMs(nowMs);
        }
    }

    /** Removes a node and blacklists it temporarily. Pings propagate the blacklist. */
    public void forget(KnownNode node, long nowMs) {
        state.blacklist().add(node.id(), nowMs, settings.blacklistTtlMs());
        state.remove(node);
        state.defer(ClusterTodo.STATE | ClusterTodo.SAVE);
    }

    /** Makes this node, which must own no slots, a replica of {@code master}. */
    public void replicate(KnownNode master) {
        if (!settings.has(ClusterFeature.SHARD_AWARE_ROLES) || state.myself().master() != master) {
            slots.replicate(master, false);
        }
    }

    /** Like {@link #replicate}, for a master that has taken over this node's shard. */
    public void followSuccessor(KnownNode master) {
        slots.replicate(master, true);
    }

    /** Broadcasts a Pub/Sub message to all nodes, or to the nodes of this shard. */
    public void publish(byte[] channel, byte[] message, boolean shard) {
        BusPacket packet = sender.newPacket(shard ? BusType.PUBLISHSHARD : BusType.PUBLISH);
        packet.channel = channel.clone();
        packet.message = message.clone();
        String myShardId = state.myself().shardId();
        sender.broadcast(packet, node -> !shard || node.shardId().equals(myShardId));
    }

    /** Broadcasts this node's configuration immediately. */
    public void broadcastPong(long nowMs) {
        sender.broadcastPong(nowMs);
    }

    /** Sends this node's state to the other replicas of its master. */
    public void pongSiblings(long nowMs) {
        sender.pongLocalReplicas(nowMs);
    }

    public void requestVotes(boolean force) {
        BusPacket packet = sender.newPacket(BusType.AUTH_REQUEST);
        if (force) {
            packet.messageFlags |= BusPacket.FORCE_ACK;
        }
        sender.broadcast(packet);
    }

    public void vote(KnownNode candidate) {
        sendTo(candidate, BusType.AUTH_ACK);
    }

    /** Sends MFSTART, which asks the master to pause for a manual failover. */
    public void requestPause(KnownNode master) {
        sendTo(master, BusType.MFSTART);
    }

    private void sendTo(KnownNode node, BusType type) {
        if (node.link() != null) {
            sender.send(node.link(), sender.newPacket(type));
        }
    }

    /** Returns true if every other replica has failed or has announced an offset above 0. */
    public boolean knowsOffsetsOfLiveReplicas() {
        for (KnownNode node : state.nodes()) {
            if (node.isReplica() && !node.isMyself() && !node.isFailed() && node.offset() <= 0) {
                return false;
            }
        }
        return true;
    }

    /** Takes over the master's slots with config epoch {@code epoch}, after an election or a takeover. */
    public void promote(long epoch, long nowMs) {
        KnownNode myself = state.myself();
        KnownNode old = myself.master();
        if (old == null) {
            return;
        }
        myself.configEpoch(Math.max(myself.configEpoch(), epoch));
        state.makeMaster(myself);
        state.transferSlots(old, myself);
        health.update(nowMs);
        actions.saveConfig(true);
        broadcastPong(nowMs);
    }
}
