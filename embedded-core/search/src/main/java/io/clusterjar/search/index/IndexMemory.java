package io.clusterjar.search.index;

import io.clusterjar.engine.port.memory.Memory;

/**
 * Stops the growth of an index before the heap is full. The sizes are estimates, which decide how often the heap is
 * measured.
 */
final class IndexMemory {
    /** An entry of one document for a term, a tag, a number or a place, if no other document shares its list. */
    static final int ENTRY_BYTES = 256;

    private final Memory memory;
    private boolean isOptional;

    IndexMemory(Memory memory) {
        this.memory = memory;
    }

    /**
     * Selects the limit. An index that can still be refused gets the limit of the keys. Any other gets the higher
     * limit of buffers, so that a node that fills up refuses writes before it refuses queries.
     */
    void setOptional(boolean isOptional) {
        this.isOptional = isOptional;
    }

    boolean isOptional() {
        return isOptional;
    }

    /** Throws {@link OutOfMemoryError} at the limit, so that callers handle it like a failed allocation. */
    void reserve(long bytes) {
        if (!(isOptional ? memory.canStore(bytes) : memory.canAllocate(bytes))) {
            throw new OutOfMemoryError("The heap has no room for " + bytes + " more bytes of an index");
        }
    }
}
