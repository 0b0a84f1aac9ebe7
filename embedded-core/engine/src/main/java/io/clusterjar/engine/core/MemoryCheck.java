package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.port.memory.Memory;
import org.jspecify.annotations.Nullable;

/**
 * The OOM check for commands that grow the data or a transaction queue. It covers both the JVM heap and
 * {@code maxmemory}, and triggers eviction. The heap is checked once per batch of requests. With enough heap and no
 * {@code maxmemory}, requests skip this check.
 */
final class MemoryCheck implements CommandCheck {
    private static final Rejection OOM = Rejection.of(CommandError.outOfMemory().text());

    private final Memory memory;
    private final CommandChecks checks;
    private final Eviction eviction;
    private boolean heapLow;

    MemoryCheck(Memory memory, CommandChecks checks, Eviction eviction) {
        this.memory = memory;
        this.checks = checks;
        this.eviction = eviction;
    }

    /** Evicts keys and checks the heap before newly received bytes are processed. */
    void beforeRequests(int bytes) {
        eviction.evictIfNeeded();
        boolean low = !memory.canStore(bytes);
        if (low != heapLow) {
            heapLow = low;
            checks.refresh();
        }
    }

    /** Returns true if the heap was low at the last read. */
    boolean isHeapLow() {
        return heapLow;
    }

    /** Evicts keys before a script or transaction, because none is evicted while it runs. */
    void beginUnit() {
        eviction.evictIfNeeded();
    }

    @Override
    public int flagMask() {
        if (eviction.isEnabled()) {
            return ALL; // Redis evicts before every command, including reads
        }
        return heapLow ? CommandFlag.DENYOOM | Request.SPECIAL_CALLER : NONE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        // No key is evicted while a script or transaction runs.
        boolean full = request.caller().isNested() ? eviction.isFull() : !eviction.evictIfNeeded();
        boolean grows = request.hasAny(CommandFlag.DENYOOM)
                || (request.session().inTransaction() && Dispatcher.isQueued(request.command().trait));
        if (!grows) {
            return null;
        }
        // the heap reserve exists for the application itself
        if (heapLow && request.caller().kind() != Caller.Kind.IN_PROCESS) {
            return OOM;
        }
        return full ? OOM : null;
    }
}
