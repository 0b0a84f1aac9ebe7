package io.clusterjar.engine.connection;

import io.clusterjar.engine.core.ClientMemory;
import java.util.Set;
import java.util.TreeSet;

/** The tracking options of one client. */
final class TrackingState implements ClientMemory.Attachment {
    /** Redis counts 32 bytes per radix tree node, and a prefix has about two nodes. */
    private static final int PREFIX_BYTES = 64;

    /** True once the close listener is registered. */
    boolean hasCloseListener;

    boolean on;
    boolean broadcast;
    boolean optIn;
    boolean optOut;
    boolean noLoop;
    boolean brokenRedirect;
    /** The ID of the client that receives the invalidations, or 0 for this client. */
    long redirect;
    /** The broadcast prefixes in byte order. */
    final Set<String> prefixes = new TreeSet<>();

    @Override
    public long redisBytes() {
        return (long) prefixes.size() * PREFIX_BYTES;
    }

    void reset() {
        on = false;
        broadcast = false;
        optIn = false;
        optOut = false;
        noLoop = false;
        brokenRedirect = false;
        redirect = 0;
        prefixes.clear();
    }

    /** Returns the tracking flags for {@code CLIENT LIST}. */
    String flags() {
        return !on ? "" : "t" + (brokenRedirect ? "R" : "") + (broadcast ? "B" : "");
    }
}
