package io.clusterjar.engine;

import io.clusterjar.base.Memory;
import io.clusterjar.protocol.RespWriter;
import org.jspecify.annotations.Nullable;

/** Push messages that are buffered while the client's own command runs, to be sent after its reply. */
final class Pushes {
    private final Memory memory;
    private @Nullable RespWriter waiting;

    Pushes(Memory memory) {
        this.memory = memory;
    }

    RespWriter out(int version) {
        if (waiting == null) {
            waiting = new RespWriter(memory);
        }
        waiting.version(version);
        return waiting;
    }

    void moveTo(RespWriter out) {
        if (waiting != null && waiting.length() > 0) {
            out.raw(waiting.buffer(), 0, waiting.length());
            waiting.truncate(0);
        }
    }
}
