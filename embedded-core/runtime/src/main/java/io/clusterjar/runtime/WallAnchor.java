package io.clusterjar.runtime;

import java.time.Instant;

/** One instant on two clocks: wall time in epoch nanoseconds, and {@link System#nanoTime}. */
record WallAnchor(long epochNs, long realNs) {
    /** Maximum time between the two clock reads. A slower attempt is repeated. */
    private static final long MAX_GAP_NS = 20_000;

    private static final int ATTEMPTS = 100;

    /** Returns an anchor for virtual time. */
    static WallAnchor at(long epochMs) {
        return new WallAnchor(epochMs * 1_000_000, 0);
    }

    /**
     * Returns the current instant, erring ahead. A client that reads the system clock and then calls {@code TIME} must
     * not get an earlier value.
     */
    static WallAnchor now() {
        long beforeNs;
        Instant wall;
        int attempts = 0;
        do {
            beforeNs = System.nanoTime();
            wall = Instant.now();
        } while (System.nanoTime() - beforeNs > MAX_GAP_NS && ++attempts < ATTEMPTS);
        return new WallAnchor(wall.getEpochSecond() * 1_000_000_000 + wall.getNano(), beforeNs);
    }
}
