package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Pauses;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The current errors of the AOF, as operating system messages. Writes are rejected while one is set. */
final class AofErrors {
    private static final long WARN_INTERVAL_MS = 30_000;

    private final NodeEnvironment env;
    private final NodeConditions conditions;
    private final Pauses pauses;
    private final AofFormat format;
    private long warnedMs = Long.MIN_VALUE / 2;
    private @Nullable String writeError;
    private @Nullable String fsyncError;
    private @Nullable String reserveError;

    AofErrors(NodeEnvironment env, NodeConditions conditions, Pauses pauses, AofFormat format) {
        this.format = format;
        this.pauses = pauses;
        this.env = env;
        this.conditions = conditions;
    }

    /** Sets the write error, or clears it if null. */
    void setWriteError(@Nullable String message) {
        if (message == null && writeError != null) {
            env.log().warning("AOF write error looks solved. The AOF can be written again.");
        }
        writeError = message;
        onChanged();
    }

    /** Sets the fsync error, or clears it if null. */
    void setFsyncError(@Nullable String message) {
        fsyncError = message;
        onChanged();
    }

    /** Sets the reason why the padding cannot grow, or clears it if null. */
    void setReserveError(@Nullable String message) {
        if (Objects.equals(message, reserveError)) {
            return;
        } else if (message == null) {
            env.log().warning("The AOF has space again.");
        } else {
            warn("Cannot extend the AOF file: " + message);
        }
        reserveError = message;
        onChanged();
    }

    /** A machine on its own keeps serving reads, which would wait for the fsync of a deletion. */
    private void onChanged() {
        pauses.suspendDeletions(current() != null && format.servesAlone());
        conditions.refresh();
    }

    /** Returns the current error, or null. */
    @Nullable
    String current() {
        return writeError != null ? writeError : fsyncError != null ? fsyncError : reserveError;
    }

    boolean hasWriteError() {
        return writeError != null;
    }

    boolean hasFsyncError() {
        return fsyncError != null;
    }

    boolean hasReserveError() {
        return reserveError != null;
    }

    void clear() {
        writeError = null;
        fsyncError = null;
        reserveError = null;
        onChanged();
    }

    /** Logs a warning, at most once every 30 seconds. */
    void warn(String message) {
        long nowMs = env.clock().monotonicNs() / 1_000_000;
        if (nowMs - warnedMs >= WARN_INTERVAL_MS) {
            warnedMs = nowMs;
            env.log().warning(message);
        }
    }
}
