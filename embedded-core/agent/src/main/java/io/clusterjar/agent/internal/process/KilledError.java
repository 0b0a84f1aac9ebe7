package io.clusterjar.agent.internal.process;

/** Unwinds a thread of a killed process. Rewritten {@code catch} blocks throw it again. */
public final class KilledError extends Error {
    private static final long serialVersionUID = 1;

    KilledError() {
        super("The simulated process was killed", null, false, false);
    }
}
