package io.clusterjar.engine.replication;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.NodeEnvironment;

/** Frees the backlog of a master that has had no replicas for {@code repl-backlog-ttl}. */
final class BacklogExpiry {
    private final NodeEnvironment env;
    private final Replication replication;
    private long unusedSinceMs;

    BacklogExpiry(NodeEnvironment env, Replication replication) {
        this.env = env;
        this.replication = replication;
        unusedSinceMs = env.steadyClock().nowMs();
    }

    /** Starts the TTL again. */
    void restart() {
        unusedSinceMs = env.steadyClock().nowMs();
    }

    /** Runs on every tick of the replication cron. */
    void check(long nowMs) {
        if (isUsed()) {
            unusedSinceMs = nowMs;
        } else if (remainingMs(nowMs) < 0) {
            env.log()
                    .progress(
                            "Replication backlog freed after " + ttlSeconds() + " seconds without connected replicas.");
            replication.replState().regenerateId();
            replication.replState().closeBacklog();
        }
    }

    /** Returns the remaining TTL, or {@link Long#MAX_VALUE} if it is not running. */
    long remainingMs(long nowMs) {
        if (isUsed() || !replication.hasBacklog() || ttlSeconds() * 1000 <= 0) {
            return Long.MAX_VALUE;
        }
        return ttlSeconds() * 1000 - (nowMs - unusedSinceMs);
    }

    /** Accounts for cron ticks that a clock advance has skipped. */
    void onTicksSkipped(long skippedMs) {
        if (isUsed()) {
            unusedSinceMs += skippedMs;
        }
    }

    void onClockShifted(long deltaMs) {
        unusedSinceMs += deltaMs;
    }

    private boolean isUsed() {
        return replication.replicas().count() > 0 || replication.isReplica();
    }

    private long ttlSeconds() {
        return env.config().number(ConfigKey.REPL_BACKLOG_TTL);
    }
}
