package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.Fifo;
import org.jspecify.annotations.Nullable;

/**
 * A scheduler for large replies to read-only commands. Such a command is aborted and later retried if there is no
 * memory for its reply until other clients have read theirs. It is also postponed once an iteration has taken
 * {@value #MAX_ITERATION_MS} ms, so that short requests are served in between. It fails with an OOM error if no client
 * reads its output, or if no output is left to free.
 *
 * <p>Replies below {@link Memory#SMALL_BYTES} are exempt.
 */
final class LargeReplyScheduler {
    private static final long MAX_ITERATION_MS = 20;
    private static final long POLL_MS = 10;
    /** Time without any client reading its output after which waiting commands fail. */
    private static final long STALL_TIMEOUT_MS = 1000;
    /** The same timeout when no output is pending. It leaves time for garbage collection. */
    private static final long GRACE_MS = 200;

    private static final class Waiting {
        private final Connection client;
        private long neededBytes;

        Waiting(Connection client, long neededBytes) {
            this.client = client;
            this.neededBytes = neededBytes;
        }
    }

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final Connections connections;
    private final Dispatcher dispatcher;
    private final BlockedClients blockedClients;
    private final OutputLimits limits;
    /** Only the first client is retried; the others wait until it has its reply. */
    private final Fifo<Waiting> waiting = new Fifo<>();

    private Timers.@Nullable Timer timer;
    /** True if the first client is retried in this iteration. */
    private boolean retrying;
    /** True if the retried command fails instead of waiting again. */
    private boolean lastTry;

    /** The client that last obtained memory in this iteration. */
    private @Nullable Connection lastAllocator;

    /** The error thrown to abort a command for a later retry. */
    private @Nullable CommandError abortError;

    private long neededBytes;
    /** True if the command was aborted for fairness, not for lack of memory. */
    private boolean yielded;

    /** Total unread output at the last poll. */
    private long unreadBytes;

    private long progressMs;

    LargeReplyScheduler(
            NodeEnvironment env,
            ExecutionState execution,
            Connections connections,
            Dispatcher dispatcher,
            BlockedClients blockedClients,
            OutputLimits limits) {
        this.env = env;
        this.execution = execution;
        this.connections = connections;
        this.dispatcher = dispatcher;
        this.blockedClients = blockedClients;
        this.limits = limits;
    }

    /** Returns the memory budget for a client's replies. */
    Memory memoryOf(Connection client) {
        return new Memory() {
            @Override
            public boolean canAllocate(long bytes) {
                return LargeReplyScheduler.this.canAllocate(client, bytes);
            }

            @Override
            public boolean canStore(long bytes) {
                return env.memory().canStore(bytes);
            }
        };
    }

    /**
     * Returns true if the reply may allocate the bytes. Otherwise aborts a retryable command by throwing, or returns
     * false.
     */
    boolean canAllocate(Connection client, long bytes) {
        boolean retryable = dispatcher.isRetryable(client);
        yielded = retryable && (isBehindOthers(client) || isIterationTooLong(client));
        if (!yielded && env.memory().canAllocate(bytes)) {
            lastAllocator = client;
            return true;
        }
        if (retryable) {
            neededBytes = bytes;
            abortError = CommandError.outOfMemory();
            throw abortError;
        }
        return false;
    }

    private boolean isBehindOthers(Connection client) {
        return !waiting.isEmpty() && !isRetrying(client);
    }

    private boolean isRetrying(Connection client) {
        return retrying && waiting.get(0).client == client;
    }

    private boolean isIterationTooLong(Connection client) {
        return lastAllocator != null
                && lastAllocator != client
                && execution.iterationNs() > MAX_ITERATION_MS * 1_000_000;
    }

    void endIteration() {
        lastAllocator = null;
    }

    /**
     * Postpones the command if {@link #canAllocate} threw this error and the client can wait. Returns true if it did.
     */
    boolean tryPostpone(EngineCall call, CommandError error) {
        if (error != abortError) {
            return false;
        }
        abortError = null;
        Connection client = call.request().client();
        if (isRetrying(client)) {
            retrying = false;
            if (lastTry) {
                waiting.remove();
                return false;
            }
            waiting.get(0).neededBytes = neededBytes;
        } else {
            if (!call.mayBlock()) {
                return false;
            }
            if (waiting.isEmpty()) {
                unreadBytes = unreadBytes();
                progressMs = env.monotonicMs();
            }
            waiting.add(new Waiting(client, neededBytes));
        }
        blockedClients.awaitReplyMemory(client, call.command(), call.args().detach());
        schedulePoll(yielded ? 0 : POLL_MS);
        return true;
    }

    private long unreadBytes() {
        long bytes = 0;
        for (Connection client : connections.all()) {
            bytes += client.kind() == Caller.Kind.CLIENT ? client.outputBytes() : 0;
        }
        return bytes;
    }

    private void schedulePoll(long delayMs) {
        if (timer == null) {
            timer = env.timers().after(delayMs, this::poll);
        }
    }

    /** Retries the first waiting command if memory is available or the timeout has passed. */
    private void poll() {
        timer = null;
        env.time().update();
        long nowMs = env.monotonicMs();
        long unread = unreadBytes();
        if (retrying || unread < unreadBytes) {
            progressMs = nowMs;
        }
        if (unread <= Memory.SMALL_BYTES && unreadBytes > Memory.SMALL_BYTES) {
            env.memory().onReleased();
        }
        unreadBytes = unread;
        if (retrying) { // the retry did not block again
            retrying = false;
            waiting.remove();
        }
        while (!waiting.isEmpty() && !waiting.get(0).client.awaitsReplyMemory()) {
            waiting.remove();
        }
        Waiting first = waiting.peek();
        if (first == null) {
            return;
        }
        lastTry = nowMs - progressMs > (unread > Memory.SMALL_BYTES ? STALL_TIMEOUT_MS : GRACE_MS);
        if (lastTry && first.client.outputBytes() > Memory.SMALL_BYTES) {
            limits.close(first.client); // this client is itself not reading
        } else if (lastTry || env.memory().canAllocate(first.neededBytes)) {
            retrying = true;
            blockedClients.onReplyMemoryAvailable(first.client);
        }
        schedulePoll(retrying ? 0 : POLL_MS);
    }

    void close() {
        Timers.cancel(timer);
        timer = null;
    }
}
