package io.clusterjar.net.virtual;

import io.clusterjar.net.Address;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamPlane;

/**
 * One side of a stream as its party has it, whether the other side is in this world or behind a real socket: between
 * whom it is, and that what is written in a turn leaves at its end.
 */
public abstract class StreamSide implements Stream, Party.Flushable {
    private final Party owner;
    private final StreamPlane plane;
    private Address local;
    private final Address remote;
    private boolean flushPending;
    /** Set by the connecting side before it sends the SYN. */
    boolean administrative;

    /** A side of {@code owner}'s. */
    protected StreamSide(Party owner, StreamPlane plane, Address local, Address remote) {
        this.owner = owner;
        this.plane = plane;
        this.local = local;
        this.remote = remote;
    }

    @Override
    public final Address local() {
        return local;
    }

    /** Its address is known only now. */
    protected final void local(Address found) {
        local = found;
    }

    @Override
    public final Address remote() {
        return remote;
    }

    @Override
    public final StreamPlane plane() {
        return plane;
    }

    @Override
    public final boolean isAdministrative() {
        return administrative;
    }

    @Override
    public final void closeNow() {
        if (isOpen()) {
            abandon();
        }
    }

    /** Something was written: {@link #flush()} is called when the turn ends. */
    protected final void flushAtEndOfTurn() {
        if (!flushPending) {
            owner.flushLater(this); // first: it may fail for want of memory
            flushPending = true;
        }
    }

    /** {@link #flush()} begins: what is written from now on needs another. */
    protected final void flushBegins() {
        flushPending = false;
    }
}
