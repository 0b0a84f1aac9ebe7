package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.UpstreamRequest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A client request in a twemproxy reply queue. */
class TwemproxyRequest extends UpstreamRequest {
    final TwemproxyClient client;
    /** The reply, buffered if it arrived before those to earlier requests. */
    private byte @Nullable [] reply;

    boolean closeAfterReply;

    TwemproxyRequest(TwemproxyClient client) {
        this.client = client;
    }

    @Override
    public final void onReply(byte[] buffer, int offset, int length) {
        client.complete(this, buffer, offset, length);
    }

    @Override
    public final void onDisconnect(DisconnectReason reason) {
        client.fail(this, reason);
    }

    final void bufferReply(byte[] buffer, int offset, int length) {
        reply = Arrays.copyOfRange(buffer, offset, offset + length);
    }

    final byte @Nullable [] reply() {
        return reply;
    }
}
