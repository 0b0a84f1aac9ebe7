package io.clusterjar.engine.proxy.predixy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A position in a client's reply queue, which keeps replies in request order. */
final class ReplySlot {
    /** The parts to dispatch; empty if the reply was known immediately. */
    List<ProxyRequest> requests = List.of();

    /** Null unless the request is split. */
    @Nullable
    ReplyMerger merger;

    /** If set, replaces the server's reply. */
    byte @Nullable [] errorReply;

    boolean dispatched;
    /** The complete reply, buffered until the earlier ones have been written. */
    byte @Nullable [] reply;

    ReplySlot(@Nullable ReplyMerger merger) {
        this.merger = merger;
    }
}
