package io.clusterjar.engine.pubsub;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.pubsub.PubSub.Kind;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Glob;
import java.util.ArrayList;
import java.util.List;

/** The handlers of the pub/sub commands. */
public final class PubSubCommands implements CommandGroup {
    private final ExecutionState execution;
    private final PubSub pubSub;

    public PubSubCommands(ExecutionState execution, PubSub pubSub) {
        this.execution = execution;
        this.pubSub = pubSub;
    }

    @Override
    public CommandDefinition[] definitions() {
        return PubSubCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((PubSubCommand) definition) {
            case SUBSCRIBE -> subscribe(call, Kind.CHANNEL);
            case PSUBSCRIBE -> subscribe(call, Kind.PATTERN);
            case SSUBSCRIBE -> subscribe(call, Kind.SHARD_CHANNEL);
            case UNSUBSCRIBE -> unsubscribe(call, Kind.CHANNEL);
            case PUNSUBSCRIBE -> unsubscribe(call, Kind.PATTERN);
            case SUNSUBSCRIBE -> unsubscribe(call, Kind.SHARD_CHANNEL);
            case PUBLISH -> publish(call);
            case SPUBLISH -> publishToShard(call);
            case PUBSUB_CHANNELS -> list(call, pubSub.channels());
            case PUBSUB_SHARDCHANNELS -> list(call, pubSub.shardChannels());
            case PUBSUB_NUMPAT -> call.reply().integer(pubSub.patternCount());
            case PUBSUB_NUMSUB -> count(call, false);
            case PUBSUB_SHARDNUMSUB -> count(call, true);
            case PUBSUB, PUBSUB_HELP -> Help.reply(call, "PUBSUB");
        };
    }

    private CallOutcome subscribe(Call call, Kind kind) {
        EngineCall engineCall = EngineCall.of(call);
        boolean queued = engineCall.session().inTransaction();
        if (!engineCall.mayBlock() && !(queued && kind != Kind.SHARD_CHANNEL)) {
            throw new CommandError("ERR " + engineCall.command().name().toUpperCase(java.util.Locale.ROOT)
                    + " isn't allowed for a DENY BLOCKING client");
        }
        RespWriter out = engineCall.connection().confirmationOut(call.reply().out());
        for (int i = 1; i < call.args().count(); i++) {
            pubSub.subscribe(engineCall.connection(), kind, call.args().copy(i), out);
        }
        return call.reply().done();
    }

    private CallOutcome unsubscribe(Call call, Kind kind) {
        EngineCall engineCall = EngineCall.of(call);
        RespWriter out = engineCall.connection().confirmationOut(call.reply().out());
        if (call.args().count() == 1) {
            pubSub.unsubscribeAll(engineCall.connection(), kind, out);
        }
        for (int i = 1; i < call.args().count(); i++) {
            pubSub.unsubscribe(engineCall.connection(), kind, call.args().copy(i), out);
        }
        return call.reply().done();
    }

    private CallOutcome publish(Call call) {
        byte[] channel = call.args().copy(1);
        int receivers = shouldDeliver()
                ? pubSub.publishAndBroadcast(channel, call.args().copy(2))
                : pubSub.receiverCount(channel);
        if (!call.clusterEnabled()) { // in a cluster, the bus also delivers it to replicas
            EngineCall.of(call).propagateToReplicas(call.args().toArray());
        }
        return call.reply().integer(receivers);
    }

    private CallOutcome publishToShard(Call call) {
        byte[] channel = call.args().copy(1);
        int receivers = shouldDeliver()
                ? pubSub.publishAndBroadcastToShard(channel, call.args().copy(2))
                : pubSub.shardSubscribers(Bytes.text(channel));
        if (!call.clusterEnabled()) {
            EngineCall.of(call).propagateToReplicas(call.args().toArray());
        }
        return call.reply().integer(receivers);
    }

    /** Returns false in a forked script debugging session, whose messages are not delivered. */
    private boolean shouldDeliver() {
        return !execution.isForked();
    }

    private static CallOutcome list(Call call, List<String> channels) {
        if (call.args().count() > 3) {
            throw CommandError.wrongSubcommand(call.args());
        }
        List<String> matching = new ArrayList<>(channels);
        if (call.args().count() == 3) {
            byte[] pattern = call.args().copy(2);
            matching.removeIf(channel -> !Glob.matches(pattern, Bytes.latin1(channel)));
        }
        Reply reply = call.reply();
        reply.array(matching.size());
        for (String channel : matching) {
            reply.bulk(channel);
        }
        return reply.done();
    }

    private CallOutcome count(Call call, boolean shard) {
        Reply reply = call.reply();
        reply.array((call.args().count() - 2) * 2L);
        for (int i = 2; i < call.args().count(); i++) {
            String channel = call.args().text(i);
            reply.bulk(channel);
            reply.integer(shard ? pubSub.shardSubscribers(channel) : pubSub.subscribers(channel));
        }
        return reply.done();
    }
}
