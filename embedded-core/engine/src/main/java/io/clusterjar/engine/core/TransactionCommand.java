package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;

/** Handler IDs of the transaction commands. */
enum TransactionCommand implements CommandDefinition {
    MULTI(CommandTrait.MULTI),
    EXEC(CommandTrait.EXEC),
    DISCARD(CommandTrait.DISCARD),
    WATCH(CommandTrait.WATCH),
    UNWATCH;

    private final CommandTrait trait;

    TransactionCommand() {
        this(CommandTrait.NONE);
    }

    TransactionCommand(CommandTrait trait) {
        this.trait = trait;
    }

    @Override
    public CommandTrait trait() {
        return trait;
    }
}
