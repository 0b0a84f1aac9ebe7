package io.clusterjar.runtime;

import io.clusterjar.engine.port.memory.Memory;

/** A deterministic memory budget that grants every allocation up to a fixed size, regardless of the heap. */
record FixedMemory(long limitBytes) implements Memory {
    @Override
    public boolean canAllocate(long bytes) {
        return bytes <= limitBytes;
    }

    @Override
    public boolean canStore(long bytes) {
        return bytes <= limitBytes;
    }
}
