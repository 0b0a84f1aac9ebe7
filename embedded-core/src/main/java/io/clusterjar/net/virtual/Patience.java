package io.clusterjar.net.virtual;

import org.jspecify.annotations.Nullable;

/**
 * The retransmission and keepalive timeouts of one end of a stream. The timers run only while the link is black-holed.
 * Used on that end's loop or at a safepoint.
 */
public final class Patience {
    private final Lane lane;
    private final TcpTimes times;
    private final Runnable whenLost;
    /** Send time of the oldest unacknowledged data. */
    private long sentNs = TcpTimes.NEVER;

    private long endNs = TcpTimes.NEVER;
    private boolean orphaned;
    private Lane.@Nullable Deadline retransmissions;
    private Lane.@Nullable Deadline probes;

    public Patience(Lane lane, TcpTimes times, Runnable whenLost) {
        this.lane = lane;
        this.times = times;
        this.whenLost = whenLost;
    }

    /**
     * Starts the retransmission timeout for data that was sent at {@code atNs} and lost.
     *
     * @param closed true if the process has closed the stream, which selects the shorter orphan timeout
     */
    public void unheard(long atNs, boolean closed) {
        orphaned = closed;
        sentNs = Math.min(sentNs, atNs);
        long untilNs =
                orphaned ? Math.max(sentNs + times.orphanPatienceNs(), lane.nowNs()) : sentNs + times.patienceNs();
        if (retransmissions == null || untilNs < endNs) {
            stopSending();
            endNs = untilNs;
            retransmissions = lane.schedule(untilNs, this::lost);
        }
    }

    /** Starts the keepalive timeout, unless it is already running. */
    public void ask(KeepAlive keepAlive) {
        if (probes == null) {
            probes = lane.schedule(lane.nowNs() + keepAlive.patienceNs(), this::unanswered);
        }
    }

    /** Times out unless data is unacknowledged, in which case TCP sends no keepalive probes. */
    private void unanswered() {
        probes = null;
        if (retransmissions == null) {
            lost();
        }
    }

    private void lost() {
        stop();
        whenLost.run();
    }

    /** Cancels the timers when the link heals, unless the last retransmission has already been sent. */
    void healed() {
        stopAsking();
        if (retransmissions != null && times.nextNs(sentNs, lane.nowNs(), orphaned) < endNs) {
            stopSending();
            sentNs = TcpTimes.NEVER;
        }
    }

    public void stop() {
        stopAsking();
        stopSending();
        sentNs = TcpTimes.NEVER;
    }

    private void stopAsking() {
        if (probes != null) {
            probes.cancel();
            probes = null;
        }
    }

    private void stopSending() {
        if (retransmissions != null) {
            retransmissions.cancel();
            retransmissions = null;
        }
    }
}
