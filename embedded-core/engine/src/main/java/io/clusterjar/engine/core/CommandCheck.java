package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/** One reason to reject a request. {@link CommandChecks} holds one check per {@link Stage}. */
public interface CommandCheck {
    /**
     * The order of the checks. It matches Redis' {@code processCommand}, so a request that fails two checks gets the
     * same error.
     */
    enum Stage {
        /** Commands that need a persistent connection. */
        CONNECTION,
        /** {@code enable-debug-command} and {@code enable-module-command}. */
        PROTECTED_COMMANDS,
        AUTHENTICATION,
        /** Commands that are not allowed in a transaction. */
        TRANSACTION,
        PERMISSIONS,
        /** Cluster redirects. */
        SLOTS,
        /** The master of an edge site, until it is known to have every confirmed write. */
        SITE,
        /** An edge node whose data a restore replaces. */
        RESTORE,
        MEMORY,
        /** Writes after a failed RDB save. */
        DISK,
        /** Writes after an AOF error. */
        AOF,
        /** Writes that the disk budget of an edge machine has no room for. */
        SPACE,
        /** {@code min-replicas-to-write}. */
        REPLICAS,
        /** {@code replica-read-only}. */
        ROLE,
        /** Commands that a RESP2 subscriber must not send. */
        SUBSCRIPTION,
        /** {@code replica-serve-stale-data}. */
        STALENESS,
        LOADING,
        /** A script that has exceeded {@code busy-reply-threshold}. */
        BUSY,
        /** Keyspace access by a replica or monitor. */
        REPLICA_LINK,
        PAUSE,
        /** Writes of an edge node that confirms its replies, while it cannot confirm the earlier ones. */
        CONFIRMATION
    }

    /** The mask for all requests. */
    int ALL = Request.ANY;
    /** The mask for no request. */
    int NONE = 0;

    /**
     * Returns the {@link CommandFlag} bits of the requests that this check can currently reject, or {@link #ALL}. Other
     * requests skip the check. The mask is cached; call {@link NodeConditions#refresh()} when it changes.
     */
    int flagMask();

    /** Returns the rejection, or null if the request may run. Changes no data. */
    @Nullable
    Rejection check(Request request);
}
