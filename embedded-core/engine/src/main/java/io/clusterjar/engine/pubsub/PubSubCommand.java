package io.clusterjar.engine.pubsub;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandTrait;

/** Handler IDs of the pub/sub commands. */
enum PubSubCommand implements CommandDefinition {
    SUBSCRIBE,
    UNSUBSCRIBE,
    PSUBSCRIBE,
    PUNSUBSCRIBE,
    PUBLISH,
    SSUBSCRIBE,
    SUNSUBSCRIBE,
    SPUBLISH,
    PUBSUB,
    PUBSUB_CHANNELS,
    PUBSUB_HELP,
    PUBSUB_NUMPAT,
    PUBSUB_NUMSUB,
    PUBSUB_SHARDCHANNELS,
    PUBSUB_SHARDNUMSUB;

    @Override
    public CommandTrait trait() {
        return switch (this) {
            case SUBSCRIBE, UNSUBSCRIBE, PSUBSCRIBE, PUNSUBSCRIBE, SSUBSCRIBE, SUNSUBSCRIBE -> CommandTrait.SUBSCRIBING;
            default -> CommandTrait.NONE;
        };
    }
}
