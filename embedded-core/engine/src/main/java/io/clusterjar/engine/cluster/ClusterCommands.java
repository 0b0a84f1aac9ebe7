package io.clusterjar.engine.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.slot.Slots;
import org.jspecify.annotations.Nullable;

/** Dispatcher for {@code CLUSTER}, {@code READONLY}, {@code READWRITE} and {@code ASKING}. */
final class ClusterCommands implements CommandGroup {
    static final String DISABLED = "ERR This instance has cluster support disabled";

    private final @Nullable ClusterAgent agent;

    /** Creates the commands. If {@code agent} is null, cluster mode is off and most of them are rejected. */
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
            return runWithoutCluster((ClusterCommand) definition, call);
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
            case CLUSTER, CLUSTER_HELP -> Help.reply(call, "CLUSTER");
            case CLUSTER_SLOTS,
                    CLUSTER_SHARDS,
                    CLUSTER_NODES,
                    CLUSTER_LINKS,
                    CLUSTER_INFO,
                    CLUSTER_REPLICAS,
                    CLUSTER_SLAVES,
                    CLUSTER_MYID,
                    CLUSTER_MYSHARDID,
                    CLUSTER_COUNT_FAILURE_REPORTS -> new ClusterInfoCommands(cluster, call).reply(command);
            case CLUSTER_ADDSLOTS,
                    CLUSTER_ADDSLOTSRANGE,
                    CLUSTER_DELSLOTS,
                    CLUSTER_DELSLOTSRANGE,
                    CLUSTER_FLUSHSLOTS,
                    CLUSTER_COUNTKEYSINSLOT,
                    CLUSTER_GETKEYSINSLOT -> new ClusterSlotCommands(cluster, call).run(command);
            case CLUSTER_SETSLOT -> SetSlotCommand.run(cluster, call);
            case CLUSTER_KEYSLOT -> keySlot(call);
            case CLUSTER_BUMPEPOCH,
                    CLUSTER_FAILOVER,
                    CLUSTER_FORGET,
                    CLUSTER_MEET,
                    CLUSTER_REPLICATE,
                    CLUSTER_RESET,
                    CLUSTER_SAVECONFIG,
                    CLUSTER_SET_CONFIG_EPOCH -> new ClusterNodeCommands(cluster, call).run(command);
        };
    }

    private static CallOutcome runWithoutCluster(ClusterCommand command, Call call) {
        boolean setsMode = command == ClusterCommand.READONLY || command == ClusterCommand.READWRITE;
        if (setsMode && call.profile().has(ClusterFeature.STANDALONE_REDIRECTS)) {
            EngineCall.of(call).session().setReadOnly(command == ClusterCommand.READONLY);
            return call.reply().ok();
        }
        if (command == ClusterCommand.CLUSTER_KEYSLOT && call.profile().has(ClusterFeature.STANDALONE_KEYSLOT)) {
            return keySlot(call);
        }
        throw new CommandError(DISABLED);
    }

    private static CallOutcome keySlot(Call call) {
        Args args = call.args();
        return call.reply().integer(Slots.slotOf(args.buffer(), args.offset(2), args.length(2)));
    }
}
