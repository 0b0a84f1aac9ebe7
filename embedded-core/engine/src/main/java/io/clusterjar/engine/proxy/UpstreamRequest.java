package io.clusterjar.engine.proxy;

/** A request that has been sent to a server and awaits its reply. */
public abstract class UpstreamRequest {
    /** Send time, or 0 if the connection has no timeout. */
    long sentNs;

    int requestBytes;

    protected UpstreamRequest() {}

    /** Handles the reply. {@code buffer} is valid only during the call. */
    public abstract void onReply(byte[] buffer, int offset, int length);

    /** Called if the connection closes before the reply arrives. */
    public abstract void onDisconnect(DisconnectReason reason);
}
