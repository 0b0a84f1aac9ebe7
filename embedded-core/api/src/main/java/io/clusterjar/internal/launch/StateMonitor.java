package io.clusterjar.internal.launch;

/** Observes a server instance and records changes of its state. */
interface StateMonitor {
    StateMonitor NONE = new StateMonitor() {
        @Override
        public void recordChanges() {}

        @Override
        public void recordState() {}
    };

    /** Records the changes since the last call. Called after each iteration. */
    void recordChanges();

    /** Records the full current state. */
    void recordState();
}
