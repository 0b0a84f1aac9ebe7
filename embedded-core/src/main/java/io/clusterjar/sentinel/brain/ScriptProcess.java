package io.clusterjar.sentinel.brain;

/** A started notification or client reconfiguration script. */
public interface ScriptProcess {
    enum End {
        NOT_YET,
        EXITED,
        KILLED
    }

    long pid();

    End end();

    /** Returns the exit code, or the signal number if the script was killed. */
    int exitCode();

    /** Kills the script asynchronously. */
    void kill();
}
