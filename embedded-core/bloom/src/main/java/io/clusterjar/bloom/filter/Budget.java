package io.clusterjar.bloom.filter;

import io.clusterjar.engine.command.CommandError;
import java.util.function.LongConsumer;

/** The memory and the work that one command may use. A step reads one bit or one fingerprint. */
final class Budget {
    static final long MAX_FILTER_BYTES = 512L << 20;
    static final long MAX_STEPS = 250_000_000;

    private final LongConsumer reserveMemory;
    private long steps;

    Budget(LongConsumer reserveMemory) {
        this.reserveMemory = reserveMemory;
    }

    static CommandError tooMuchWork() {
        return new CommandError(
                "ERR the command exceeds the limit of " + MAX_STEPS + " steps; send fewer items at once");
    }

    static CommandError tooManySubFilters(long limit) {
        return new CommandError("ERR the filter would exceed the limit of " + limit + " sub-filters");
    }

    /** Throws unless a filter of {@code currentBytes} may grow by {@code moreBytes}. */
    void reserve(long currentBytes, long moreBytes) {
        if (moreBytes > MAX_FILTER_BYTES - currentBytes) {
            throw new CommandError("ERR the filter would exceed the limit of " + MAX_FILTER_BYTES + " bytes");
        }
        reserveMemory.accept(moreBytes);
    }

    void spend(long more) {
        steps += more;
    }

    boolean isSpent() {
        return steps > MAX_STEPS;
    }
}
