package io.clusterjar.engine.command;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.store.Value;
import org.jspecify.annotations.Nullable;

/**
 * A memory guard for a collection that a command builds, which can be much larger than the request. It checks for free
 * memory each time the collection has doubled. Small collections are never checked.
 */
public final class MemoryBudget {
    /** Approximate overhead per element. */
    private static final int ELEMENT_BYTES = 48;

    private final Call call;
    private final @Nullable Value value;
    private final boolean stored;
    private long grantedBytes = Memory.SMALL_BYTES;
    private long addedBytes;
    private long nextCheckBytes = Memory.SMALL_BYTES;

    private MemoryBudget(Call call, @Nullable Value value, boolean stored) {
        this.call = call;
        this.value = value;
        this.stored = stored;
    }

    /** Creates a budget for a value that will be stored. */
    public static MemoryBudget forStore(Call call, Value value) {
        return new MemoryBudget(call, value, true);
    }

    /** Creates a budget for temporary elements. The value is null if they are not collected in a {@link Value}. */
    public static MemoryBudget forReply(Call call, @Nullable Value value) {
        return new MemoryBudget(call, value, false);
    }

    /**
     * Accounts for an element, which can be a duplicate.
     *
     * @throws CommandError if memory is exhausted; the keyspace is still unchanged
     */
    public void add(int lengthBytes) {
        addedBytes += lengthBytes + ELEMENT_BYTES;
        if (addedBytes >= nextCheckBytes) {
            check();
        }
    }

    private void check() {
        nextCheckBytes = addedBytes + Memory.SMALL_BYTES;
        long usedBytes = value == null ? addedBytes : value.memoryBytes();
        if (usedBytes < grantedBytes) {
            return;
        }
        if (stored) {
            call.reserveMemory(usedBytes);
        } else if (!call.mustObey() && !call.hasMemoryFor(usedBytes)) {
            throw CommandError.outOfMemory();
        }
        grantedBytes = 2 * usedBytes;
    }
}
