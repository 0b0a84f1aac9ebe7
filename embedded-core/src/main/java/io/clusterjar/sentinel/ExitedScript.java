package io.clusterjar.sentinel;

import io.clusterjar.sentinel.brain.ScriptProcess;

/** A script that has already exited. */
public record ExitedScript(int exitCode) implements ScriptProcess {
    @Override
    public long pid() {
        return 0;
    }

    @Override
    public Status status() {
        return Status.EXITED;
    }

    @Override
    public void kill() {
        // already exited
    }
}
