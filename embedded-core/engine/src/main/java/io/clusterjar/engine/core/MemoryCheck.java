package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.profile.AdminFeature;
import io.clusterjar.engine.profile.ServerProfile;
import org.jspecify.annotations.Nullable;

/**
 * The OOM check for commands that grow the data or a transaction queue. It covers both the JVM heap and
 * {@code maxmemory}, and triggers eviction. The heap is checked once per batch of requests. With enough heap and no
 * {@code maxmemory}, requests skip this check.
 *
 * <p>The heap limits a transaction queue in every version, and {@code maxmemory} only in Redis 7.2.
 */
final class MemoryCheck implements CommandCheck {
    private static final Rejection OOM = Rejection.of(CommandError.outOfMemory().text());

    /** The time for which a reached limit counts as reached, because the usage fluctuates around it. */
    static final long HOLD_MS = 2000;

    private final NodeTime time;
    private final Memory memory;
    private final CommandChecks checks;
    private final Eviction eviction;
    private final ServerProfile profile;
    private boolean heapLow;
    private long lastHeapFullMs = Long.MIN_VALUE;

    MemoryCheck(NodeTime time, Memory memory, CommandChecks checks, Eviction eviction, ServerProfile profile) {
        this.time = time;
        this.memory = memory;
        this.checks = checks;
        this.eviction = eviction;
        this.profile = profile;
    }

    /** Evicts keys and checks the heap before newly received bytes are processed. */
    void beforeRequests(int bytes) {
        eviction.evictIfNeeded();
        boolean low = !memory.canStore(bytes);
        if (low && bytes <= Memory.SMALL_BYTES) {
            lastHeapFullMs = time.monotonicMs();
        }
        if (low != heapLow) {
            heapLow = low;
            checks.refresh();
        }
    }

    /** Returns true if the heap was low at the last read. */
    boolean isHeapLow() {
        return heapLow;
    }

    /**
     * Returns true if the heap has had no room for a small write within {@link #HOLD_MS}. It checks the heap itself,
     * because a node that is not ready may get no requests. A check of a full heap can cause a garbage collection.
     */
    boolean isHeapFull() {
        long nowMs = time.monotonicMs();
        if (lastHeapFullMs <= nowMs - HOLD_MS / 2 && !memory.canStore(Memory.SMALL_BYTES)) {
            lastHeapFullMs = nowMs;
        }
        return lastHeapFullMs > nowMs - HOLD_MS;
    }

    /** Returns true if {@code maxmemory} was exceeded within {@link #HOLD_MS}, and no key could be evicted. */
    boolean isMaxMemoryReached() {
        return eviction.wasFullSince(time.monotonicMs() - HOLD_MS);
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
        boolean growsData = request.hasAny(CommandFlag.DENYOOM);
        boolean growsQueue = request.session().inTransaction() && Dispatcher.isQueued(request.command().trait);
        if (!growsData && !growsQueue) {
            return null;
        }
        // the heap reserve exists for the application itself
        if (heapLow && request.caller().kind() != Caller.Kind.IN_PROCESS) {
            return OOM;
        }
        return full && (growsData || !profile.has(AdminFeature.QUEUEING_OVER_MAXMEMORY)) ? OOM : null;
    }
}
