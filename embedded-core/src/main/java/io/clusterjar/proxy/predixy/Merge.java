package io.clusterjar.proxy.predixy;

import io.clusterjar.base.Bytes;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.predixy.ProxyCommand.Deed;
import java.util.Arrays;

/** Collects the replies to the parts of a split request and merges them. */
final class Merge {
    private static final byte[] NOTHING = Bytes.latin1("$-1\r\n");

    private final Deed deed;
    private final byte[][] replies;
    private int missing;

    Merge(Deed deed, int parts) {
        this.deed = deed;
        replies = new byte[parts][];
        missing = parts;
    }

    /** Adds the reply to a part. Returns true if it was the last one. */
    boolean take(int part, byte[] buffer, int offset, int length) {
        replies[part] = Arrays.copyOfRange(buffer, offset, offset + length);
        return --missing == 0;
    }

    byte[] reply() {
        return switch (deed) {
            case MGET -> array();
            case SUM -> sum();
            case MSETNX -> firstThatIsNot(":1");
            case SCRIPT -> firstThatIsNot("$");
            default -> firstThatIsNot("+OK");
        };
    }

    /** Concatenates one-element arrays. The error of a failed server takes the place of its value. */
    private byte[] array() {
        RespWriter out = new RespWriter();
        out.array(replies.length);
        for (byte[] reply : replies) {
            if (reply[0] == '*') {
                out.raw(reply, 4, reply.length - 4);
            } else if (reply[0] == '-') {
                out.raw(reply, 0, reply.length);
            } else {
                out.raw(NOTHING, 0, NOTHING.length);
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

    private byte[] firstThatIsNot(String sound) {
        for (byte[] reply : replies) {
            if (!Bytes.startsWith(reply, 0, reply.length, sound)) {
                return reply;
            }
        }
        return replies[0];
    }
}
