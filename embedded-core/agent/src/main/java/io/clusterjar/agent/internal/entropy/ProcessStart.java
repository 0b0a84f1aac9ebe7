package io.clusterjar.agent.internal.entropy;

import io.clusterjar.agent.internal.process.SimProcess;

/** The readings of a process' clocks from which its uptime counts. */
public record ProcessStart(long nanoTime, long wallTimeNs) {
    /** Returns the readings at the first call for this process. */
    public static ProcessStart of(SimProcess process) {
        return process.attachment(
                ProcessStart.class, started -> new ProcessStart(started.nanoTime(), started.wallTimeNs()));
    }
}
