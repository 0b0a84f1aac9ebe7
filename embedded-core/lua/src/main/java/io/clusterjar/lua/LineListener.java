package io.clusterjar.lua;

/** A line hook for debuggers. Called on the VM's thread. */
public interface LineListener {
    /**
     * Called on function entry, at each new line and after each backward jump.
     *
     * @param chunk the source name used in messages
     * @param canPause false within a callback from Java, where the VM cannot pause
     * @return true to pause before the line; ignored if the VM cannot pause
     */
    boolean onLine(String chunk, int line, boolean canPause);

    /** Called when the script resumes at the paused line. An error thrown here is raised at that line. */
    void onResume();
}
