package io.clusterjar.engine;

import io.clusterjar.base.Memory;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/**
 * Whether there is memory for what makes the data larger, or the queue of a transaction: in the JVM, and within
 * {@code maxmemory}, for which keys may have to go. The first is found out for all requests that come together, not for
 * each; while there is enough and no limit, no request is asked about.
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

    /** Requests of so many bytes, or a part of them, are about to be run. */
    void coming(int bytes) {
        eviction.makeRoom();
        boolean now = !memory.keeps(bytes);
        if (now != scarce) {
            scarce = now;
            gate.look();
        }
    }

    /** Whether there was too little when requests came last. */
    boolean isScarce() {
        return scarce;
    }

    /** A script or a transaction begins. No key goes in its midst, so what it may do is found out now. */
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
        if (scarce && request.caller().kind() != Caller.Kind.GUEST) { // he is the application, for which memory is kept
            return OOM;
        }
        return full ? OOM : null;
    }
}
