package io.clusterjar.engine;

import io.clusterjar.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/** The checks that depend on the replication role and the loading state. */
final class RoleChecks {
    private static final Refusal NOREPLICAS = Refusal.of("NOREPLICAS Not enough good replicas to write.");
    private static final Refusal READONLY = Refusal.of("READONLY You can't write against a read only replica.");
    private static final Refusal MASTERDOWN =
            Refusal.of("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
    private static final Refusal LOADING = Refusal.of(Load.REFUSAL);

    private RoleChecks() {}

    static void addTo(Gate gate, Settings settings, Replicator replicator) {
        gate.set(Check.Stage.REPLICAS, new EnoughReplicas(settings, replicator));
        gate.set(Check.Stage.ROLE, new ReadOnlyReplica(settings, replicator));
        gate.set(Check.Stage.STALENESS, new StaleReplica(settings, replicator));
        gate.set(Check.Stage.LOADING, new Loading(replicator));
    }

    /** {@code min-replicas-to-write}. */
    private record EnoughReplicas(Settings settings, Replicator replicator) implements Check {
        @Override
        public int concerns() {
            return settings.minReplicasToWrite > 0 && !replicator.isReplica() ? CommandFlag.WRITE : NONE;
        }

        @Override
        public @Nullable Refusal judge(Request request) {
            return replicator.goodReplicas() < settings.minReplicasToWrite ? NOREPLICAS : null;
        }
    }

    /** {@code replica-read-only}. */
    private record ReadOnlyReplica(Settings settings, Replicator replicator) implements Check {
        @Override
        public int concerns() {
            return settings.replicaReadOnly && replicator.isReplica() ? CommandFlag.WRITE : NONE;
        }

        @Override
        public Refusal judge(Request request) {
            return READONLY;
        }
    }

    /** {@code replica-serve-stale-data}. */
    private record StaleReplica(Settings settings, Replicator replicator) implements Check {
        @Override
        public int concerns() {
            return !settings.serveStaleData && replicator.isReplica() ? ALL : NONE;
        }

        @Override
        public @Nullable Refusal judge(Request request) {
            return replicator.masterLinkUp() || request.hasAny(CommandFlag.STALE) ? null : MASTERDOWN;
        }
    }

    private record Loading(Replicator replicator) implements Check {
        @Override
        public int concerns() {
            return replicator.loading() ? ALL : replicator.loadingBeside() ? CommandFlag.NO_ASYNC_LOADING : NONE;
        }

        @Override
        public @Nullable Refusal judge(Request request) {
            return replicator.loading() && request.hasAny(CommandFlag.LOADING) ? null : LOADING;
        }
    }
}
