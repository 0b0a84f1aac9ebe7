package io.clusterjar.runtime.strand;

/**
 * Thrown from a wait to unwind a simulated thread when its runtime closes. It is an {@code Error}, so that {@code catch
 * (Exception e)} does not swallow it.
 */
final class StrandEnded extends Error {
    private static final long serialVersionUID = 1;

    StrandEnded() {
        super("The simulation has ended", null, false, false);
    }
}
