package io.clusterjar.junit5;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.exceptions.JedisClusterOperationException;

/**
 * Enforces a command's retry deadline in virtual time. Jedis has no hook for the start of a command, so it is inferred:
 * a different command on the thread, or the same one after its last attempt, starts a new deadline.
 */
final class RetryDeadline {
    private static final String EXCEEDED = "Cluster retry deadline exceeded.";

    private final Supplier<Instant> clock;
    private final Duration timeout;
    private final int maxAttempts;

    @SuppressWarnings("ThreadLocalUsage") // One per client, discarded with its run.
    private final ThreadLocal<@Nullable CommandState> current = new ThreadLocal<>();

    private static final class CommandState {
        /** Null for a keyless command until it is sent. */
        @Nullable
        CommandArguments command;

        Instant deadline;
        int attempts;
        boolean connected;
        boolean forAnyNode;
        boolean paused;

        CommandState(@Nullable CommandArguments command, Instant deadline) {
            this.command = command;
            this.deadline = deadline;
        }
    }

    RetryDeadline(Supplier<Instant> clock, Duration timeout, int maxAttempts) {
        this.clock = clock;
        this.timeout = timeout;
        this.maxAttempts = maxAttempts;
    }

    /** Records an attempt that requests a connection. */
    void onConnect(CommandArguments command) {
        beginAttempt(command).connected = true;
    }

    /**
     * Records a possible attempt of a keyless command. Other callers also list the nodes and never report completion,
     * so the deadline runs from the last attempt before the first pause.
     */
    void onConnectToAny() {
        CommandState state = current.get();
        if (state == null || !state.forAnyNode || state.attempts == maxAttempts) {
            state = new CommandState(null, clock.get().plus(timeout));
            state.forAnyNode = true;
            current.set(state);
        } else if (state.paused) {
            remaining(state);
        } else {
            state.deadline = clock.get().plus(timeout);
        }
        state.attempts++;
        state.connected = true;
    }

    /** Records a send. Without a preceding {@link #onConnect}, it follows a redirect or is part of a broadcast. */
    void onSend(CommandArguments command) {
        CommandState state = current.get();
        if (state != null && state.command == null) {
            state.command = command;
        }
        if (state == null || state.command != command || !state.connected) {
            state = beginAttempt(command);
        }
        state.connected = false;
    }

    private CommandState beginAttempt(CommandArguments command) {
        CommandState state = current.get();
        if (state == null || state.command != command || state.attempts == maxAttempts) {
            state = new CommandState(command, clock.get().plus(timeout));
            current.set(state);
        } else {
            remaining(state);
        }
        state.attempts++;
        return state;
    }

    /** Records that the command completed or will not be retried. */
    void onComplete() {
        current.remove();
    }

    /** Returns {@code pause}, capped at the remaining time. */
    Duration cap(Duration pause) {
        CommandState state = current.get();
        if (state == null) {
            return pause;
        }
        state.paused = true;
        Duration remaining = remaining(state);
        return pause.compareTo(remaining) < 0 ? pause : remaining;
    }

    private Duration remaining(CommandState state) {
        Duration remaining = Duration.between(clock.get(), state.deadline);
        if (remaining.isNegative()
                || remaining.isZero()) { // Includes zero, or virtual time would never pass the deadline.
            onComplete();
            throw new JedisClusterOperationException(EXCEEDED);
        }
        return remaining;
    }
}
