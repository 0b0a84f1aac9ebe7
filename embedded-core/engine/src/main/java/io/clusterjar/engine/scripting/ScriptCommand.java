package io.clusterjar.engine.scripting;

import static io.clusterjar.engine.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.MAY_REPLICATE;
import static io.clusterjar.engine.command.CommandFlag.MOVABLEKEYS;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.NO_MANDATORY_KEYS;
import static io.clusterjar.engine.command.CommandFlag.READONLY;
import static io.clusterjar.engine.command.CommandFlag.SKIP_MONITOR;
import static io.clusterjar.engine.command.CommandFlag.STALE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;

/** Metadata of the {@code EVAL} family and {@code SCRIPT}. */
enum ScriptCommand implements CommandDefinition {
    EVAL("eval", false),
    EVAL_RO("eval_ro", true),
    EVALSHA("evalsha", false),
    EVALSHA_RO("evalsha_ro", true),
    SCRIPT(CommandSpec.of("script", -2, 0, 0)),
    SCRIPT_DEBUG("script|debug", 3, NOSCRIPT),
    SCRIPT_EXISTS("script|exists", -3, NOSCRIPT),
    SCRIPT_FLUSH("script|flush", -2, NOSCRIPT),
    SCRIPT_HELP("script|help", 2, LOADING | STALE),
    SCRIPT_KILL("script|kill", 2, NOSCRIPT | ALLOW_BUSY),
    SCRIPT_LOAD("script|load", 3, NOSCRIPT | STALE);

    private static final int EVAL_FLAGS = NOSCRIPT | SKIP_MONITOR | NO_MANDATORY_KEYS | STALE | MOVABLEKEYS;

    private final CommandSpec spec;

    ScriptCommand(CommandSpec spec) {
        this.spec = spec;
    }

    ScriptCommand(String name, int arity, int flags) {
        this(CommandSpec.of(name, arity, flags, AclCategory.SCRIPTING));
    }

    ScriptCommand(String name, boolean readOnly) {
        this(evalSpec(name, readOnly));
    }

    /** Returns the specification of a command that runs a script or function. */
    static CommandSpec evalSpec(String name, boolean readOnly) {
        return CommandSpec.of(
                name,
                -3,
                EVAL_FLAGS | (readOnly ? READONLY : MAY_REPLICATE),
                AclCategory.SCRIPTING,
                KeySpec.counted(
                        2, readOnly ? KeyFlag.RO | KeyFlag.ACCESS : KeyFlag.RW | KeyFlag.ACCESS | KeyFlag.UPDATE));
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    @Override
    public CommandTrait trait() {
        return switch (this) {
            case EVAL, EVAL_RO, EVALSHA, EVALSHA_RO -> CommandTrait.SCRIPT;
            default -> CommandTrait.NONE;
        };
    }
}
