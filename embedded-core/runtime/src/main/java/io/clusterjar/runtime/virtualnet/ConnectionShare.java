package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.time.RandomSource;
import java.util.HashMap;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Selects the connections that one fault affects. The selection is systematic: of {@code n} connections between two
 * endpoints it contains {@code n * share}, rounded up or down, and the seed decides which. Independent draws would
 * often miss a small connection pool entirely. Guarded by the network's fault list.
 */
final class ConnectionShare {
    private final double share;
    private final RandomSource random;
    /** The fraction of a connection that is due on each link, from 0 to 1. */
    private final Map<LinkId, Double> credits = new HashMap<>();

    private final Map<Object, Boolean> selected = new WeakHashMap<>();

    ConnectionShare(double share, RandomSource random) {
        this.share = share;
        this.random = random;
    }

    /** Returns true if the connection is selected. Both of its directions always get the same result. */
    boolean includes(LinkId link, Object connection) {
        return selected.computeIfAbsent(connection, _ -> selectNext(link));
    }

    private boolean selectNext(LinkId link) {
        LinkId pair = link.from().compareTo(link.to()) < 0 ? link : new LinkId(link.to(), link.from(), link.plane());
        double credit = share
                + credits.computeIfAbsent(
                        pair, key -> random.fork("share " + key).nextDouble());
        credits.put(pair, credit % 1);
        return credit >= 1;
    }
}
