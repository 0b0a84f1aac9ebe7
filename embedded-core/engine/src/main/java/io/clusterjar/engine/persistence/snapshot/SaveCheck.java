package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandTrait;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code stop-writes-on-bgsave-error}: rejects writes after a failed save. {@code PING} is rejected too, so
 * that monitoring notices, except on a machine that confirms alone: its clients must still be able to read.
 */
record SaveCheck(RdbPersistence persistence, ServerConfig config) implements CommandCheck {
    private static final Rejection MISCONF = Rejection.of(
            "MISCONF Redis is configured to save RDB snapshots, but it's currently unable to persist to disk. "
                    + "Commands that may modify the data set are disabled, because this instance is configured to "
                    + "report errors during writes if RDB snapshotting fails (stop-writes-on-bgsave-error option). "
                    + "Please check the Redis logs for details about the RDB error.");

    @Override
    public int flagMask() {
        return persistence.rejectsWrites() ? ALL : NONE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        boolean ping =
                request.command().trait() == CommandTrait.PING && !config.edge().confirmsAlone();
        return ping || request.hasAny(CommandFlag.WRITE) ? MISCONF : null;
    }
}
