package io.clusterjar.lua;

/** Controls the run time and memory of scripts. Called on the VM's thread. */
public interface Watch {
    /** Imposes no limits. */
    Watch NONE = new Watch() {
        @Override
        public boolean pauses(boolean possible) {
            return false;
        }

        @Override
        public boolean lends(long bytes) {
            return true;
        }
    };

    /**
     * Polled every few thousand steps. Throw {@link ScriptStopped} to abort the script.
     *
     * @param possible false within a callback from Java, where the VM cannot pause
     * @return true to pause; ignored if the VM cannot pause
     */
    boolean pauses(boolean possible);

    /** Returns true if the script may allocate {@code bytes}. Small allocations are checked in batches. */
    boolean lends(long bytes);
}
