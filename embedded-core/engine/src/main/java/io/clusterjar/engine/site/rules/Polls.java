package io.clusterjar.engine.site.rules;

import io.clusterjar.engine.site.rules.PollResult.NoReport;
import io.clusterjar.engine.site.rules.PollResult.Report;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Asks other copies for their status, one request at a time each, and keeps the latest results. */
final class Polls {
    static final int TICKS_PER_SECOND = 10;
    static final int MAX_PEERS = 2 * Term.MAX_MEMBERS;

    private static final class Peer {
        PollResult result = NoReport.PENDING;
        /** True from a request or a broken connection until the next result. */
        boolean owesResult;

        boolean inFlight;
        long silentTicks;
        long ticksSinceRequest = Integer.MAX_VALUE;
    }

    private final ElectionPorts ports;
    private final Map<String, Peer> peers = new TreeMap<>();

    Polls(ElectionPorts ports) {
        this.ports = ports;
    }

    /** Returns a period that grows from one tick to a second with the age of a problem. */
    static long backoffTicks(long ageTicks) {
        return Math.min(1 + ageTicks / TICKS_PER_SECOND, TICKS_PER_SECOND);
    }

    /** Sends the requests that are due, and forgets all other copies than {@code ids}. */
    void onTick(Collection<String> ids, long periodTicks) {
        retain(ids);
        int timeoutTicks = ports.nodeTimeoutTicks();
        for (String id : ids) {
            Peer peer = peers.computeIfAbsent(id, _ -> new Peer());
            if (peer.owesResult && ++peer.silentTicks >= timeoutTicks) {
                peer.result = NoReport.UNREACHABLE;
            }
            // A second connection within the timeout tells a dead connection from a dead node.
            long dueTicks = peer.inFlight
                    ? Math.max(timeoutTicks / 2, TICKS_PER_SECOND)
                    : peer.owesResult || peer.result == NoReport.PENDING ? backoffTicks(peer.silentTicks) : periodTicks;
            if (++peer.ticksSinceRequest >= dueTicks) {
                peer.ticksSinceRequest = 0;
                peer.inFlight = true;
                peer.owesResult = true;
                ports.poll(id);
            }
        }
    }

    void retain(Collection<String> ids) {
        for (Iterator<String> known = peers.keySet().iterator(); known.hasNext(); ) {
            String id = known.next();
            if (!ids.contains(id)) {
                known.remove();
                ports.stopPolling(id);
            }
        }
    }

    /** Discards the reports, and asks for new ones. A copy that was unreachable stays so. */
    void forgetReports() {
        for (Peer peer : peers.values()) {
            if (peer.result instanceof Report) {
                peer.result = NoReport.PENDING;
            }
        }
    }

    void onResult(String id, PollResult result) {
        Peer peer = peers.get(id);
        if (peer != null) {
            peer.result = result;
            peer.inFlight = false;
            peer.owesResult = false;
            peer.silentTicks = 0;
        }
    }

    void onDisconnected(String id) {
        Peer peer = peers.get(id);
        if (peer != null) {
            peer.inFlight = false;
            peer.owesResult = true;
        }
    }

    PollResult resultOf(String id) {
        Peer peer = peers.get(id);
        return peer == null ? NoReport.PENDING : peer.result;
    }

    boolean has(NoReport result) {
        return peers.values().stream().anyMatch(peer -> peer.result == result);
    }

    /** Returns the reports, without those of other histories than that of {@code own}. */
    List<Report> reports(@Nullable CopyPosition own) {
        List<Report> reports = new ArrayList<>();
        for (Peer peer : peers.values()) {
            if (peer.result instanceof Report report && !CopyPosition.areUnrelated(report.position(), own)) {
                reports.add(report);
            }
        }
        return reports;
    }
}
