package io.clusterjar.proxy.predixy;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A position in a client's reply queue, which keeps replies in request order. */
final class Turn {
    /** The parts to dispatch; empty if the reply was known immediately. */
    List<Ask> asks = List.of();

    /** Null unless the request is split. */
    @Nullable
    Merge merge;

    /** If set, replaces the server's reply. */
    byte @Nullable [] refusal;

    boolean delivered;
    /** The complete reply, buffered until the earlier ones have been written. */
    byte @Nullable [] reply;

    Turn(@Nullable Merge merge) {
        this.merge = merge;
    }
}
