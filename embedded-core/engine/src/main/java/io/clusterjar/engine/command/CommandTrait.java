package io.clusterjar.engine.command;

/** Identifies the few commands that the command checks and the engine handle specially. */
public enum CommandTrait {
    NONE,
    /** Subject to the checks of all queued commands. */
    EXEC,
    DISCARD,
    MULTI,
    WATCH,
    /** Not queued in a transaction. */
    QUIT,
    /** Not queued in a transaction. */
    RESET,
    /** Also allowed in subscriber mode. */
    PING,
    /** Subscribes or unsubscribes. */
    SUBSCRIBING,
    /** Sets state that applies to the next command only. */
    ASKING,
    /** Runs a script whose flags determine the checks; see {@link CommandGroup#flags}. */
    SCRIPT
}
