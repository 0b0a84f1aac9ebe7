package io.clusterjar.engine.sentinel;

import io.clusterjar.engine.sentinel.monitor.ScriptProcess;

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
