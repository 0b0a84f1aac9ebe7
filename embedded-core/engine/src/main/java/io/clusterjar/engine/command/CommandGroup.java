package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;

/** A group of command definitions and the dispatch to their handlers. */
public interface CommandGroup {
    /** Returns all definitions, containers before their subcommands. */
    CommandDefinition[] definitions();

    /**
     * Returns the effective flags for a request to a {@link CommandTrait#SCRIPT} command.
     *
     * @param commandFlags the command's flags, possibly with additional bits that must be preserved
     */
    default int flags(CommandDefinition definition, Args args, int commandFlags) {
        return commandFlags;
    }

    /** Executes a command of this group. */
    CallOutcome run(CommandDefinition definition, Call call);
}
