package io.clusterjar.engine.cluster.gossip;

import org.jspecify.annotations.Nullable;

/** The links, ping times and failure reports of a peer: the part of {@link KnownNode} that changes with every ping. */
abstract sealed class PeerState extends GossipFields permits KnownNode {
    private final NodeCheckSchedule schedule;
    /** The index in {@link NodeCheckSchedule}. */
    private int scheduleIndex;

    private @Nullable BusLink inboundLink;
    /** True if the cluster was formed with both nodes, so that their first link needs no initial ping. */
    private boolean skipInitialPing;

    private long dataReceivedMs;
    /** The cron run before which a node that backs off does not dial this peer again. */
    private long nextDialTick;

    /** The time since which the peer should have opened a link, or 0 if it is not expected to. */
    private long inboundAwaitedMs;

    /** True from the formation of a cluster until the peer identifies its link or turns out not to know this node. */
    private boolean inboundAssumed;

    PeerState(NodeCheckSchedule schedule) {
        this.schedule = schedule;
    }

    /** Returns the outbound link. */
    public final @Nullable BusLink link() {
        return link;
    }

    public final @Nullable BusLink inboundLink() {
        return inboundLink;
    }

    final void setLink(BusLink newLink) {
        link = newLink;
    }

    /** Sets the inbound link and closes the previous one. */
    final void setInboundLink(BusLink newLink) {
        if (inboundLink != null && inboundLink != newLink) {
            inboundLink.close();
        }
        inboundLink = newLink;
        inboundAwaitedMs = 0;
        inboundAssumed = false;
    }

    /** Returns true once per {@code timeoutMs} while the peer has no link to this node. */
    final boolean pollInboundOverdue(long nowMs, long timeoutMs) {
        if (inboundLink != null || inboundAssumed) {
            return false;
        }
        boolean overdue = inboundAwaitedMs != 0 && nowMs - inboundAwaitedMs > timeoutMs;
        if (overdue || inboundAwaitedMs == 0) {
            inboundAwaitedMs = nowMs;
        }
        return overdue;
    }

    /** Records that the peer has replied as to a stranger, so that it has no unidentified link to this node either. */
    final void onUnrecognised() {
        inboundAssumed = false;
    }

    final void closeLink() {
        if (link != null) {
            link.close();
        }
    }

    final void closeLinks() {
        closeLink();
        if (inboundLink != null) {
            inboundLink.close();
        }
    }

    final void onLinkClosed(BusLink closed) {
        if (link == closed) {
            link = null;
            skipInitialPing = false; // the next link must ping, because pings on this one will not be answered
            schedule.markDue(this);
        }
        if (inboundLink == closed) {
            inboundLink = null;
        }
    }

    /** Marks the peer as known since the cluster was formed, with its last pong at {@code pongMs}. */
    final void markConverged(long pongMs) {
        skipInitialPing = true;
        inboundAssumed = true;
        onPong(pongMs);
    }

    /** Returns true if the current link needs no initial ping, and clears that flag for later links. */
    final boolean takeSkipInitialPing() {
        boolean skips = skipInitialPing;
        skipInitialPing = false;
        return skips;
    }

    // ---- pings and pongs

    /** Returns the time of the pending ping, or 0 if there is none. */
    public final long pingSentMs() {
        return pingSentMs;
    }

    /** Sets the time at which the pending ping was sent or attempted; 0 for none. */
    final void setPingSentMs(long atMs) {
        pingSentMs = atMs;
    }

    /** Returns the time that counts towards the node timeout: since the pending ping, or since any later packet. */
    public final long silenceMs(long nowMs) {
        return pingSentMs == 0 ? 0 : nowMs - Math.max(pingSentMs, dataReceivedMs);
    }

    public final long pongReceivedMs() {
        return pongReceivedMs;
    }

    final void onPong(long nowMs) {
        pongReceivedMs = nowMs;
        pingSentMs = 0;
    }

    /** Advances the pong time to a value reported in gossip. */
    final void onGossipedPong(long atMs) {
        pongReceivedMs = Math.max(pongReceivedMs, atMs);
    }

    /** Returns the time of the last packet of any type. */
    final long dataReceivedMs() {
        return dataReceivedMs;
    }

    final void onDataReceived(long nowMs) {
        dataReceivedMs = nowMs;
        nextDialTick = 0; // the peer is running
    }

    final long nextDialTick() {
        return nextDialTick;
    }

    final void setNextDialTick(long tick) {
        nextDialTick = tick;
    }

    /** Adds {@code skippedMs} to the timestamps from {@code liveSinceMs} onwards. */
    final void onPingsSkipped(long liveSinceMs, long skippedMs) {
        pingSentMs = shifted(pingSentMs, liveSinceMs, skippedMs);
        pongReceivedMs = shifted(pongReceivedMs, liveSinceMs, skippedMs);
        dataReceivedMs = shifted(dataReceivedMs, liveSinceMs, skippedMs);
        inboundAwaitedMs = shifted(inboundAwaitedMs, liveSinceMs, skippedMs);
        if (failureReports != null) {
            failureReports.shift(liveSinceMs, skippedMs);
        }
    }

    private static long shifted(long atMs, long liveSinceMs, long skippedMs) {
        return atMs != 0 && atMs >= liveSinceMs ? atMs + skippedMs : atMs;
    }

    /** Marks the peer as included in the ping with that number. Returns false if it already was. */
    final boolean markGossiped(long ping) {
        boolean first = lastGossipPing != ping;
        lastGossipPing = ping;
        return first;
    }

    // ---- failure reports

    /** Adds or refreshes a failure report. Returns true if it is new. */
    final boolean addFailureReport(KnownNode reporter, long nowMs) {
        if (failureReports == null) {
            failureReports = new FailureReports();
        }
        return failureReports.add(reporter, nowMs);
    }

    final boolean removeFailureReport(KnownNode reporter) {
        return failureReports != null && failureReports.remove(reporter);
    }

    /** Discards reports older than {@code ttlMs} and returns the number that remain. */
    public final int countFailureReports(long nowMs, long ttlMs) {
        if (failureReports == null) {
            return 0;
        }
        int reports = failureReports.count(nowMs, ttlMs);
        if (reports == 0) {
            failureReports = null;
        }
        return reports;
    }

    // ---- cron schedule

    final int scheduleIndex() {
        return scheduleIndex;
    }

    final void scheduleIndex(int index) {
        scheduleIndex = index;
    }
}
