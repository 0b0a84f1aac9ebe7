package io.clusterjar.engine.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.EngineCall;
import org.jspecify.annotations.Nullable;

/** Dispatcher for {@code CLUSTER}, {@code READONLY}, {@code READWRITE} and {@code ASKING}. */
final class ClusterCommands implements CommandGroup {
    private static final String DISABLED = "ERR This instance has cluster support disabled";

    private final @Nullable ClusterAgent agent;

    /** Creates the commands. If {@code agent} is null, cluster mode is off and all of them are rejected. */
    ClusterCommands(@Nullable ClusterAgent agent) {
        this.agent = agent;
    }

    @Override
    public CommandDefinition[] definitions() {
        return ClusterCommand.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        ClusterAgent cluster = agent;
        if (cluster == null) {
            throw new CommandError(DISABLED);
        }
        ClusterCommand command = (ClusterCommand) definition;
        Reply reply = call.reply();
        return switch (command) {
            case ASKING -> {
                EngineCall.of(call).session().setAsking(true);
                yield reply.ok();
            }
            case READONLY -> {
                EngineCall.of(call).session().setReadOnly(true);
                yield reply.ok();
            }
            case READWRITE -> {
                EngineCall.of(call).session().setReadOnly(false);
                yield reply.ok();
            }
            case CLUSTER, HELP -> Help.reply(call, "CLUSTER");
            case SLOTS, SHARDS, NODES, LINKS, INFO, REPLICAS, SLAVES, MYID, MYSHARDID, COUNT_FAILURE_REPORTS ->
                new ClusterInfoCommands(cluster, call).reply(command);
            case ADDSLOTS,
                    ADDSLOTSRANGE,
                    DELSLOTS,
                    DELSLOTSRANGE,
                    FLUSHSLOTS,
                    SETSLOT,
                    COUNTKEYSINSLOT,
                    GETKEYSINSLOT,
                    KEYSLOT -> new ClusterSlotCommands(cluster, call).run(command);
            case BUMPEPOCH, FAILOVER, FORGET, MEET, REPLICATE, RESET, SAVECONFIG, SET_CONFIG_EPOCH ->
                new ClusterNodeCommands(cluster, call).run(command);
        };
    }
}
