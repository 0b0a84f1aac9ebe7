package io.clusterjar.testing.endurance;

/** What must not grow with the number of failed attempts. */
enum Resource {
    LIVE_OBJECTS(0, 0.5),
    LIVE_BYTES(0, 64),
    DIRECT_BYTES(0, 16),
    THREADS(4, 0),
    DESCRIPTORS(16, 0),
    FILES(4, 0),
    /** A limiter passes some lines each minute. */
    LOG_LINES(10, 0.02);

    private final int fixedNoise;
    private final double noisePerAttempt;

    Resource(int fixedNoise, double noisePerAttempt) {
        this.fixedNoise = fixedNoise;
        this.noisePerAttempt = noisePerAttempt;
    }

    /** Returns the growth that attempts in progress and the JVM's own work can explain. */
    double tolerance(int attempts) {
        return fixedNoise + noisePerAttempt * attempts;
    }
}
