package io.clusterjar.engine.pubsub;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;

/** Handler IDs of the pub/sub commands. */
enum PubSubCommand implements CommandDefinition {
    SUBSCRIBE(CommandTrait.SUBSCRIBING),
    UNSUBSCRIBE(CommandTrait.SUBSCRIBING),
    PSUBSCRIBE(CommandTrait.SUBSCRIBING),
    PUNSUBSCRIBE(CommandTrait.SUBSCRIBING),
    PUBLISH,
    SSUBSCRIBE(CommandTrait.SUBSCRIBING),
    SUNSUBSCRIBE(CommandTrait.SUBSCRIBING),
    SPUBLISH,
    PUBSUB,
    PUBSUB_CHANNELS,
    PUBSUB_HELP,
    PUBSUB_NUMPAT,
    PUBSUB_NUMSUB,
    PUBSUB_SHARDCHANNELS,
    PUBSUB_SHARDNUMSUB;

    private final CommandTrait trait;

    PubSubCommand() {
        this(CommandTrait.NONE);
    }

    PubSubCommand(CommandTrait trait) {
        this.trait = trait;
    }

    @Override
    public CommandTrait trait() {
        return trait;
    }
}
