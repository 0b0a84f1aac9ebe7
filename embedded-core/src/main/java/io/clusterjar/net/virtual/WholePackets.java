package io.clusterjar.net.virtual;

import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * Reassembles cluster bus packets from a real socket, because message filters need complete packets. Other data, such
 * as TLS records or garbage, passes through unchanged for the receiver to validate.
 */
public final class WholePackets {
    private static final byte[] NOTHING = {};
    private static final int PREFIX_BYTES = 8;
    /** Data that declares a longer packet passes through unbuffered. */
    private static final int LENGTH_LIMIT_BYTES = 1 << 29;

    private byte[] held = NOTHING;
    private int length;
    private boolean foreign;

    /**
     * Consumes received bytes.
     *
     * @param sink receives one or more complete packets at offset 0; must not retain the array
     */
    public void accept(byte[] bytes, int count, ObjIntConsumer<byte[]> sink) {
        if (length == 0 && (foreign || wholeBytes(bytes, count) == count)) {
            sink.accept(bytes, count);
            return;
        }
        if (held.length - length < count) {
            held = Arrays.copyOf(held, Math.max(held.length * 2, length + count));
        }
        System.arraycopy(bytes, 0, held, length, count);
        length += count;
        int whole = wholeBytes(held, length);
        if (whole == 0) {
            return;
        }
        byte[] packets = held;
        int rest = length - whole;
        held = rest == 0 ? NOTHING : Arrays.copyOfRange(packets, whole, length);
        length = rest;
        sink.accept(packets, whole);
    }

    /** Returns the number of leading bytes that form complete packets, or all bytes if they are not bus traffic. */
    private int wholeBytes(byte[] bytes, int end) {
        int at = 0;
        while (at < end) {
            int total = end - at < PREFIX_BYTES ? PREFIX_BYTES : BusMessage.claimedLengthAt(bytes, at);
            if (bytes[at] != 'R' || total < PREFIX_BYTES || total > LENGTH_LIMIT_BYTES) {
                foreign = true;
                return end;
            }
            if (total > end - at) {
                break;
            }
            at += total;
        }
        return at;
    }
}
