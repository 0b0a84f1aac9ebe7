package io.clusterjar.engine.connection;

import io.clusterjar.engine.ClientMemory;
import java.util.Set;
import java.util.TreeSet;

/** How keys are tracked for one client. */
final class TrackingState implements ClientMemory.Attachment {
    /** Redis counts 32 bytes per radix tree node, and a prefix has about two nodes. */
    private static final int PREFIX_BYTES = 64;

    /** Whether the end of the client will be heard. */
    boolean heard;

    boolean on;
    boolean broadcast;
    boolean optIn;
    boolean optOut;
    boolean noLoop;
    boolean brokenRedirect;
    /** Id of the client that gets the invalidations; 0 for the client itself. */
    long redirect;
    /** Prefixes of a broadcasting client, in the order of their bytes. */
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

    /** Its letters in {@code CLIENT LIST}. */
    String letters() {
        return !on ? "" : "t" + (brokenRedirect ? "R" : "") + (broadcast ? "B" : "");
    }
}
