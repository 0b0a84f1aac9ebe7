package io.clusterjar.engine.core;

import static io.clusterjar.engine.command.CommandFlag.ALLOW_BUSY;
import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.SKIP_SLOWLOG;
import static io.clusterjar.engine.command.CommandFlag.STALE;

import io.clusterjar.engine.command.AclCategory;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;

/** The definitions of the transaction commands. */
enum TransactionCommand implements CommandDefinition {
    MULTI(CommandSpec.of("multi", 1, FAST | LOADING | STALE | NOSCRIPT | ALLOW_BUSY, AclCategory.TRANSACTION)),
    EXEC(CommandSpec.of("exec", 1, LOADING | STALE | NOSCRIPT | SKIP_SLOWLOG, AclCategory.TRANSACTION)),
    DISCARD(CommandSpec.of("discard", 1, FAST | LOADING | STALE | NOSCRIPT | ALLOW_BUSY, AclCategory.TRANSACTION)),
    WATCH(CommandSpec.of(
            "watch",
            -2,
            FAST | LOADING | STALE | NOSCRIPT | ALLOW_BUSY,
            AclCategory.TRANSACTION,
            KeySpec.keys(1, -1, KeyFlag.RO))),
    UNWATCH(CommandSpec.of("unwatch", 1, FAST | LOADING | STALE | NOSCRIPT | ALLOW_BUSY, AclCategory.TRANSACTION));

    private final CommandSpec spec;

    TransactionCommand(CommandSpec spec) {
        this.spec = spec;
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    @Override
    public CommandTrait trait() {
        return switch (this) {
            case MULTI -> CommandTrait.MULTI;
            case EXEC -> CommandTrait.EXEC;
            case DISCARD -> CommandTrait.DISCARD;
            case WATCH -> CommandTrait.WATCH;
            case UNWATCH -> CommandTrait.NONE;
        };
    }
}
