package io.clusterjar.internal.deployment;

import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.runtime.virtualnet.LinkConditions;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.LinkRule;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * The pings by which one running server watches another. Used at a safepoint.
 *
 * @param timeoutMs the silence after which the observer regards the peer as lost
 * @param silenceMs the time that has counted towards that timeout so far
 */
record Heartbeat(Server observer, Server peer, StreamPlane plane, long timeoutMs, long silenceMs) {
    /**
     * A ping is overdue after this fraction of the timeout. Before that, it arrives in time on a healed link: TCP
     * doubles its retransmission timeout, so the rest of the wait is at most as long again.
     */
    private static final int OVERDUE_DIVISOR = 3;

    /** Returns why the timeout may expire, if it may. */
    Optional<String> findProblem() {
        long thereNs = stallNs(observer, peer);
        long backNs = stallNs(peer, observer);
        if (thereNs == LinkRule.NEVER || backNs == LinkRule.NEVER) {
            return Optional.of(names() + " are cut off from each other" + remedy());
        }
        long roundTripMs = Duration.ofNanos(thereNs).plusNanos(backNs).toMillis();
        if (roundTripMs > timeoutMs) {
            return Optional.of("a round trip between " + names() + " takes " + format(roundTripMs)
                    + ", and times out after " + format(timeoutMs) + remedy());
        }
        if (silenceMs - roundTripMs > (timeoutMs - roundTripMs) / OVERDUE_DIVISOR) {
            return Optional.of(
                    peer.name() + " has not answered a ping of " + observer.name() + " for " + format(silenceMs)
                            + ". After a black hole, pings wait for a retransmission, which fastForward skips");
        }
        return Optional.empty();
    }

    private long stallNs(Server from, Server to) {
        LinkConditions conditions =
                from.deployment().launcher().runtime().network().conditions(new LinkId(from.name(), to.name(), plane));
        return conditions == null ? 0 : conditions.stallNs();
    }

    private String names() {
        return observer.name() + " and " + peer.name();
    }

    private String remedy() {
        return " (" + plane.name().toLowerCase(Locale.ROOT) + " plane). Heal that fault first. To keep it during a"
                + " failover, wait for the master to change instead";
    }

    private static String format(long durationMs) {
        return Durations.format(Duration.ofMillis(durationMs));
    }
}
