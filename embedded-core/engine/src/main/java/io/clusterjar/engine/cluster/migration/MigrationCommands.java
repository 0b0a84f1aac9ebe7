package io.clusterjar.engine.cluster.migration;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.core.EngineCall;
import org.jspecify.annotations.Nullable;

/** Dispatches the commands of atomic slot migration. The catalogue decides which of them a version has. */
final class MigrationCommands implements CommandGroup {
    private enum Id implements CommandDefinition {
        CLUSTER_MIGRATION,
        TRIMSLOTS,
        CLUSTER_MIGRATESLOTS,
        CLUSTER_GETSLOTMIGRATIONS,
        CLUSTER_CANCELSLOTMIGRATIONS,
        CLUSTER_SYNCSLOTS
    }

    private final @Nullable AtomicMigrations migrations;

    /** Creates the commands. If {@code migrations} is null, cluster mode is off and all of them are rejected. */
    MigrationCommands(@Nullable AtomicMigrations migrations) {
        this.migrations = migrations;
    }

    @Override
    public CommandDefinition[] definitions() {
        return Id.values();
    }

    @Override
    public CallOutcome run(CommandDefinition definition, Call call) {
        if (migrations == null) {
            throw new CommandError("ERR This instance has cluster support disabled");
        }
        return switch ((Id) definition) {
            case CLUSTER_MIGRATION -> new RedisMigrationCommands(migrations, call).migration();
            case TRIMSLOTS -> new RedisMigrationCommands(migrations, call).trimSlots();
            case CLUSTER_MIGRATESLOTS -> new ValkeyMigrationCommands(migrations, call).migrateSlots();
            case CLUSTER_GETSLOTMIGRATIONS -> new ValkeyMigrationCommands(migrations, call).list();
            case CLUSTER_CANCELSLOTMIGRATIONS -> new ValkeyMigrationCommands(migrations, call).cancel();
            case CLUSTER_SYNCSLOTS -> new SyncSlotsCommand(migrations, EngineCall.of(call)).run();
        };
    }
}
