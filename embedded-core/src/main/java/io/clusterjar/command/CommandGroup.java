package io.clusterjar.command;

import io.clusterjar.protocol.Args;

/** A group of command definitions and the dispatch to their handlers. */
public interface CommandGroup {
    /** Returns all definitions, containers before their subcommands. */
    CommandRow[] rows();

    /**
     * Returns the effective flags for a request to a {@link CommandTrait#SCRIPT} command.
     *
     * @param own the command's flags, possibly with additional bits that must be preserved
     */
    default int flags(CommandRow row, Args args, int own) {
        return own;
    }

    /** Executes a command of this group. */
    CallOutcome run(CommandRow row, Call call);
}
