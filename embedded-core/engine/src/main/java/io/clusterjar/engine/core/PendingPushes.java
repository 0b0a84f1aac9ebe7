package io.clusterjar.engine.core;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/** Push messages that are buffered while the client's own command runs, to be sent after its reply. */
final class PendingPushes {
    private final Memory memory;
    private @Nullable RespWriter pending;

    PendingPushes(Memory memory) {
        this.memory = memory;
    }

    RespWriter out(int version) {
        if (pending == null) {
            pending = new RespWriter(memory);
        }
        pending.version(version);
        return pending;
    }

    void moveTo(RespWriter out) {
        if (pending != null && pending.length() > 0) {
            out.raw(pending.buffer(), 0, pending.length());
            pending.truncate(0);
        }
    }
}
