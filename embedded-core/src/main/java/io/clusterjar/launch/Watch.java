package io.clusterjar.launch;

/** Observes a server instance and records changes of its state. */
interface Watch {
    Watch NONE = new Watch() {
        @Override
        public void look() {}

        @Override
        public void tellAll() {}
    };

    /** Records the changes since the last call. Called after each iteration. */
    void look();

    /** Records the full current state. */
    void tellAll();
}
