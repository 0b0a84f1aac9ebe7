package io.clusterjar.engine.port.net;

/** A stream that bypasses the network. The peer consumes data during the write call, so nothing is queued. */
public abstract class DirectStream implements Stream {
    private final Address local;
    private final Address remote;
    private final String peerEndpoint;
    private final StreamPlane plane;
    private boolean open = true;

    protected DirectStream(Address local, Address remote, String peerEndpoint, StreamPlane plane) {
        this.local = local;
        this.remote = remote;
        this.peerEndpoint = peerEndpoint;
        this.plane = plane;
    }

    @Override
    public long queuedBytes() {
        return 0;
    }

    @Override
    public void close() {
        open = false;
    }

    @Override
    public void closeNow() {
        open = false;
    }

    @Override
    public void reset() {
        open = false;
    }

    @Override
    public final boolean isOpen() {
        return open;
    }

    @Override
    public final Address local() {
        return local;
    }

    @Override
    public final Address remote() {
        return remote;
    }

    @Override
    public final String peerEndpoint() {
        return peerEndpoint;
    }

    @Override
    public final StreamPlane plane() {
        return plane;
    }
}
