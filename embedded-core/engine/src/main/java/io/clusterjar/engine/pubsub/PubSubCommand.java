package io.clusterjar.engine.pubsub;

import static io.clusterjar.engine.command.CommandFlag.FAST;
import static io.clusterjar.engine.command.CommandFlag.LOADING;
import static io.clusterjar.engine.command.CommandFlag.MAY_REPLICATE;
import static io.clusterjar.engine.command.CommandFlag.NOSCRIPT;
import static io.clusterjar.engine.command.CommandFlag.PUBSUB;
import static io.clusterjar.engine.command.CommandFlag.SENTINEL;
import static io.clusterjar.engine.command.CommandFlag.SHARD_CHANNELS;
import static io.clusterjar.engine.command.CommandFlag.STALE;
import static io.clusterjar.engine.command.CommandFlag.STREAMS;

import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.command.KeyFlag;
import io.clusterjar.engine.command.KeySpec;

/** The definitions of the pub/sub commands. */
enum PubSubCommand implements CommandDefinition {
    SUBSCRIBE("subscribe", -2, PUBSUB | NOSCRIPT | LOADING | STALE | SENTINEL | STREAMS, 0),
    UNSUBSCRIBE("unsubscribe", -1, PUBSUB | NOSCRIPT | LOADING | STALE | SENTINEL | STREAMS, 0),
    PSUBSCRIBE("psubscribe", -2, PUBSUB | NOSCRIPT | LOADING | STALE | SENTINEL | STREAMS, 0),
    PUNSUBSCRIBE("punsubscribe", -1, PUBSUB | NOSCRIPT | LOADING | STALE | SENTINEL | STREAMS, 0),
    PUBLISH("publish", 3, PUBSUB | LOADING | STALE | FAST | MAY_REPLICATE | SENTINEL, 0),
    SSUBSCRIBE(
            "ssubscribe",
            -2,
            PUBSUB | NOSCRIPT | LOADING | STALE | SHARD_CHANNELS | STREAMS,
            0,
            KeySpec.keys(1, -1, KeyFlag.NOT_KEY)),
    SUNSUBSCRIBE(
            "sunsubscribe",
            -1,
            PUBSUB | NOSCRIPT | LOADING | STALE | SHARD_CHANNELS | STREAMS,
            0,
            KeySpec.keys(1, -1, KeyFlag.NOT_KEY)),
    SPUBLISH(
            "spublish",
            3,
            PUBSUB | LOADING | STALE | FAST | MAY_REPLICATE | SHARD_CHANNELS,
            0,
            KeySpec.key(1, KeyFlag.NOT_KEY)),
    PUBSUB_CONTAINER("pubsub", -2, 0, 0),
    PUBSUB_CHANNELS("pubsub|channels", -2, PUBSUB | LOADING | STALE, 0),
    PUBSUB_HELP("pubsub|help", 2, LOADING | STALE, 0),
    PUBSUB_NUMPAT("pubsub|numpat", 2, PUBSUB | LOADING | STALE, 0),
    PUBSUB_NUMSUB("pubsub|numsub", -2, PUBSUB | LOADING | STALE, 0),
    PUBSUB_SHARDCHANNELS("pubsub|shardchannels", -2, PUBSUB | LOADING | STALE, 0),
    PUBSUB_SHARDNUMSUB("pubsub|shardnumsub", -2, PUBSUB | LOADING | STALE, 0);

    private final CommandSpec spec;

    PubSubCommand(String name, int arity, int flags, int categories, KeySpec... keys) {
        spec = CommandSpec.of(name, arity, flags, categories, keys);
    }

    @Override
    public CommandSpec spec() {
        return spec;
    }

    @Override
    public CommandTrait trait() {
        return switch (this) {
            case SUBSCRIBE, UNSUBSCRIBE, PSUBSCRIBE, PUNSUBSCRIBE, SSUBSCRIBE, SUNSUBSCRIBE -> CommandTrait.SUBSCRIBING;
            default -> CommandTrait.NONE;
        };
    }
}
