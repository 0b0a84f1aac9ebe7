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
    private final Duration longest;
    private final int maxAttempts;

    @SuppressWarnings("ThreadLocalUsage") // One per client, discarded with its run.
    private final ThreadLocal<@Nullable Tried> current = new ThreadLocal<>();

    private static final class Tried {
        /** Null for a keyless command until it is sent. */
        @Nullable
        CommandArguments command;

        Instant deadline;
        int attempts;
        boolean connected;
        boolean forAnyNode;
        boolean paused;

        Tried(@Nullable CommandArguments command, Instant deadline) {
            this.command = command;
            this.deadline = deadline;
        }
    }

    RetryDeadline(Supplier<Instant> clock, Duration longest, int maxAttempts) {
        this.clock = clock;
        this.longest = longest;
        this.maxAttempts = maxAttempts;
    }

    /** Records an attempt that requests a connection. */
    void connecting(CommandArguments command) {
        begin(command).connected = true;
    }

    /**
     * Records a possible attempt of a keyless command. Other callers also list the nodes and never report completion,
     * so the deadline runs from the last attempt before the first pause.
     */
    void connectingToAny() {
        Tried tried = current.get();
        if (tried == null || !tried.forAnyNode || tried.attempts == maxAttempts) {
            tried = new Tried(null, clock.get().plus(longest));
            tried.forAnyNode = true;
            current.set(tried);
        } else if (tried.paused) {
            left(tried);
        } else {
            tried.deadline = clock.get().plus(longest);
        }
        tried.attempts++;
        tried.connected = true;
    }

    /** Records a send. Without a preceding {@link #connecting}, it follows a redirect or is part of a broadcast. */
    void sending(CommandArguments command) {
        Tried tried = current.get();
        if (tried != null && tried.command == null) {
            tried.command = command;
        }
        if (tried == null || tried.command != command || !tried.connected) {
            tried = begin(command);
        }
        tried.connected = false;
    }

    private Tried begin(CommandArguments command) {
        Tried tried = current.get();
        if (tried == null || tried.command != command || tried.attempts == maxAttempts) {
            tried = new Tried(command, clock.get().plus(longest));
            current.set(tried);
        } else {
            left(tried);
        }
        tried.attempts++;
        return tried;
    }

    /** Records that the command completed or will not be retried. */
    void ended() {
        current.remove();
    }

    /** Returns {@code pause}, capped at the remaining time. */
    Duration atMost(Duration pause) {
        Tried tried = current.get();
        if (tried == null) {
            return pause;
        }
        tried.paused = true;
        Duration left = left(tried);
        return pause.compareTo(left) < 0 ? pause : left;
    }

    private Duration left(Tried tried) {
        Duration left = Duration.between(clock.get(), tried.deadline);
        if (left.isNegative() || left.isZero()) { // Includes zero, or virtual time would never pass the deadline.
            ended();
            throw new JedisClusterOperationException(EXCEEDED);
        }
        return left;
    }
}
