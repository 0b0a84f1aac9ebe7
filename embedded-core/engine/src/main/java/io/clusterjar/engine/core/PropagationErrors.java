package io.clusterjar.engine.core;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.profile.PersistenceFeature;
import org.jspecify.annotations.Nullable;

/**
 * Counts and logs failed commands from the master or the AOF, and applies {@code propagation-error-behavior}. The error
 * reply of such a command is discarded, and the data now differs from its source.
 */
final class PropagationErrors {
    /** Further errors within the same second are counted but not logged. */
    static final int MAX_LINES_PER_SECOND = 100;

    private static final int MAX_ERROR_CHARS = 4096;
    private static final String GENERIC_CODE = "ERR ";

    private final NodeEnvironment env;
    private long second = Long.MIN_VALUE;
    private int linesInSecond;

    PropagationErrors(NodeEnvironment env) {
        this.env = env;
    }

    /**
     * Reports a failed command from the master. A copy in an edge site then ends the stream before that command, because
     * it must never acknowledge a write that it lacks.
     *
     * @param command null if the command is unknown
     * @throws PropagationPanicException if the node is configured to stop
     */
    void fromMaster(Connection master, @Nullable Command command, String error) {
        master.needsFullResync |= env.options().failedWrites() == CoreOptions.FailedWrites.RESYNC;
        boolean panics = behavior().equals("panic")
                || (behavior().equals("panic-on-replicas") && env.settings().replicaReadOnly);
        String source = env.config().profile().has(PersistenceFeature.VALKEY_NAMES) ? "primary" : "master";
        report("replica", source, command == null ? "<unknown>" : command.name(), error, panics);
    }

    /**
     * Ends the stream of an edge machine without peers before a failed command, unless that cannot affect the data.
     *
     * @param command null if the command is unknown
     */
    void stopBefore(Connection master, @Nullable Command command, String name, String error) {
        if (env.options().failedWrites() == CoreOptions.FailedWrites.STOP
                && !master.isStreamEnded()
                && (command == null || FailedCommand.canAffectData(command.spec(), error))) {
            master.failedCommand = new FailedCommand(FailedCommand.printable(name), error.startsWith("OOM"), false);
        }
    }

    /**
     * Reports a failed command from the AOF.
     *
     * @throws PropagationPanicException if the node is configured to stop
     */
    void fromAof(String command, String error) {
        report("server", "AOF-loading-client", command, error, behavior().equals("panic"));
    }

    private String behavior() {
        return env.config().text(ConfigKey.PROPAGATION_ERROR_BEHAVIOR);
    }

    private void report(String role, String source, String command, String error, boolean panics) {
        env.stats().unexpectedErrorReplies++;
        String after = " after processing the command '" + command + "'";
        if (panics || mayLog()) {
            String shown = error.startsWith(GENERIC_CODE) ? error.substring(GENERIC_CODE.length()) : "-" + error;
            env.log()
                    .warning("== CRITICAL == This " + role + " is sending an error to its " + source + ": '"
                            + shown.substring(0, Math.min(shown.length(), MAX_ERROR_CHARS)) + "'" + after);
        }
        if (panics) {
            throw new PropagationPanicException("This " + role + " panicked sending an error to its " + source + after
                    + " (propagation-error-behavior is " + behavior() + ")");
        }
    }

    private boolean mayLog() {
        long now = env.monotonicMs() / 1000;
        if (now != second) {
            second = now;
            linesInSecond = 0;
        }
        return ++linesInSecond <= MAX_LINES_PER_SECOND;
    }
}
