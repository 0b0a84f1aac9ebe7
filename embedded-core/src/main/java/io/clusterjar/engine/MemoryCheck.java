package io.clusterjar.engine;

import io.clusterjar.base.Memory;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/**
 * The OOM check for commands that grow the data or a transaction queue. It covers both the JVM heap and
 * {@code maxmemory}, and triggers eviction. The heap is checked once per batch of requests. With enough heap and no
 * {@code maxmemory}, requests skip this check.
 */
final class MemoryCheck implements Check {
    private static final Refusal OOM = Refusal.of(CommandError.outOfMemory().text());

    private final Memory memory;
    private final Gate gate;
    private final Eviction eviction;
    private boolean scarce;

    MemoryCheck(Memory memory, Gate gate, Eviction eviction) {
        this.memory = memory;
        this.gate = gate;
        this.eviction = eviction;
    }

    /** Evicts keys and checks the heap before newly received bytes are processed. */
    void coming(int bytes) {
        eviction.makeRoom();
        boolean now = !memory.keeps(bytes);
        if (now != scarce) {
            scarce = now;
            gate.look();
        }
    }

    /** Returns true if the heap was low at the last read. */
    boolean isScarce() {
        return scarce;
    }

    /** Evicts keys before a script or transaction, because none is evicted while it runs. */
    void beginUnit() {
        eviction.makeRoom();
    }

    @Override
    public int concerns() {
        if (eviction.isOn()) {
            return ALL; // Redis evicts before every command, including reads
        }
        return scarce ? CommandFlag.DENYOOM | Request.SPECIAL_CALLER : NONE;
    }

    @Override
    public @Nullable Refusal judge(Request request) {
        // No key is evicted while a script or transaction runs.
        boolean full = request.caller().isWithin() ? eviction.isFull() : !eviction.makeRoom();
        boolean grows = request.hasAny(CommandFlag.DENYOOM)
                || (request.session().inTransaction() && Dispatcher.isQueued(request.command().trait));
        if (!grows) {
            return null;
        }
        // the heap reserve exists for the application itself
        if (scarce && request.caller().kind() != Caller.Kind.GUEST) {
            return OOM;
        }
        return full ? OOM : null;
    }
}
