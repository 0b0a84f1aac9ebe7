package io.clusterjar.engine.sentinel.monitor;

/** A started notification or client reconfiguration script. */
public interface ScriptProcess {
    enum Status {
        RUNNING,
        EXITED,
        KILLED
    }

    long pid();

    Status status();

    /** Returns the exit code, or the signal number if the script was killed. */
    int exitCode();

    /** Kills the script asynchronously. */
    void kill();
}
