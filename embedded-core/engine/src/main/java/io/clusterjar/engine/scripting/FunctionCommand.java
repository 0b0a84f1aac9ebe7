package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;

/** Handler IDs of {@code FCALL} and {@code FUNCTION}. */
enum FunctionCommand implements CommandDefinition {
    FCALL,
    FCALL_RO,
    FUNCTION,
    FUNCTION_DELETE,
    FUNCTION_DUMP,
    FUNCTION_FLUSH,
    FUNCTION_HELP,
    FUNCTION_KILL,
    FUNCTION_LIST,
    FUNCTION_LOAD,
    FUNCTION_RESTORE,
    FUNCTION_STATS;

    @Override
    public CommandTrait trait() {
        return this == FCALL || this == FCALL_RO ? CommandTrait.SCRIPT : CommandTrait.NONE;
    }
}
