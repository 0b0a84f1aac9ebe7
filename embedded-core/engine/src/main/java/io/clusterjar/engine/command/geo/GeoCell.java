package io.clusterjar.engine.command.geo;

/**
 * A geohash cell. At step {@code n} the grid has 2ⁿ rows and 2ⁿ columns. Latitude occupies the even bits and longitude
 * the odd bits, so nearby cells usually have similar values.
 *
 * @param bits row and column, interleaved
 * @param step 1 to {@value #MAX_STEP}
 */
record GeoCell(long bits, int step) {
    /** Maximum precision: 52 bits, which a score holds exactly. */
    static final int MAX_STEP = 26;

    private static final long ROWS = 0x5555555555555555L;
    private static final long COLUMNS = 0xaaaaaaaaaaaaaaaaL;
    private static final double TWO_TO_63 = 0x1p63;
    private static final double TWO_TO_64 = 0x1p64;

    /** Encodes a point within the Mercator latitude limits. */
    static GeoCell of(GeoPoint point, int step) {
        return of(point, step, GeoPoint.MAX_LATITUDE);
    }

    /** Encodes a point on a grid from {@code -maxLatitude} to {@code maxLatitude}. */
    static GeoCell of(GeoPoint point, int step, double maxLatitude) {
        double definition = (point.latitude() - -maxLatitude) / (maxLatitude - -maxLatitude);
        double column =
                (point.longitude() - -GeoPoint.MAX_LONGITUDE) / (GeoPoint.MAX_LONGITUDE - -GeoPoint.MAX_LONGITUDE);
        long count = 1L << step;
        return new GeoCell(spread((long) (definition * count)) | spread((long) (column * count)) << 1, step);
    }

    /** Converts any score to geohash bits, like a C cast to {@code uint64_t}. */
    static long bitsOf(double score) {
        if (score < TWO_TO_63) {
            return (long) score;
        }
        return score < TWO_TO_64 ? (long) (score - TWO_TO_63) ^ Long.MIN_VALUE : 0;
    }

    /** Returns the centre of the cell that a score encodes. */
    static GeoPoint decode(double score) {
        long bits = bitsOf(score);
        return new GeoPoint(longitude(bits), latitude(bits));
    }

    static double longitude(long bits) {
        return center(deinterleave(bits >>> 1), GeoPoint.MAX_LONGITUDE);
    }

    static double latitude(long bits) {
        return center(deinterleave(bits), GeoPoint.MAX_LATITUDE);
    }

    private static double center(long index, double max) {
        double center = (edge(index, MAX_STEP, max) + edge(index + 1 & 0xffffffffL, MAX_STEP, max)) / 2;
        return Math.max(-max, Math.min(max, center));
    }

    private static long spread(long value) {
        long x = value & 0xffffffffL;
        x = (x | x << 16) & 0x0000ffff0000ffffL;
        x = (x | x << 8) & 0x00ff00ff00ff00ffL;
        x = (x | x << 4) & 0x0f0f0f0f0f0f0f0fL;
        x = (x | x << 2) & 0x3333333333333333L;
        return (x | x << 1) & ROWS;
    }

    private static long deinterleave(long interleaved) {
        long x = interleaved & ROWS;
        x = (x | x >>> 1) & 0x3333333333333333L;
        x = (x | x >>> 2) & 0x0f0f0f0f0f0f0f0fL;
        x = (x | x >>> 4) & 0x00ff00ff00ff00ffL;
        x = (x | x >>> 8) & 0x0000ffff0000ffffL;
        return (x | x >>> 16) & 0xffffffffL;
    }

    // ---- Bounds in degrees

    double south() {
        return edge(deinterleave(bits), step, GeoPoint.MAX_LATITUDE);
    }

    double north() {
        return edge(deinterleave(bits) + 1 & 0xffffffffL, step, GeoPoint.MAX_LATITUDE);
    }

    double west() {
        return edge(deinterleave(bits >>> 1), step, GeoPoint.MAX_LONGITUDE);
    }

    double east() {
        return edge(deinterleave(bits >>> 1) + 1 & 0xffffffffL, step, GeoPoint.MAX_LONGITUDE);
    }

    private static double edge(long index, int step, double max) {
        return -max + (double) index / (1L << step) * (max - -max);
    }

    /** Returns the lowest score in this cell. */
    long firstScore() {
        return bits << 2 * (MAX_STEP - step);
    }

    /** Returns the exclusive upper bound of the scores in this cell. */
    long endScore() {
        return bits + 1 << 2 * (MAX_STEP - step);
    }

    /** Returns the cell at the given offsets, each -1, 0 or 1. The grid wraps around in both directions. */
    GeoCell neighbor(int east, int north) {
        long columns = move(bits & COLUMNS, ROWS, COLUMNS, east);
        long rows = move(bits & ROWS, COLUMNS, ROWS, north);
        return new GeoCell(columns | rows, step);
    }

    /**
     * Increments or decrements one interleaved coordinate. The other coordinate's bits are set so that carries
     * propagate.
     */
    private long move(long coordinate, long others, long mask, int direction) {
        int unused = Long.SIZE - 2 * step;
        long between = others >>> unused;
        long moved = coordinate;
        if (direction > 0) {
            moved = coordinate + between + 1;
        } else if (direction < 0) {
            moved = (coordinate | between) - between - 1;
        }
        return direction == 0 ? coordinate : moved & mask >>> unused;
    }
}
