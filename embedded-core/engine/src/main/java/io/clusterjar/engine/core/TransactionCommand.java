package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;

/** Handler IDs of the transaction commands. */
enum TransactionCommand implements CommandDefinition {
    MULTI,
    EXEC,
    DISCARD,
    WATCH,
    UNWATCH;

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
