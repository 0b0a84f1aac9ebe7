package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.Pending;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client request, or one part of a split request. Retained until it is answered, because it may be deferred or
 * redirected.
 */
final class Ask extends Pending {
    private static final byte[] LOST = Bytes.latin1("-ERR server connection close\r\n");

    final ProxyClient client;
    final ProxyCommand command;
    final byte[] request;
    /** Offset of the routing key in the encoded request. */
    final int keyOffset;

    final int keyLength;
    final Turn turn;
    /** Index among the parts of a split request. */
    final int part;

    final long createdNs;
    int redirects;
    /** Index of the group that a {@code SCAN} has reached; -1 for other requests. */
    int scannedGroup = -1;
    /** The connection that the request was last sent on. */
    @Nullable
    Line line;

    Ask(ProxyClient client, ProxyCommand command, byte[] request, int keyOffset, int keyLength, Turn turn, int part) {
        this.client = client;
        this.command = command;
        this.request = request;
        this.keyOffset = keyOffset;
        this.keyLength = keyLength;
        this.turn = turn;
        this.part = part;
        createdNs = client.desk.nowNs();
    }

    String key() {
        return Bytes.text(request, keyOffset, keyLength);
    }

    /** Returns a copy with the routing key replaced. */
    Ask withKey(String key) {
        int head = keyOffset;
        while (request[head] != '$') {
            head--;
        }
        RespWriter out = new RespWriter();
        out.raw(request, 0, head);
        out.bulk(key);
        int end = keyOffset + keyLength + 2;
        int place = out.length() - 2 - key.length();
        out.raw(request, end, request.length - end);
        return new Ask(client, command, out.toBytes(), place, key.length(), turn, part);
    }

    /** Returns one copy per server. Their replies are merged. */
    List<Ask> forEach(int servers) {
        turn.merge = new Merge(command.deed(), servers);
        List<Ask> parts = new ArrayList<>(servers);
        for (int i = 0; i < servers; i++) {
            parts.add(new Ask(client, command, request, keyOffset, keyLength, turn, i));
        }
        return parts;
    }

    @Override
    public void onReply(byte[] buffer, int offset, int length) {
        client.desk.replied(this, buffer, offset, length);
    }

    @Override
    public void onLost(Loss loss) {
        client.desk.replied(this, LOST, 0, LOST.length);
    }
}
