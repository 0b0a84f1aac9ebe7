package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CallOutcome;

/** The call outcomes without a reply. */
final class Outcomes {
    /** The client is blocked. */
    static final CallOutcome WAITING = CallOutcome.internal("WAITING");
    /** The command has no reply. */
    static final CallOutcome SILENT = CallOutcome.internal("SILENT");

    private Outcomes() {}
}
