package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.predixy.PredixyCommand.Kind;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/** Collects the replies to the parts of a split request and merges them. */
final class ReplyMerger {
    private static final byte[] NULL_BULK = Bytes.latin1("$-1\r\n");

    private final Kind kind;
    private final byte[][] replies;
    private int missing;

    ReplyMerger(Kind kind, int parts) {
        this.kind = kind;
        replies = new byte[parts][];
        missing = parts;
    }

    /** Adds the reply to a part. Returns true if it was the last one. */
    boolean add(int part, byte[] buffer, int offset, int length) {
        replies[part] = Arrays.copyOfRange(buffer, offset, offset + length);
        return --missing == 0;
    }

    byte[] reply() {
        return switch (kind) {
            case MGET -> array();
            case SUM -> sum();
            case MSETNX -> firstFailure(":1");
            case SCRIPT -> firstFailure("$");
            default -> firstFailure("+OK");
        };
    }

    /** Concatenates one-element arrays. A key that fails for any reason is nil. */
    private byte[] array() {
        RespWriter out = new RespWriter();
        out.array(replies.length);
        for (byte[] reply : replies) {
            if (reply[0] == '*') {
                out.raw(reply, 4, reply.length - 4);
            } else {
                out.raw(NULL_BULK, 0, NULL_BULK.length);
            }
        }
        return out.toBytes();
    }

    /** Adds the integer replies. A failed server counts as 0. */
    private byte[] sum() {
        long sum = 0;
        for (byte[] reply : replies) {
            if (reply[0] == ':') {
                sum += Long.parseLong(Bytes.text(reply, 1, reply.length - 3));
            }
        }
        RespWriter out = new RespWriter();
        out.integer(sum);
        return out.toBytes();
    }

    /** Returns the first error, or else the first other reply that is no success, or else the first reply. */
    private byte[] firstFailure(String successPrefix) {
        for (byte[] reply : replies) {
            if (reply[0] == '-') {
                return reply;
            }
        }
        for (byte[] reply : replies) {
            if (!Bytes.startsWith(reply, 0, reply.length, successPrefix)) {
                return reply;
            }
        }
        return replies[0];
    }
}
