package io.clusterjar.runtime.simthread;

/**
 * Thrown from a wait to unwind a simulated thread when its runtime closes. It is an {@code Error}, so that {@code catch
 * (Exception e)} does not swallow it.
 */
final class SimThreadStopError extends Error {
    private static final long serialVersionUID = 1;

    SimThreadStopError() {
        super("The simulation has ended", null, false, false);
    }
}
