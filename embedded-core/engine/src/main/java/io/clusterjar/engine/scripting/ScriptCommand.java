package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;

/** Handler IDs of the {@code EVAL} family and {@code SCRIPT}. */
enum ScriptCommand implements CommandDefinition {
    EVAL(CommandTrait.SCRIPT),
    EVAL_RO(CommandTrait.SCRIPT),
    EVALSHA(CommandTrait.SCRIPT),
    EVALSHA_RO(CommandTrait.SCRIPT),
    SCRIPT,
    SCRIPT_DEBUG,
    SCRIPT_EXISTS,
    SCRIPT_FLUSH,
    SCRIPT_HELP,
    SCRIPT_KILL,
    SCRIPT_LOAD,
    SCRIPT_SHOW;

    private final CommandTrait trait;

    ScriptCommand() {
        this(CommandTrait.NONE);
    }

    ScriptCommand(CommandTrait trait) {
        this.trait = trait;
    }

    @Override
    public CommandTrait trait() {
        return trait;
    }
}
