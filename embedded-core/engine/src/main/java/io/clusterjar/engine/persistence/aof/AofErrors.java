package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import org.jspecify.annotations.Nullable;

/** The current AOF write and fsync errors, as operating system messages. Writes are rejected while either is set. */
final class AofErrors {
    private static final long WARN_INTERVAL_MS = 30_000;

    private final NodeEnvironment env;
    private final NodeConditions conditions;
    private long warnedMs = Long.MIN_VALUE / 2;
    private @Nullable String writeError;
    private @Nullable String fsyncError;

    AofErrors(NodeEnvironment env, NodeConditions conditions) {
        this.env = env;
        this.conditions = conditions;
    }

    /** Sets the write error, or clears it if null. */
    void setWriteError(@Nullable String message) {
        if (message == null && writeError != null) {
            env.log().warning("AOF write error looks solved. The AOF can be written again.");
        }
        writeError = message;
        conditions.refresh();
    }

    /** Sets the fsync error, or clears it if null. */
    void setFsyncError(@Nullable String message) {
        fsyncError = message;
        conditions.refresh();
    }

    /** Returns the current error, or null. */
    @Nullable
    String current() {
        return writeError != null ? writeError : fsyncError;
    }

    boolean hasWriteError() {
        return writeError != null;
    }

    boolean hasFsyncError() {
        return fsyncError != null;
    }

    void clear() {
        writeError = null;
        fsyncError = null;
        conditions.refresh();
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
