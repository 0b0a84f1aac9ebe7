package io.clusterjar.engine.scripting;

import static io.clusterjar.engine.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.engine.command.CommandFlag.DENYOOM;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.STALE;
import static io.clusterjar.engine.command.CommandFlag.WRITE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.CommandTrait;

/** Metadata of {@code FCALL} and {@code FUNCTION}. */
enum FunctionCommand implements CommandDefinition {
    FCALL(ScriptCommand.evalSpec("fcall", false)),
    FCALL_RO(ScriptCommand.evalSpec("fcall_ro", true)),
    FUNCTION(CommandSpec.of("function", -2, 0, 0)),
    FUNCTION_DELETE("function|delete", 3, NOSCRIPT | WRITE),
    FUNCTION_DUMP("function|dump", 2, NOSCRIPT),
    FUNCTION_FLUSH("function|flush", -2, NOSCRIPT | WRITE),
    FUNCTION_HELP("function|help", 2, LOADING | STALE),
    FUNCTION_KILL("function|kill", 2, NOSCRIPT | ALLOW_BUSY),
    FUNCTION_LIST("function|list", -2, NOSCRIPT),
    FUNCTION_LOAD("function|load", -3, NOSCRIPT | WRITE | DENYOOM),
    FUNCTION_RESTORE("function|restore", -3, NOSCRIPT | WRITE | DENYOOM),
    FUNCTION_STATS("function|stats", 2, NOSCRIPT | ALLOW_BUSY);

    private final CommandSpec spec;

    FunctionCommand(CommandSpec spec) {
        this.spec = spec;
    }

    FunctionCommand(String name, int arity, int flags) {
        this(CommandSpec.of(name, arity, flags, AclCategory.SCRIPTING));
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    @Override
    public CommandTrait trait() {
        return this == FCALL || this == FCALL_RO ? CommandTrait.SCRIPT : CommandTrait.NONE;
    }
}
