package io.clusterjar.runtime.virtualnet;

/** The sockets of clients that healed faults have left half-open, or with undelivered data. */
public final class StaleClientSockets {
    private StaleClientSockets() {}

    /** Resets them, at a safepoint. */
    public static void reset(VirtualNetwork network) {
        network.atSafepoint(() -> {
            for (LinkWatcher watcher : network.watchers()) {
                if (watcher instanceof Pipe pipe && pipe.isOfStaleClientSocket()) {
                    pipe.reset();
                }
            }
        });
    }
}
