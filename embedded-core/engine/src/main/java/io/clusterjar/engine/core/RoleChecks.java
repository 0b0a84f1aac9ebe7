package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/** The checks that depend on the replication role and the loading state. */
final class RoleChecks {
    private static final Rejection NOREPLICAS = Rejection.of("NOREPLICAS Not enough good replicas to write.");
    private static final Rejection READONLY = Rejection.of("READONLY You can't write against a read only replica.");
    private static final Rejection MASTERDOWN =
            Rejection.of("MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'.");
    private static final Rejection LOADING = Rejection.of(DatasetLoader.LOADING_ERROR);

    private RoleChecks() {}

    static void addTo(CommandChecks checks, Settings settings, Replicator replicator) {
        checks.set(CommandCheck.Stage.REPLICAS, new EnoughReplicas(settings, replicator));
        checks.set(CommandCheck.Stage.ROLE, new ReadOnlyReplica(settings, replicator));
        checks.set(CommandCheck.Stage.STALENESS, new StaleReplica(settings, replicator));
        checks.set(CommandCheck.Stage.LOADING, new LoadingCheck(replicator));
    }

    /** {@code min-replicas-to-write}. */
    private record EnoughReplicas(Settings settings, Replicator replicator) implements CommandCheck {
        @Override
        public int flagMask() {
            return settings.minReplicasToWrite > 0 && !replicator.isReplica() ? CommandFlag.WRITE : NONE;
        }

        @Override
        public @Nullable Rejection check(Request request) {
            return replicator.goodReplicaCount() < settings.minReplicasToWrite ? NOREPLICAS : null;
        }
    }

    /** {@code replica-read-only}. */
    private record ReadOnlyReplica(Settings settings, Replicator replicator) implements CommandCheck {
        @Override
        public int flagMask() {
            return settings.replicaReadOnly && replicator.isReplica() ? CommandFlag.WRITE : NONE;
        }

        @Override
        public Rejection check(Request request) {
            if (settings.closesOnReplicaWrite && request.client().kind() == Caller.Kind.CLIENT) {
                request.client().closeAfterReply();
            }
            return READONLY;
        }
    }

    /** {@code replica-serve-stale-data}. */
    private record StaleReplica(Settings settings, Replicator replicator) implements CommandCheck {
        @Override
        public int flagMask() {
            return !settings.serveStaleData && replicator.isReplica() ? ALL : NONE;
        }

        @Override
        public @Nullable Rejection check(Request request) {
            return replicator.isMasterLinkUp() || request.hasAny(CommandFlag.STALE) ? null : MASTERDOWN;
        }
    }

    private record LoadingCheck(Replicator replicator) implements CommandCheck {
        @Override
        public int flagMask() {
            return replicator.isLoading() ? ALL : replicator.isAsyncLoading() ? CommandFlag.NO_ASYNC_LOADING : NONE;
        }

        @Override
        public @Nullable Rejection check(Request request) {
            return replicator.isLoading() && request.hasAny(CommandFlag.LOADING) ? null : LOADING;
        }
    }
}
