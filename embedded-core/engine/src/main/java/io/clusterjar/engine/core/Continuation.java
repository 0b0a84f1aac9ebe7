package io.clusterjar.engine.core;

import java.util.function.BooleanSupplier;

/** The execution context of a command that spans several iterations. Its client is parked meanwhile. */
public interface Continuation {
    /** Suspends the running command until {@link #resume}. */
    void suspend();

    /**
     * Resumes the command as if it had not been interrupted.
     *
     * @param step returns true if the command has finished; otherwise the command is suspended again
     */
    void resume(Connection client, BooleanSupplier step);

    /** Advances the command's frozen time to the present, for example after a debugger stop. */
    void advanceTime();
}
