package io.clusterjar.runtime;

/** The real time since its creation, for progress output. No result of a test may depend on it. Thread-safe. */
public final class Stopwatch {
    private final long startNs = System.nanoTime();

    /** Starts the stopwatch. */
    public Stopwatch() {}

    /** Returns the time since the start. */
    public long elapsedNs() {
        return System.nanoTime() - startNs;
    }
}
