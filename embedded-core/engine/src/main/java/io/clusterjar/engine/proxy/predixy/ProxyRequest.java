package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.UpstreamRequest;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client request, or one part of a split request. Retained until it is answered, because it may be deferred or
 * redirected.
 */
final class ProxyRequest extends UpstreamRequest {
    private static final byte[] CONNECTION_CLOSED = Bytes.latin1("-ERR server connection close\r\n");

    final PredixyClient client;
    final PredixyCommand command;
    final byte[] bytes;
    /** Offset of the routing key in the encoded request. */
    final int keyOffset;

    final int keyLength;
    final ReplySlot slot;
    /** Index among the parts of a split request. */
    final int part;

    final long createdNs;
    int redirects;
    /** Index of the group that a {@code SCAN} has reached; -1 for other requests. */
    int scannedGroup = -1;
    /** The connection that the request was last sent on. */
    @Nullable
    PoolConnection connection;

    ProxyRequest(
            PredixyClient client,
            PredixyCommand command,
            byte[] bytes,
            int keyOffset,
            int keyLength,
            ReplySlot slot,
            int part) {
        this.client = client;
        this.command = command;
        this.bytes = bytes;
        this.keyOffset = keyOffset;
        this.keyLength = keyLength;
        this.slot = slot;
        this.part = part;
        createdNs = client.dispatcher.nowNs();
    }

    String key() {
        return Bytes.text(bytes, keyOffset, keyLength);
    }

    /** Returns a copy with the routing key replaced. */
    ProxyRequest withKey(String key) {
        int head = keyOffset;
        while (bytes[head] != '$') {
            head--;
        }
        RespWriter out = new RespWriter();
        out.raw(bytes, 0, head);
        out.bulk(key);
        int end = keyOffset + keyLength + 2;
        int newKeyOffset = out.length() - 2 - key.length();
        out.raw(bytes, end, bytes.length - end);
        return new ProxyRequest(client, command, out.toBytes(), newKeyOffset, key.length(), slot, part);
    }

    /** Returns one copy per server. Their replies are merged. */
    List<ProxyRequest> fanOut(int servers) {
        slot.merger = new ReplyMerger(command.kind(), servers);
        List<ProxyRequest> parts = new ArrayList<>(servers);
        for (int i = 0; i < servers; i++) {
            parts.add(new ProxyRequest(client, command, bytes, keyOffset, keyLength, slot, i));
        }
        return parts;
    }

    @Override
    public void onReply(byte[] buffer, int offset, int length) {
        client.dispatcher.onReply(this, buffer, offset, length);
    }

    @Override
    public void onDisconnect(DisconnectReason reason) {
        client.dispatcher.onReply(this, CONNECTION_CLOSED, 0, CONNECTION_CLOSED.length);
    }
}
