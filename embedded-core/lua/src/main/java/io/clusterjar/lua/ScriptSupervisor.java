package io.clusterjar.lua;

/** Controls the run time and memory of scripts. Called on the VM's thread. */
public interface ScriptSupervisor {
    /** Imposes no limits. */
    ScriptSupervisor NONE = new ScriptSupervisor() {
        @Override
        public boolean shouldPause(boolean canPause) {
            return false;
        }

        @Override
        public boolean canAllocate(long bytes) {
            return true;
        }
    };

    /**
     * Polled every few thousand steps. Throw {@link ScriptAbortedException} to abort the script.
     *
     * @param canPause false within a callback from Java, where the VM cannot pause
     * @return true to pause; ignored if the VM cannot pause
     */
    boolean shouldPause(boolean canPause);

    /** Returns true if the script may allocate {@code bytes}. Small allocations are checked in batches. */
    boolean canAllocate(long bytes);
}
