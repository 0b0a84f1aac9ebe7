package io.clusterjar.engine.command;

import java.util.List;

/** Command flags as bits. Flags that {@code COMMAND} reports have their Redis names. */
public final class CommandFlag {
    public static final int WRITE = 1;
    public static final int READONLY = 1 << 1;
    /** Rejected when the node is out of memory. */
    public static final int DENYOOM = 1 << 2;

    public static final int ADMIN = 1 << 3;
    public static final int PUBSUB = 1 << 4;
    /** Not allowed in scripts. */
    public static final int NOSCRIPT = 1 << 5;

    public static final int BLOCKING = 1 << 6;
    /** Allowed while the data set is loading. */
    public static final int LOADING = 1 << 7;
    /** Allowed on a replica with stale data. */
    public static final int STALE = 1 << 8;
    /** Runs in constant or logarithmic time. */
    public static final int FAST = 1 << 9;
    /** Key positions depend on the arguments. */
    public static final int MOVABLEKEYS = 1 << 10;
    /** Allowed before authentication. */
    public static final int NO_AUTH = 1 << 11;
    /** Not allowed in a transaction. */
    public static final int NO_MULTI = 1 << 12;
    /** Allowed while a script is busy. */
    public static final int ALLOW_BUSY = 1 << 13;

    public static final int ASKING = 1 << 14;
    public static final int SKIP_MONITOR = 1 << 15;
    public static final int SKIP_SLOWLOG = 1 << 16;
    /** Rejected while a replica loads asynchronously ({@code repl-diskless-load swapdb}). */
    public static final int NO_ASYNC_LOADING = 1 << 17;
    /** Has key specifications, but can be called without keys. */
    public static final int NO_MANDATORY_KEYS = 1 << 18;
    /** Guarded by an {@code enable-*} parameter. */
    public static final int PROTECTED = 1 << 19;
    /** Can be replicated although it is not a write command. */
    public static final int MAY_REPLICATE = 1 << 20;
    /** Also available in Sentinel. */
    public static final int SENTINEL = 1 << 21;

    /** Accesses keys that its arguments do not name. */
    public static final int TOUCHES_ARBITRARY_KEYS = 1 << 22;
    /** Replies with a null string instead of a null array where blocking is not allowed. */
    public static final int NULL_STRING = 1 << 23;
    /** Updates the access time of its keys even under {@code CLIENT NO-TOUCH}. */
    public static final int ALWAYS_TOUCHES = 1 << 24;
    /** Has shard channels in its key positions. */
    public static final int SHARD_CHANNELS = 1 << 25;
    /** Migrates keys between nodes, so some of its keys can be missing. */
    public static final int MOVES_KEYS = 1 << 26;
    /** Loads code. If also {@link #PROTECTED}, it is guarded by {@code enable-module-command}. */
    public static final int MODULES = 1 << 27;
    /** Ends the one-reply-per-request exchange on its connection. */
    public static final int STREAMS = 1 << 28;
    // The remaining bits are reserved for the command checks.

    /** Flag names, indexed by bit position. */
    public static final List<String> NAMES = List.of(
            "write",
            "readonly",
            "denyoom",
            "admin",
            "pubsub",
            "noscript",
            "blocking",
            "loading",
            "stale",
            "fast",
            "movablekeys",
            "no_auth",
            "no_multi",
            "allow_busy",
            "asking",
            "skip_monitor",
            "skip_slowlog",
            "no_async_loading",
            "no_mandatory_keys",
            "protected",
            "may_replicate",
            "sentinel",
            "touches_arbitrary_keys",
            "null_string",
            "always_touches",
            "shard_channels",
            "moves_keys",
            "modules",
            "streams");

    private CommandFlag() {}
}
