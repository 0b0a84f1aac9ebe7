package io.clusterjar.engine.cluster;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.store.Database;
import org.jspecify.annotations.Nullable;

/** The commands that later versions add to measure, scan and delete the keys of slots. */
public final class SlotDataCommands implements CommandGroup {
    enum Handler implements CommandDefinition {
        CLUSTER_FLUSHSLOT,
        CLUSTER_SLOT_STATS,
        CLUSTERSCAN
    }

    private final Dataset dataset;
    private final @Nullable ClusterAgent agent;
    private final @Nullable SlotStatistics statistics;
    private final ClusterScan scan = new ClusterScan();

    private SlotDataCommands(Dataset dataset, @Nullable ClusterAgent agent, @Nullable SlotStatistics statistics) {
        this.dataset = dataset;
        this.agent = agent;
        this.statistics = statistics;
    }

    /** Registers the commands and the per-slot statistics. {@code agent} is null if cluster mode is off. */
    public static void install(Engine engine, Replication replication, @Nullable ClusterAgent agent) {
        SlotStatistics statistics = null;
        if (agent != null) {
            SlotRouter router = new SlotRouter(agent, engine.env(), engine.dataset(), engine.blockedClients());
            statistics = new SlotStatistics(router, agent.config(), replication);
            engine.role().attachRedirects(statistics);
            engine.callListeners().add(statistics);
        }
        engine.commands().add(new SlotDataCommands(engine.dataset(), agent, statistics));
    }

    @Override
    public CommandDefinition[] definitions() {
        return Handler.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        if (agent == null || statistics == null) {
            throw new CommandError(ClusterCommands.DISABLED);
        }
        return switch ((Handler) definition) {
            case CLUSTER_FLUSHSLOT -> flushSlot(call);
            case CLUSTER_SLOT_STATS ->
                new SlotStatsCommand(
                                agent.state(), statistics, dataset.databases().all(), call)
                        .run();
            case CLUSTERSCAN -> scan.run(agent.state(), call);
        };
    }

    private CallOutcome flushSlot(Call call) {
        Args args = call.args();
        if (args.count() > 4) {
            throw CommandError.wrongSubcommand(args);
        }
        int slot = SlotArgument.parse(args, 2);
        if (args.count() == 4 && !args.is(3, "sync") && !args.is(3, "async")) {
            throw CommandError.syntax();
        }
        for (Database db : dataset.databases().all()) {
            for (byte[] key : db.keysInSlot(slot, Integer.MAX_VALUE)) {
                call.remove(db, key);
                call.changed(db, key, KeyEvent.GENERIC, "del");
            }
        }
        return call.reply().ok();
    }
}
