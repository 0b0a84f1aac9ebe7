package io.clusterjar.engine;

import io.clusterjar.base.Fifo;
import io.clusterjar.base.Memory;
import io.clusterjar.command.CommandError;
import io.clusterjar.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * A scheduler for large replies to read-only commands. Such a command is aborted and later retried if there is no
 * memory for its reply until other clients have read theirs. It is also postponed once an iteration has taken
 * {@value #TURN_MS} ms, so that short requests are served in between. It fails with an OOM error if no client reads its
 * output, or if no output is left to free.
 *
 * <p>Replies below {@link Memory#SMALL_BYTES} are exempt.
 */
final class LongReplies {
    private static final long TURN_MS = 20;
    private static final long LOOK_MS = 10;
    /** Time without any client reading its output after which waiting commands fail. */
    private static final long PATIENCE_MS = 1000;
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

    private final Engine engine;
    private final OutputLimits limits;
    /** Only the first client is retried; the others wait until it has its reply. */
    private final Fifo<Waiting> waiting = new Fifo<>();

    private Timers.@Nullable Timer timer;
    /** True if the first client is retried in this iteration. */
    private boolean trying;
    /** True if the retried command fails instead of waiting again. */
    private boolean lastTry;

    /** The client that last obtained memory in this iteration. */
    private @Nullable Connection borrower;

    /** The error thrown to abort a command for a later retry. */
    private @Nullable CommandError ended;

    private long neededBytes;
    /** True if the command was aborted for fairness, not for lack of memory. */
    private boolean late;

    /** Total unread output at the last poll. */
    private long owedBytes;

    private long progressMs;

    LongReplies(Engine engine, OutputLimits limits) {
        this.engine = engine;
        this.limits = limits;
    }

    /** Returns the memory budget for a client's replies. */
    Memory memoryOf(Connection client) {
        return new Memory() {
            @Override
            public boolean lends(long bytes) {
                return LongReplies.this.lends(client, bytes);
            }

            @Override
            public boolean keeps(long bytes) {
                return engine.memory().keeps(bytes);
            }
        };
    }

    /**
     * Returns true if the reply may allocate the bytes. Otherwise aborts a retryable command by throwing, or returns
     * false.
     */
    boolean lends(Connection client, long bytes) {
        boolean repeatable = engine.dispatcher().onlyReads(client);
        late = repeatable && (isBehindOthers(client) || isTurnLong(client));
        if (!late && engine.memory().lends(bytes)) {
            borrower = client;
            return true;
        }
        if (repeatable) {
            neededBytes = bytes;
            ended = CommandError.outOfMemory();
            throw ended;
        }
        return false;
    }

    private boolean isBehindOthers(Connection client) {
        return !waiting.isEmpty() && !isTrying(client);
    }

    private boolean isTrying(Connection client) {
        return trying && waiting.get(0).client == client;
    }

    private boolean isTurnLong(Connection client) {
        return borrower != null && borrower != client && engine.dispatcher().turnNs() > TURN_MS * 1_000_000;
    }

    void endOfTurn() {
        borrower = null;
    }

    /** Postpones the command if {@link #lends} threw this error and the client can wait. Returns true if it did. */
    boolean postpones(EngineCall call, CommandError error) {
        if (error != ended) {
            return false;
        }
        ended = null;
        Connection client = call.request().client();
        if (isTrying(client)) {
            trying = false;
            if (lastTry) {
                waiting.remove();
                return false;
            }
            waiting.get(0).neededBytes = neededBytes;
        } else {
            if (!call.mayWait()) {
                return false;
            }
            if (waiting.isEmpty()) {
                owedBytes = owedBytes();
                progressMs = engine.monotonicMs();
            }
            waiting.add(new Waiting(client, neededBytes));
        }
        engine.waiters().awaitRoom(client, call.command(), call.args().detach());
        lookAfter(late ? 0 : LOOK_MS);
        return true;
    }

    private long owedBytes() {
        long bytes = 0;
        for (Connection client : engine.connections()) {
            bytes += client.kind() == Caller.Kind.CLIENT ? client.outputBytes() : 0;
        }
        return bytes;
    }

    private void lookAfter(long delayMs) {
        if (timer == null) {
            timer = engine.timers().after(delayMs, this::look);
        }
    }

    /** Retries the first waiting command if memory is available or the timeout has passed. */
    private void look() {
        timer = null;
        engine.time().read();
        long nowMs = engine.monotonicMs();
        long owed = owedBytes();
        if (trying || owed < owedBytes) {
            progressMs = nowMs;
        }
        if (owed <= Memory.SMALL_BYTES && owedBytes > Memory.SMALL_BYTES) {
            engine.memory().released();
        }
        owedBytes = owed;
        if (trying) { // the retry did not block again
            trying = false;
            waiting.remove();
        }
        while (!waiting.isEmpty() && !waiting.get(0).client.awaitsRoom()) {
            waiting.remove();
        }
        Waiting first = waiting.peek();
        if (first == null) {
            return;
        }
        lastTry = nowMs - progressMs > (owed > Memory.SMALL_BYTES ? PATIENCE_MS : GRACE_MS);
        if (lastTry && first.client.outputBytes() > Memory.SMALL_BYTES) {
            limits.close(first.client); // this client is itself not reading
        } else if (lastTry || engine.memory().lends(first.neededBytes)) {
            trying = true;
            engine.waiters().roomFound(first.client);
        }
        lookAfter(trying ? 0 : LOOK_MS);
    }

    void close() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
