package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;

/** Handler IDs of the {@code EVAL} family and {@code SCRIPT}. */
enum ScriptCommand implements CommandDefinition {
    EVAL,
    EVAL_RO,
    EVALSHA,
    EVALSHA_RO,
    SCRIPT,
    SCRIPT_DEBUG,
    SCRIPT_EXISTS,
    SCRIPT_FLUSH,
    SCRIPT_HELP,
    SCRIPT_KILL,
    SCRIPT_LOAD;

    @Override
    public CommandTrait trait() {
        return switch (this) {
            case EVAL, EVAL_RO, EVALSHA, EVALSHA_RO -> CommandTrait.SCRIPT;
            default -> CommandTrait.NONE;
        };
    }
}
