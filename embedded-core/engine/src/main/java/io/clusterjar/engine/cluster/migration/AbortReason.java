package io.clusterjar.engine.cluster.migration;

/** The reasons for which a migration ends early, with the outcome and the message in each dialect. */
enum AbortReason {
    USER(Phase.CANCELLED, "Cancelled due to user request", Phase.CANCELLED, ""),
    FLUSH(Phase.CANCELLED, "Cancelled due to flushall", Phase.FAILED, "Data was flushed"),
    TARGET_LOST(
            Phase.FAILED,
            "Main and RDB channel clients are disconnected.",
            Phase.FAILED,
            "Connection lost to target. Check CLUSTER GETSLOTMIGRATIONS on the target node for more information."),
    SOURCE_LOST(
            Phase.FAILED,
            "RDB channel - Connection is closed",
            Phase.FAILED,
            "Connection lost to source. Check CLUSTER GETSLOTMIGRATIONS on the source node for more information."),
    HANDSHAKE(Phase.FAILED, "Handshake failed", Phase.FAILED, "Received error during handshake to target"),
    FAILOVER(Phase.CANCELLED, "Cancelled due to failover", Phase.FAILED, "A failover occurred"),
    OWNER_CHANGED("The slots have a new owner"),
    REJECTED("The target rejected the data"),
    TIMEOUT("The other node did not respond within repl-timeout"),
    PAUSE_TIMEOUT("The handoff did not complete within the write pause timeout"),
    OUT_OF_MEMORY("Not enough memory to transfer the keys");

    final Phase redisOutcome;
    final String redisText;
    final Phase valkeyOutcome;
    final String valkeyText;

    AbortReason(String text) {
        this(Phase.FAILED, text, Phase.FAILED, text);
    }

    AbortReason(Phase redisOutcome, String redisText, Phase valkeyOutcome, String valkeyText) {
        this.redisOutcome = redisOutcome;
        this.redisText = redisText;
        this.valkeyOutcome = valkeyOutcome;
        this.valkeyText = valkeyText;
    }
}
