package io.clusterjar.engine.core;

import io.clusterjar.engine.intercept.RequestRule;
import io.clusterjar.engine.notification.KeyName;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.ValueType;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The state of a blocked client, like Redis' {@code blockingState}. */
final class BlockingState {
    static final long NO_DEADLINE = Long.MAX_VALUE;

    enum Cause {
        /** Waits for a value at one of its keys. */
        KEYS,
        /** Waits for {@link BlockedClients#resume}. */
        PARKED,
        /** Waits for a client pause to end. */
        PAUSE,
        /** Waits for memory for its reply. */
        REPLY_MEMORY,
        /** Waits for a module to finish work in the background. */
        MODULE,
        /** Waits for an injected delay to elapse. */
        DELAY;

        /** Returns true if the client blocks before its command runs. */
        boolean precedesCommand() {
            return this == PAUSE || this == REPLY_MEMORY || this == MODULE || this == DELAY;
        }
    }

    final Cause cause;
    final Connection client;
    /** Monotonic time. Only {@link BlockedClients#shortenWait} may change it. */
    long deadlineMs;
    /** Monotonic time of the timeout. A KEYS wait with an earlier {@link #deadlineMs} is retried at that time. */
    final long timeoutAtMs;
    /** Tie-breaker for equal deadlines. */
    final long sequence;

    /** The blocked command. It is retried for KEYS, PAUSE, REPLY_MEMORY and MODULE. */
    @Nullable
    Command command;

    @Nullable
    Args args;

    /** KEYS only: recomputes {@link #args} that depend on the data at the time of blocking. */
    @Nullable
    Function<Database, Args> argsAfterReset;

    /** PAUSE only: true if Redis would read the request only after the wait. */
    boolean unread;

    /** DELAY only: the rules that delay the request. */
    List<RequestRule> delays = List.of();

    /** Execution time so far. */
    long spentNs;

    /** True if an error reply is already in the error statistics. */
    boolean errorCounted;

    KeyName[] keys = {};

    @Nullable
    ValueType type;
    /** KEYS only: also retry when a key is deleted or changes type, like Redis' {@code unblock_on_nokey}. */
    boolean unblockOnNoKey;

    /** True if the node has been reset since. The request is then dropped if the client disconnects. */
    boolean predatesReset;

    /** PARKED only: writes the timeout reply. */
    @Nullable
    Runnable onTimeout;
    /** PARKED only: runs when the wait ends for any reason. */
    @Nullable
    Runnable onEnd;

    BlockingState(Cause cause, Connection client, long deadlineMs, long sequence) {
        this.cause = cause;
        this.client = client;
        this.deadlineMs = deadlineMs;
        this.timeoutAtMs = deadlineMs;
        this.sequence = sequence;
    }

    /**
     * Returns true if the client waits for its own script or {@code MIGRATE}, which would block Redis but spans several
     * iterations here. Such a wait cannot be cancelled.
     */
    boolean isLongRunningCommand() {
        return cause == Cause.PARKED && onTimeout == null && onEnd == null;
    }

    /** Saves the command so that it can be counted in the statistics when it gets its reply. */
    void saveCommand(Command blockedCommand, Args commandArgs, long nanos) {
        spentNs = nanos;
        if (args == null) {
            command = blockedCommand;
            args = commandArgs.detach();
        }
    }

    /** Orders by deadline, and then by arrival. */
    static final class ByDeadline implements Comparator<BlockingState> {
        @Override
        public int compare(BlockingState one, BlockingState other) {
            int byDeadline = Long.compare(one.deadlineMs, other.deadlineMs);
            return byDeadline != 0 ? byDeadline : Long.compare(one.sequence, other.sequence);
        }
    }
}
