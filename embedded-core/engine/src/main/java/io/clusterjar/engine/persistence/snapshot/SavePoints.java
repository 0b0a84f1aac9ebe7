package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.config.ServerConfig;

/** Evaluates the {@code save} parameter. */
final class SavePoints {
    private SavePoints() {}

    /**
     * Returns the seconds left of the earliest save point that has enough changes. A save is due if the result is
     * negative. Returns {@link Long#MAX_VALUE} if no save point has enough changes.
     */
    static long secondsLeft(ServerConfig config, long changes, long secondsSinceSave) {
        long[] points = config.savePoints();
        long left = Long.MAX_VALUE;
        for (int i = 0; i + 1 < points.length; i += 2) {
            if (changes >= points[i + 1]) {
                left = Math.min(left, points[i] - secondsSinceSave);
            }
        }
        return left;
    }
}
