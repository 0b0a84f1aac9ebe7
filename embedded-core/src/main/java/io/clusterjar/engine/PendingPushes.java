package io.clusterjar.engine;

import io.clusterjar.base.Memory;
import io.clusterjar.protocol.RespWriter;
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
